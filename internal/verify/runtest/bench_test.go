package runtest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangplan/gangplan"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

// BenchmarkRICC simulates the log under EASY backfill, and under Slurm with its default parameters.
func BenchmarkRICC(b *testing.B) { benchmarkLog(b, "swf/RICC-2010-2.swf.gz", 1024, 8) }

// BenchmarkCTC does the same for CTC-SP2, with a node for each processor.
func BenchmarkCTC(b *testing.B) { benchmarkLog(b, "ctc-sp2/jobs.swf.gz", 338, 1) }

// benchmarkLog does not time the reading of the log.
func benchmarkLog(b *testing.B, name string, hosts, gpus int) {
	if os.Getenv("GANGPLAN_SHARED") == "" {
		b.Skip("GANGPLAN_SHARED is not set: the log is not shipped")
	}
	log, err := filepath.Abs(filepath.Join(os.Getenv("GANGPLAN_SHARED"), "traces", name))
	if err != nil {
		b.Fatal(err)
	}
	file := filepath.Join(b.TempDir(), "scenario.yaml")
	text := fmt.Appendf(nil, "apiVersion: gangplan/v1\nkind: Scenario\n"+
		"cluster: {synthetic: {hosts: %d, gpus: %d}}\nworkload: {trace: {file: %q}}\n", hosts, gpus, log)
	if err := os.WriteFile(file, text, 0o666); err != nil {
		b.Fatal(err)
	}
	s, err := gangplan.Load(file)
	if err != nil {
		b.Fatal(err)
	}
	for _, name := range []string{"backfill", "slurm"} {
		policy, _ := policies.Lookup(name)
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				e, err := sim.New(s.Config(), policy.New(nil), nil)
				if err != nil {
					b.Fatal(err)
				}
				e.Run()
			}
			b.ReportMetric(float64(b.N*s.Config().NumJobs())/b.Elapsed().Seconds(), "jobs/s")
		})
	}
}

// BenchmarkFailures runs scale-100k without failures and with them at the published rate, in turn.
// It fails if the best time with them exceeds 1.5 times the best without.
func BenchmarkFailures(b *testing.B) {
	benchmarkAddition(b, 1.5, "failures: {meanUptime: 240d, meanRepair: 2d}\n")
}

// BenchmarkRented does the same with a pool of rented nodes.
func BenchmarkRented(b *testing.B) {
	for _, pool := range []string{"max: 1250", "max: 32, after: 30m, atomic: true"} { // the second leaves a backlog
		b.Run(pool, func(b *testing.B) {
			benchmarkAddition(b, 1.5, "rented: [{name: cloud, gpus: 8, nodeHour: 48, "+pool+"}]\n")
		})
	}
}

// BenchmarkHalfRented rents half of the nodes, and allows twice the time.
func BenchmarkHalfRented(b *testing.B) {
	benchmarkAddition(b, 2, "scale: {cluster: 0.5}\nrented: [{name: cloud, max: 6250, gpus: 8, nodeHour: 30}]\n")
}

func benchmarkAddition(b *testing.B, bound float64, addition string) {
	text, err := os.ReadFile("../../../testdata/works/scale-100k.yaml")
	if err != nil {
		b.Fatal(err)
	}
	file := filepath.Join(b.TempDir(), "scenario.yaml")
	var scenarios [2]*gangplan.Scenario
	for i, more := range []string{"", addition} {
		if err := os.WriteFile(file, fmt.Append(text, more), 0o666); err != nil {
			b.Fatal(err)
		}
		scenarios[i], err = gangplan.Load(file)
		if err != nil {
			b.Fatal(err)
		}
	}
	best := [2]time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for turn := range 3 * len(scenarios) {
			i, start := turn%len(scenarios), time.Now()
			if _, err := gangplan.Run(b.Context(), scenarios[i]); err != nil {
				b.Fatal(err)
			}
			best[i] = min(best[i], time.Since(start))
		}
	}
	ratio := float64(best[1]) / float64(best[0])
	b.ReportMetric(ratio, "ratio")
	if ratio > bound {
		b.Errorf("%v with %s, %v without", best[1], addition, best[0])
	}
}
