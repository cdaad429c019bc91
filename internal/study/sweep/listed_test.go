package sweep

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestAPurchaseAmongListedPoliciesTriesTheChangesAtEachSize(t *testing.T) {
	s := sweepOfLentQuota(t, "nodes: [2, 4], policy: [gang-topology, gang]", "p95<=10m", Question{ImpliesPolicies: true})
	if len(s.RecommendedRuns) != 2 || s.LeavesChangesUntried() || s.SpeaksOf() != "gang" {
		t.Fatalf("%d runs with the changes to %q, want 2 for gang", len(s.RecommendedRuns), s.SpeaksOf())
	}
	f, err := s.Finding(s.AllCells())
	if err != nil {
		t.Fatal(err)
	}

	axes := lists.Map(f.Axes, func(v Verdict) string { return v.Axis })
	if !slices.Equal(axes, []string{"policy", "nodes"}) || f.Axes[1].Chosen != "2" {
		t.Errorf("verdicts = %+v, want one on the policies, and then 2 nodes", f.Axes)
	}

	estimated := lists.Map(s.Estimates, func(e EstimateAt) string { return e.Policy })
	if !slices.Contains(estimated, ranking.RecommendedRow) || len(estimated) != 6 {
		t.Errorf("estimates = %v, want both policies and the changes at each size", estimated)
	}

	// Scripts find the rows of the listed policies in their places.
	table, _ := f.Review.WholeTable()
	released, _ := f.Review.OfAllPolicies().WholeTable()
	n := len(released.Rows)
	if len(table.Rows) != n+2 || !slices.EqualFunc(table.Grid().Rows[:n], released.Grid().Rows, slices.Equal) {
		t.Errorf("rows = %v, want two after %v", table.Rows, released.Rows)
	}
}

func TestAPurchaseWithoutTodaysSizeTriesTheChangesToo(t *testing.T) {
	const axes = "nodes: [3, 4], policy: [gang-topology, gang]"
	listed := sweepOfLentQuota(t, axes, "p95<=10m", Question{ImpliesPolicies: true})
	if len(listed.RecommendedRuns) != 2 || !reviewOf(listed).sizeNeedsChanges() {
		t.Errorf("%d runs with the changes, want 2, and a size that needs them", len(listed.RecommendedRuns))
	}

	if r := reviewOf(listed); !(judging{r}).mayBuyFewerThan(r.named) {
		t.Error("the smallest tested size passes for the smallest that suffices")
	}
	if r := reviewOf(sweepOfLentQuota(t, "nodes: [2, 4]", "p95<=10m")); (judging{r}).mayBuyFewerThan(r.named) {
		t.Error("today's size is said to be more than needed")
	}

	if named := sweepOfLentQuota(t, axes, "p95<=10m", Question{}); !reviewOf(named).recommendation().HasChanges() {
		t.Error("among named policies, no changes are recommended")
	}
}

func TestTheCellsOfOneListedPolicyHaveOnlyItsOwnChanges(t *testing.T) {
	s := sweepOfLentQuota(t, "nodes: [2, 4], policy: [gang-topology, gang]", "p95<=10m", Question{ImpliesPolicies: true})
	for policy, want := range map[string]bool{"gang": true, "gang-topology": false} {
		r := s.Review(lists.Filter(s.AllCells(), func(c *Cell) bool { return c.Policy == policy }))
		if got := r.sizeNeedsChanges(); got != want {
			t.Errorf("%s: the size needs the changes = %t, want %t", policy, got, want)
		}
	}
}

func TestDeclinedStepsLeaveTheListedPoliciesAlone(t *testing.T) {
	s := sweepOfLentQuota(t, "nodes: [2, 4], policy: [gang-topology, gang]", "p95<=10m", Question{ImpliesPolicies: true, DeclinesSteps: true})
	if s.RecommendedRuns != nil || !reviewOf(s).ComparesPolicies() {
		t.Errorf("runs with the changes = %v, want none, and a comparison of the policies", s.RecommendedRuns)
	}
}

// The comparison chooses gang, since per-pod ignores the quotas.
func TestAnotherListedPolicyDoesNotChooseTheSize(t *testing.T) {
	s := sweepOfLentQuota(t, "nodes: [2, 4], policy: [per-pod, gang]", "p95<=10m", Question{ImpliesPolicies: true})
	s.Recommended, s.RecommendedRuns = nil, nil // as if no change helped
	s.Today.Policy = "per-pod"

	if r := reviewOf(s); r.Chosen.Label() != "per-pod" || r.named.Cells[0].Nodes != 2 {
		t.Errorf("size = %d nodes under %s, want 2 under per-pod", r.named.Cells[0].Nodes, r.Chosen.Label())
	}
}
