package sweep

import (
	"fmt"
	"os"
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

// sizesOf has the nodes 4, 8, 12 and so on, of which 8 are today's.
func sizesOf(hours ...float64) *Sweep {
	var nodes []string
	for i := range hours {
		nodes = append(nodes, strconv.Itoa(4*(i+1)))
	}
	s := madeUpSweep([]Axis{axisOn("nodes", nodes...)}, func(v map[string]string) float64 {
		n, _ := strconv.Atoi(v["nodes"])
		return hours[n/4-1]
	})
	s.Today = &Today{At: []int{1}}
	return s
}

func TestWithoutATargetOneSizeIsNamed(t *testing.T) {
	for _, c := range []struct {
		name  string
		hours []float64
		want  string
	}{
		{"the smallest that halves the delay", []float64{1, 4, 3, 2, 1}, "16"},
		{"the largest, if none does", []float64{9, 4, 3.5, 3}, "16"},
		{"a smaller one, if today's delay is short", []float64{0.4, 0.2, 0}, "4"},
		{"a smaller one, if none is larger", []float64{4.2, 4}, "4"},
		{"today's, if the smaller one adds more than the slack", []float64{4.3, 4}, "8"},
	} {
		if got := verdictsOf(sizesOf(c.hours...))[0].Chosen; got != c.want {
			t.Errorf("%s: chosen = %q, want %q", c.name, got, c.want)
		}
	}
}

// withRealWaits gives each size a range in hours, and judges it by a target of two hours.
func withRealWaits(ranges ...[2]float64) *Sweep {
	s := sizesOf(make([]float64, len(ranges))...)
	for i, hours := range ranges {
		wait := size.Time{Range: audit.Range{Low: 3600 * hours[0], Expected: 3600 * hours[0], High: 3600 * hours[1]}, IsReal: true}
		estimate := size.Estimate{Times: map[string]size.Time{"wait.p95_seconds": wait}, Meets: hours[1] <= 2, MayMeet: hours[0] <= 2}
		s.Estimates = append(s.Estimates, EstimateAt{At: []int{i}, Policy: "gang", Estimate: estimate})
	}
	return s
}

func TestTheHighEndOfTheRealWaitNamesTheSize(t *testing.T) {
	for _, c := range []struct {
		name, target  string
		ranges        [][2]float64
		named, chosen string
	}{
		{"it halves", "", [][2]float64{{9, 9}, {8, 8}, {1, 5}, {1, 3}, {0, 1}}, "16", "16"},
		{"it meets the target", "p95<=2h", [][2]float64{{1, 1}, {8, 8}, {1, 3}, {1, 2}, {0, 1}}, "16", "16"},
		{"a first stage", "p95<=2h", [][2]float64{{9, 9}, {8, 8}, {3, 5}, {1, 4}, {0, 3}}, "16", ""},
		{"the largest", "p95<=2h", [][2]float64{{9, 9}, {8, 8}, {4, 5}, {3, 4}}, "16", ""},
	} {
		s := withRealWaits(c.ranges...)
		if c.target != "" {
			s.Targets = []string{c.target}
		}
		r := s.Review(s.cells())
		if named := r.Dimensions[0].value(r.named); named != c.named || r.verdicts[0].Chosen != c.chosen {
			t.Errorf("%s: named %q and chose %q, want %q and %q", c.name, named, r.verdicts[0].Chosen, c.named, c.chosen)
		}
	}
}

func TestUnexplainedWaitingIsNoGroundAgainstNodes(t *testing.T) {
	s := withRealWaits([2]float64{9, 9}, [2]float64{8, 8}, [2]float64{8, 8})
	s.Today.Check = &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 8 * 3600}
	if v := verdictsOf(s)[0]; v.Sentence != size.NodesMayHelp || v.Chosen != "" {
		t.Errorf("verdict = %+v, want no size", v)
	}
}

// Each day, one job lacks a node for two hours, and another really waited for one hour on an idle cluster.
func TestEachSizeHasTheWaitThatTheLogLeaves(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,2,16,0\n%[1]d,2,8,7200\n%d,1,8,3600\n", 24*day, 24*day+12)
	}
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [backfill],
  workload: {trace: log.csv}}`
	values := verdictsOf(storedSweep(t, site, "nodes=2,3"))[0].Values
	got := lists.Map(values, func(v ValueResult) string { return v.RealP95WaitSeconds.String() })
	if got[0] != "2.0h" || got[1] != "60m to 1.2h" {
		t.Errorf("real p95 waits = %q, want 2.0h and 60m to 1.2h", got)
	}
}

func TestTheRecommendationRunsAtEverySize(t *testing.T) {
	s := storedSweep(t, spreadPods, "nodes=2,3,4")
	r := s.Review(s.cells())
	shown := r.Shown()
	recommended := lists.Filter(shown, r.IsRecommended)
	if len(shown) != 6 || len(recommended) != 3 || len(r.Setups) <= 6 {
		t.Fatalf("%d of %d setups are shown, and %d recommended; want 6 of more, and 3", len(shown), len(r.Setups), len(recommended))
	}
	for _, changed := range recommended {
		if delay := WorkDelay.Mean(changed); delay > 60 {
			t.Errorf("%s: work delay = %gs, want none with packing", changed.Name, delay)
		}
	}
}

func TestATargetNeedsSizesAndABoundOnATime(t *testing.T) {
	wantError(t, planOf(t, "matrix: {seed: [1, 2]}").SetTargets([]string{"p95<=1h"}), "--vary nodes")
	wantError(t, planOf(t, "matrix: {nodes: [4, 6]}").SetTargets([]string{"utilisation>=50%"}), "upper bound")
}
