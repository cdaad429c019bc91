package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/testdata"
)

// repeatedMonth writes a log with the month of demo plan, again and again.
func repeatedMonth(b *testing.B, months int) string {
	const minutes = 28 * 24 * 60
	month, err := testdata.Demos.ReadFile("demos/" + demoLog)
	if err != nil {
		b.Fatal(err)
	}
	rows := strings.Fields(string(month))
	lines := []string{rows[0]}
	for m := range months {
		for _, row := range rows[1:] {
			cells := strings.SplitN(row, ",", 3)
			submit, err := strconv.Atoi(cells[1])
			if err != nil {
				b.Fatal(err)
			}
			lines = append(lines, fmt.Sprintf("%d-%s,%d,%s", m, cells[0], submit+m*minutes, cells[2]))
		}
	}
	path := filepath.Join(b.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o644); err != nil {
		b.Fatal(err)
	}
	return path
}

// peakLiveHeap returns the most bytes that a collection finds alive while run runs.
func peakLiveHeap(run func()) (peak uint64) {
	runtime.GC()
	done := make(chan struct{})
	go func() {
		defer close(done)
		run()
	}()
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	for tick := time.Tick(5 * time.Millisecond); ; {
		metrics.Read(live)
		peak = max(peak, live[0].Value.Uint64())
		select {
		case <-done:
			return peak
		case <-tick:
		}
	}
}

// BenchmarkPlanOfTenTimesTheJobs plans 2 and 20 months on one processor. It fails if the second takes more than
// twelve times the time or the memory.
func BenchmarkPlanOfTenTimesTheJobs(b *testing.B) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	logs := [2]string{repeatedMonth(b, 2), repeatedMonth(b, 20)}
	best := [2]time.Duration{time.Hour, time.Hour}
	var peak [2]uint64
	for b.Loop() {
		for _, i := range []int{0, 1, 0} {
			args := []string{"plan", logs[i], "--nodes", "3x4x8", "--policy", "gang", "--quotas", "llm=48,speech=16,vision=32", "--target", demoTarget}
			start := time.Now()
			peak[i] = peakLiveHeap(func() {
				var stderr strings.Builder
				if code := execute(b.Context(), args, nil, io.Discard, &stderr); code != 0 {
					b.Errorf("plan exits with %d: %s", code, &stderr)
				}
			})
			best[i] = min(best[i], time.Since(start))
		}
	}
	timeRatio, memoryRatio := float64(best[1])/float64(best[0]), float64(peak[1])/float64(peak[0])
	b.ReportMetric(timeRatio, "time-ratio")
	b.ReportMetric(memoryRatio, "memory-ratio")
	if timeRatio > 12 || memoryRatio > 12 {
		b.Errorf("the plans take %v, and %v bytes", best, peak)
	}
}

// BenchmarkPlanOfVenus plans a real month under Kueue. Compare its time with that of another commit.
func BenchmarkPlanOfVenus(b *testing.B) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		b.Skip("needs GANGPLAN_SHARED")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	log := filepath.Join(shared, "traces", "helios-venus", "jobs.csv.gz")
	for b.Loop() {
		var out strings.Builder
		args := []string{"plan", log, "--nodes", "15x9x8", "--policy", "kueue", "--quotas", "none", "-o", "brief"}
		if code := execute(b.Context(), args, nil, &out, &out); code != 0 {
			b.Fatalf("plan exits with %d: %s", code, &out)
		}
		b.Log(&out)
	}
}
