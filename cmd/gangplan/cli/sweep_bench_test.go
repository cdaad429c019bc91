package cli

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"time"
)

// BenchmarkNewClusterSweep reports the time of a sweep with its files and its page over that of its cells as plain runs.
// The ratio should stay below 1.5. One seed gives the page more weight than the usual three.
func BenchmarkNewClusterSweep(b *testing.B) {
	b.Chdir(b.TempDir())
	seconds := func(line string) float64 {
		start := time.Now()
		if code := execute(b.Context(), strings.Fields(line), strings.NewReader(""), io.Discard, io.Discard); code != exitOK {
			b.Fatalf("%s: exit code %d", line, code)
		}
		return time.Since(start).Seconds()
	}
	seconds("init --nodes 8x8x8")

	const cells = " -f scenario.yaml --seed 1 --parallel 1 --vary nodes=%s --vary fabric.levels.rack.oversubscription=%s"
	var swept, run float64
	for b.Loop() {
		swept += seconds("sweep --out " + b.TempDir() + fmt.Sprintf(cells, "64,128", "2,4"))
		for _, nodes := range []string{"64", "128"} {
			for _, ratio := range []string{"2", "4"} {
				run += seconds("run" + fmt.Sprintf(cells, nodes, ratio))
			}
		}
	}
	b.ReportMetric(swept/run, "sweep/runs")
}
