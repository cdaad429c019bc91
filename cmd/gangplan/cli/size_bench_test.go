package cli

import (
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

// BenchmarkSizePhilly runs four weeks of Philly and sizes them, in turn and on one processor. It fails if
// the best time of the search exceeds 15 times that of the run.
func BenchmarkSizePhilly(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("GANGPLAN_SHARED is not set: the log is not shipped")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	input := []string{"--trace", filepath.Join(shared, "traces/philly-derived/philly_jobs_pollux_sia.csv.gz"),
		"--nodes", "120x8", "--policy", "gang", "--set", "workload.trace.window={from: 28d, to: 56d}", "--set", "workload.start=warm"}
	commands := [2][]string{{"run"}, {"size", "--target", "wait.p95_seconds<=30m"}}
	best := [2]time.Duration{time.Hour, time.Hour}
	for b.Loop() {
		for turn := range 3 * len(commands) {
			i, start := turn%len(commands), time.Now()
			var stderr strings.Builder
			if code := execute(b.Context(), append(commands[i], input...), nil, io.Discard, &stderr); code != 0 {
				b.Fatalf("%s exits with %d: %s", commands[i][0], code, &stderr)
			}
			best[i] = min(best[i], time.Since(start))
		}
	}
	ratio := float64(best[1]) / float64(best[0])
	b.ReportMetric(ratio, "ratio")
	if ratio > 15 {
		b.Errorf("the search takes %v, and a run %v", best[1], best[0])
	}
}
