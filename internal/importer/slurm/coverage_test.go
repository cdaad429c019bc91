package slurm

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	format "github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces"
	"github.com/gangplan/gangplan/workloads"
)

const day = int64(24 * time.Hour)

// sacctBetween returns what sacct -S from would print at the time to, without the jobs that have not ended, and
// the GPU-ns that all jobs really used in that period.
func sacctBetween(jobs []workloads.Job, from, to int64) (log string, used float64) {
	var b strings.Builder
	b.WriteString("JobID|State|Submit|Start|End|TimelimitRaw|AllocTRES\n")
	date := func(ns int64) string { return formatDate(origin.Add(time.Duration(ns))) }
	for i := range jobs {
		j := &jobs[i]
		start := j.Submit + j.RecordedWait.Or(0)
		end, gpus := start+j.Duration, max(int64(j.GPUs), j.TotalGPUs()/topology.Milli)
		used += float64(gpus) * float64(max(0, min(end, to)-max(start, from)))
		if end >= from && end < to {
			fmt.Fprintf(&b, "%d|COMPLETED|%s|%s|%s|%d|gres/gpu=%d\n", i+1, date(j.Submit), date(start), date(end),
				max(j.RequestedTime, j.Duration)/int64(time.Minute)+1, gpus)
		}
	}
	return b.String(), used
}

// utilisation runs a log under backfill. more is further YAML of the scenario.
func utilisation(t *testing.T, log string, hosts, gpus int, more string) float64 {
	t.Helper()
	dir := t.TempDir()
	source := fmt.Sprintf("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: %d, gpus: %d}}\n"+
		"workload: {trace: sacct.txt}\n%s", hosts, gpus, more)
	for name, text := range map[string]string{"sacct.txt": log, "scenario.yaml": source} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenario.Load(filepath.Join(dir, "scenario.yaml"))
	if err == nil {
		err = s.Select([]string{"backfill"})
	}
	if err != nil {
		t.Fatal(err)
	}
	outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		t.Fatal(err)
	}
	value, _ := outcomes[0].Measure().Metrics.Get("window.utilisation")
	return value
}

func coversLine(from, to int64) string {
	return fmt.Sprintf("# gangplan covers: %sZ to %sZ\n", formatDate(origin.Add(time.Duration(from))), formatDate(origin.Add(time.Duration(to))))
}

func TestAnOldJobDoesNotMoveTheMeasurement(t *testing.T) {
	// One of two hosts is always busy, and a job that waited for three weeks takes the other for an hour.
	const hour = int64(time.Hour)
	jobs := []workloads.Job{{Duration: 21*day + hour, GPUs: 8}}
	for i := range int64(240) {
		jobs = append(jobs, workloads.Job{Submit: 21*day + i*hour, Duration: hour, GPUs: 8})
	}
	log, _ := sacctBetween(jobs, 21*day, 40*day)
	for name, c := range map[string]struct{ log, more string }{
		"stated":     {coversLine(21*day, 40*day) + log, ""},
		"by hand":    {log, ""},
		"with until": {log, "until: 30d"},
		"with to":    {log, "window: {to: 30d}"},
		"older rows": {coversLine(30*day, 40*day) + log, "until: 29d"},
	} {
		if got := utilisation(t, c.log, 2, 8, c.more); math.Abs(got-0.5) > 0.01 {
			t.Errorf("%s: the utilisation is %.3f, want 0.5", name, got)
		}
	}
}

func TestMonthlyDumpsShowTheTrueUtilisation(t *testing.T) {
	shared := fulltest.Shared(t)
	for _, site := range []struct {
		log         string
		hosts, gpus int
	}{{"theta/jobs.csv.gz", 549, 8}, {"ctc-sp2/jobs.swf.gz", 338, 1}} {
		trace, err := traces.Open(filepath.Join(shared, "traces", site.log), "", traces.Options{})
		if err != nil {
			t.Fatal(err)
		}
		last := trace.Jobs[len(trace.Jobs)-1].Submit
		for from := 30 * day; from+30*day < last; from += 30 * day {
			log, used := sacctBetween(trace.Jobs, from, from+30*day)
			want := used / float64(int64(site.hosts*site.gpus)) / float64(30*day)
			for _, stated := range []string{coversLine(from, from+30*day), ""} {
				got := utilisation(t, stated+log, site.hosts, site.gpus, "")
				t.Logf("%s from day %d: %.3f, really %.3f", site.log, from/day, got, want)
				if math.Abs(got/want-1) > 0.05 {
					t.Errorf("%s from day %d: the utilisation is %.3f, but was %.3f", site.log, from/day, got, want)
				}
			}
		}
	}
}

func TestGPUTypesThatTheAccountingDoesNotRecord(t *testing.T) {
	nodes := []format.Node{{Name: "h1", GPUModel: "H100", GPUs: 8}, {Name: "a1", GPUModel: "a100", GPUs: 4}, {Name: "c1"}}
	log := &importedLog{jobs: &sim.Config{Jobs: []workloads.Job{{ID: "1"}}}}
	for recorded, want := range map[string]string{
		"cpu,gres/gpu:h100":               "the GPUs that jobs held on a1,",
		"cpu,gres/gpu:h100,gres/gpu":      "",
		"cpu,gres/gpu:h100,gres/gpu:a100": "",
	} {
		var rules format.Rules
		if _, err := rules.Add("slurm.conf", "AccountingStorageTRES="+recorded); err != nil {
			t.Fatal(err)
		}
		holes := log.unrecordedTypes(&rules, nodes)
		if (holes != nil) != (want != "") || !strings.Contains(fmt.Sprint(holes), want) {
			t.Errorf("%s: got %v, want %q", recorded, holes, want)
		}
	}
}
