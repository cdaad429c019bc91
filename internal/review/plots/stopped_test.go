package plots

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/sweep"
)

// hopelessTimeout is a study whose first cell is stopped: a gang of two pods is ready after 2m with a chance of 0.5 %.
const hopelessTimeout = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {hosts: 4, gpus: 8}}
  policies: [gang]
  timing: {start: {median: 4m, p99: 12m}}
  workload: {jobs: [{id: gang, count: 120, submitEvery: 2h, gpus: 16, duration: 1h}]}
matrix:
  waitForPodsReady.timeout: [2m, 30m]
`

func TestTheCaptionBlamesNoJobsForAStoppedCell(t *testing.T) {
	dir := t.TempDir()
	if err := finish(dir, hopelessTimeout); err != nil {
		t.Fatal(err)
	}
	in, err := Open([]string{dir})
	if err != nil {
		t.Fatal(err)
	}

	var cells []*sweep.Cell
	for i := range in.Sweep.Cells {
		cells = append(cells, &in.Sweep.Cells[i])
	}
	remarks := firstChartOf(in.Sweep.Review(cells)).Remarks
	says := func(words string) bool {
		return slices.ContainsFunc(remarks, func(remark string) bool { return strings.Contains(remark, words) })
	}
	if !says("no figures") || says("never finish") {
		t.Errorf("remarks = %q, want one on the stop, and none on jobs that never finish", remarks)
	}
}
