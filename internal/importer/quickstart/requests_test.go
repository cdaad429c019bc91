package quickstart

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangplan/gangplan/traces"
)

// BenchmarkDistinctRequests reads and replays Venus with another request for each job, so that no two are of one
// class. x-equal is its time against that of equal requests, and should stay under 5. Run it with -cpu 1.
func BenchmarkDistinctRequests(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("GANGPLAN_SHARED is not set")
	}
	venus, err := traces.Open(filepath.Join(shared, "traces/helios-venus/jobs.csv.gz"), "", traces.Options{})
	if err != nil {
		b.Fatal(err)
	}

	dir := b.TempDir()
	for name, step := range map[string]int{"equal": 0, "distinct": 7919} {
		log := []byte("id,submit_seconds,duration_seconds,gpus,cpus,memory_mb\n")
		for i, j := range venus.Jobs {
			gpus := int(j.GPUs)
			log = fmt.Appendf(log, "%s,%d,%d,%d,%d,%d\n", j.ID, j.Submit/1e9, j.Duration/1e9, gpus, gpus*(2+i*step%5), gpus*(18_000+i*step%24_000))
		}
		if err := os.WriteFile(filepath.Join(dir, name), log, 0o666); err != nil {
			b.Fatal(err)
		}
	}

	for _, policy := range []string{"backfill", "gang", "per-pod"} {
		b.Run(policy, func(b *testing.B) {
			secondsOf := func(name string) float64 {
				start := time.Now()
				var c Changes
				c.SetTrace([]string{filepath.Join(dir, name)}, dir)
				c.Set("--set", "cluster", "synthetic: {hosts: 135, gpus: 8, cpu: 48, memory: 376Gi}")
				s, err := New(&c, dir, nil)
				if err != nil {
					b.Fatal(err)
				}
				simulate(b, s.Scenario, policy)
				return time.Since(start).Seconds()
			}

			var equal, distinct float64
			for b.Loop() {
				equal += secondsOf("equal")
				distinct += secondsOf("distinct")
			}
			b.ReportMetric(distinct/equal, "x-equal")
		})
	}
}
