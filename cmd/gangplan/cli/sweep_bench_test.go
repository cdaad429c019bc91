package cli

import (
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"
	"time"
)

// BenchmarkNewClusterSweep reports the time of a sweep with its files and its page over that of its cells as plain runs.
// The Parquet tables of the cells make about half of the difference.
func BenchmarkNewClusterSweep(b *testing.B) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	b.Chdir(b.TempDir())
	seconds := func(line string) float64 {
		start := time.Now()
		if code := execute(b.Context(), strings.Fields(line), strings.NewReader(""), io.Discard, io.Discard); code != exitOK {
			b.Fatalf("%s: exit code %d", line, code)
		}
		return time.Since(start).Seconds()
	}
	seconds("init --nodes 8x8x8")

	const cells = " -f scenario.yaml --vary nodes=%s --vary fabric.levels.rack.oversubscription=%s"
	var swept, run float64
	for b.Loop() {
		swept += seconds("sweep --out " + b.TempDir() + fmt.Sprintf(cells, "64,128", "2,4"))
		for _, nodes := range []string{"64", "128"} {
			for _, ratio := range []string{"2", "4"} {
				for _, seed := range []string{"1", "2", "3"} {
					run += seconds("run --seed " + seed + fmt.Sprintf(cells, nodes, ratio))
				}
			}
		}
	}
	b.ReportMetric(swept/run, "sweep/runs")
}
