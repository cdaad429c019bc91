package sweep

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/report"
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
	p, err := tryPlan(batch+rest, "v1.0.0")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run(t, p, Options{Dir: dir})
	return finish(t, p, dir)
}

// written returns the output with single spaces.
func written(t *testing.T, s *Sweep, format string) string {
	t.Helper()
	var b strings.Builder
	if err := s.Write(&b, format); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestFinding(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for name, c := range map[string]struct {
		study      string
		says, omit []string
	}{
		"follows the metric and the axis": {bySize + "metrics: [wait.p95_seconds]",
			[]string{"- hosts=7 (56 GPUs at 168.00 USD an hour) has the lowest p95 wait: 3h30m", "11h with hosts=5 (40 GPUs at 120.00 USD"},
			[]string{"waste", "does not make it the best"}},
		"waste crowns nothing": {bySize + "metrics: [window.wasted_gpu_hours]",
			[]string{"hosts=2 (16 GPUs at 48.00 USD an hour) has the lowest", "by delay and undone work it comes last"}, nil},
		"utilisation crowns nothing": {bySize + "metrics: [window.utilisation]", []string{"it comes last"}, nil},
		"no metric":                  {bySize, []string{"With 5 more nodes, the work delay falls from 17h to 1.8h", "The work delay by hosts: 17h15m"}, nil},
		"refused jobs": {"matrix: {cluster.synthetic.hosts: [1, 2]}\nmetrics: [window.unused_gpu_hours]",
			[]string{"never finish with hosts=1 (up to 768.0 GPU-hours)"}, nil},
		"load": {"matrix: {scale.load: [1, 2]}", []string{"change with load, so no value of it is a winner"}, []string{"wins", "lowest"}},
		"equal seeds": {"matrix: {seed: 1..3, policy: [gang, backfill]}",
			[]string{"3 seeds that change nothing: one observation", "The 3 seeds change nothing", "Keep Kueue."}, []string{"median"}},
		"policies by size": {"matrix: {cluster.synthetic.hosts: [2, 4], policy: [gang, backfill]}\nmetrics: [wait.p95_seconds]",
			[]string{"Keep Kueue.", "Under Kueue, on 4 nodes"}, nil},
		"cut off": {"  until: 12h\n" + bySize + "metrics: [wait.max_seconds]",
			[]string{"2 at least 9h", "is unknown, because until cuts jobs off"}, []string{"never"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := written(t, sweepOfBatch(t, c.study), "table")
			for _, want := range c.says {
				if !strings.Contains(got, want) {
					t.Errorf("want %q in %s", want, got)
				}
			}
			for _, wrong := range c.omit {
				if strings.Contains(got, wrong) {
					t.Errorf("want no %q in %s", wrong, got)
				}
			}
		})
	}
}

func TestOnlyASingleAxisHasASentenceWithItsValues(t *testing.T) {
	m, _ := report.LookupMetric(metrics.WorkDelay)
	axes := []Axis{axisOn("nodes", "8", "12"), axisOn("scale.demand", "1", "2")}
	for count, want := range map[int]int{1: 1, 2: 0} {
		g := reviewOf(madeUpSweep(axes[:count], oneHour)).grid
		if got := g.lineSentences(m, g.mainAxis()); len(got) != want {
			t.Errorf("with %d axes: sentences = %q, want %d", count, got, want)
		}
	}
}

func TestFindingInEveryFormat(t *testing.T) {
	s := sweepOfBatch(t, bySize+"metrics: [wait.p95_seconds]")
	if err := os.RemoveAll(filepath.Dir(s.Cells[0].Dir)); err != nil { // the index alone is enough
		t.Fatal(err)
	}
	for _, format := range Formats() {
		if has := strings.Contains(written(t, s, format), "has the lowest p95 wait"); has == (format == "csv" || format == "brief") {
			t.Errorf("%s: has a finding: %v", format, has)
		}
	}
	var got struct {
		Cells   []Cell
		Finding Finding
	}
	if err := json.Unmarshal([]byte(written(t, s, "json")), &got); err != nil {
		t.Fatal(err)
	}
	if f := got.Finding; len(got.Cells) != 3 || f.Axis != "hosts" || f.Axes[0].Chosen != "7" {
		t.Errorf("got %+v", f)
	}
}

func TestABriefHasTheNamedMetrics(t *testing.T) {
	const metric = "metrics: [delay.work_seconds, wait.max_seconds]"
	wantInBrief(t, written(t, sweepOfBatch(t, bySize+metric), "brief"), "2 (today) 100% 34,560 17h 17h 34h")
	wantInBrief(t, written(t, sweepOfBatch(t, "matrix: {nodes: [2, 4], policy: [gang, backfill]}\n"+metric), "brief"), "Kueue 2 (today) 34,560 17h 34h", "4 69,120 5.5h 11h")
}
