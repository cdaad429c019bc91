package sweep

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// batch has fixed jobs of which each fills two hosts.
const batch = `apiVersion: gangplan/v1
kind: Study
scenario:
  cluster: {synthetic: {hosts: 2, gpus: 8}}
  workload: {jobs: [{id: j, count: 24, submitEvery: 30m, gpus: 16, duration: 2h}]}
  policies: [gang]
  prices: {currency: USD, gpuHour: {default: 3}}
`

const bySize = "matrix: {cluster.synthetic.hosts: [2, 5, 7]}\n"

func sweepOfBatch(t *testing.T, rest string) *Sweep {
	t.Helper()
	return finishedSweep(t, batch+rest)
}

// written returns the output with single spaces.
func written(t *testing.T, s *Sweep, format string) string {
	t.Helper()
	var b strings.Builder
	if err := s.write(&b, format); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestTheFindingsSayWhatASweepCannotTell(t *testing.T) {
	for study, want := range map[string][]notice.Code{
		bySize + "metrics: [wait.p95_seconds]":        nil,
		bySize + "metrics: [window.wasted_gpu_hours]": {metricDisagrees},
		bySize + "metrics: [window.utilisation]":      {metricDisagrees},
		"matrix: {scale.load: [1, 2]}":                {otherJobs},
	} {
		s := sweepOfBatch(t, study)
		f, err := s.Finding(s.AllCells())
		if err != nil {
			t.Fatal(err)
		}
		got := lists.Map(notice.List(f.Answer.Findings).Only(metricDisagrees, otherJobs), func(n notice.Note) notice.Code { return n.Code })
		if !slices.Equal(got, want) || len(f.Sentences) != 1 {
			t.Errorf("%s: findings = %q after %d sentences, want %q after 1", study, got, len(f.Sentences), want)
		}
	}
}

func TestFindingInEveryFormat(t *testing.T) {
	s := sweepOfBatch(t, bySize+"metrics: [wait.p95_seconds]")
	if err := os.RemoveAll(filepath.Dir(s.Cells[0].Dir)); err != nil { // the index alone is enough
		t.Fatal(err)
	}
	for _, format := range Formats() {
		if written(t, s, format) == "" {
			t.Errorf("%s is empty", format)
		}
	}
	var got struct {
		Cells   []Cell
		Finding Finding
	}
	if err := json.Unmarshal([]byte(written(t, s, "json")), &got); err != nil {
		t.Fatal(err)
	}
	if f := got.Finding; len(got.Cells) != 3 || f.Axes[0].Axis != "hosts" || f.Axes[0].Chosen != "7" {
		t.Errorf("got %+v", f)
	}
}

func TestABriefHasTheNamedMetrics(t *testing.T) {
	const metric = "metrics: [delay.work_seconds, wait.max_seconds]"
	wantInBrief(t, written(t, sweepOfBatch(t, bySize+metric), "brief"), "2 (today) 100% 34,560 17h 17h 34h")
	wantInBrief(t, written(t, sweepOfBatch(t, "matrix: {nodes: [2, 4], policy: [gang, backfill]}\n"+metric), "brief"), "gang 2 (today) 34,560 17h 34h", "4 69,120 5.5h 11h")
}
