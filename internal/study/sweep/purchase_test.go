package sweep

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

const twoHours = "wait.p95_seconds<=2h"

// withWaits gives each cell of a made-up sweep an expected wait that equals its work delay, and judges it by twoHours.
func withWaits(s *Sweep) *Sweep {
	for _, c := range s.Cells {
		seconds, _ := c.Metrics.Get(metrics.WorkDelay)
		wait := size.Time{Range: audit.Range{Low: seconds, Expected: seconds, High: seconds}, IsReal: true}
		meets := seconds <= 2*3600
		estimate := size.Estimate{Times: map[string]size.Time{"wait.p95_seconds": wait}, Verdict: verdictOf(meets, meets)}
		s.Estimates = append(s.Estimates, EstimateAt{At: SettingAt(s.Axes, c.At), Policy: c.Policy, Estimate: estimate})
	}
	return s
}

func sizeAxis(kind string, values ...string) Axis {
	a := axisOn("scale.nodes."+kind, values...)
	a.Role = SizeRole
	return a
}

// withGPUsOfKinds gives each cell eight GPUs for each node of its axes of sizes.
func withGPUsOfKinds(s *Sweep) *Sweep {
	for _, c := range s.Cells {
		nodes := 0.0
		for a, axis := range s.Axes {
			if axis.RoleOrDefault() == SizeRole {
				nodes += axis.Numbers[c.At[a]]
			}
		}
		capacity := lists.Find(c.Metrics, func(v *metrics.Value) bool { return v.Name == "gpus.capacity" })
		capacity.Number = 8 * cmp.Or(nodes, 8)
	}
	return s
}

// twoKinds varies the nodes of two kinds around today's 6 of a100 and 8 of h100. hours gives the waits and the delays.
func twoKinds(hours func(a100, h100 int) float64) *Sweep {
	axes := []Axis{sizeAxis("a100", "4", "6", "8"), sizeAxis("h100", "8", "10", "12", "14")}
	s := madeUpSweep(axes, func(v map[string]string) float64 {
		a100, _ := strconv.Atoi(v["a100"])
		h100, _ := strconv.Atoi(v["h100"])
		return hours(a100, h100)
	})
	s.Today = &Today{At: []int{1, 0}}
	return withWaits(withGPUsOfKinds(s))
}

func chosenOf(r *Review) []string {
	return lists.Map(r.verdicts, func(v Verdict) string { return v.Chosen })
}

// hoursIf returns a wait within the target if a condition holds, and a long one otherwise.
func hoursIf(meets bool) float64 {
	if meets {
		return 1
	}
	return 9
}

func TestSeveralAxesOfSizesAreOnePurchase(t *testing.T) {
	for name, c := range map[string]struct {
		hours func(a100, h100 int) float64
		want  []string // of a100 and of h100
	}{
		"no nodes are given up": {func(_, h100 int) float64 { return hoursIf(h100 >= 12) }, []string{"6", "12"}},
		"both kinds are needed": {func(a100, h100 int) float64 { return hoursIf(a100 == 8 && h100 >= 10) }, []string{"8", "10"}},
		"each larger size must pass too": {
			func(a100, h100 int) float64 { return hoursIf(h100 == 14 || a100 == 6 && h100 == 10) }, []string{"6", "14"},
		},
		"a tie goes to the lower delay": {
			func(a100, h100 int) float64 { return hoursIf(a100+h100 >= 16) - float64(a100)/100 }, []string{"8", "8"},
		},
	} {
		for _, targets := range [][]string{{twoHours}, nil} {
			s := twoKinds(c.hours)
			s.Targets = targets
			if got := chosenOf(reviewOf(s)); !slices.Equal(got, c.want) {
				t.Errorf("%s, with the targets %v: chosen = %v, want %v", name, targets, got, c.want)
			}
		}
	}
}

func TestIfTodayMeetsTheTargetSmallerSizesCount(t *testing.T) {
	s := twoKinds(func(int, int) float64 { return 1 })
	s.Targets = []string{twoHours}
	if got, want := chosenOf(reviewOf(s)), []string{"4", "8"}; !slices.Equal(got, want) {
		t.Errorf("chosen = %v, want %v", got, want)
	}
}

func TestOneKindThatOnlyShrinksBesideOneThatGrowsIsNoWhatIf(t *testing.T) {
	s := twoKinds(func(_, h100 int) float64 { return hoursIf(h100 >= 12) })
	s.Cells = slices.DeleteFunc(s.Cells, func(c Cell) bool { return c.Values[0] == "8" })
	if r := reviewOf(s); r.Effect != nil || r.named == nil {
		t.Errorf("effect = %+v, named = %v; want a purchase", r.Effect, r.named)
	}
}

func TestSeveralAxesOfSettingsAreOneChoice(t *testing.T) {
	// Either change alone harms, so no single axis would find the best cell.
	hours := map[string]float64{"1 1": 5, "1 2": 9, "2 1": 9, "2 2": 1}
	s := madeUpSweep([]Axis{axisOn("a", "1", "2"), axisOn("b", "1", "2")}, func(v map[string]string) float64 { return hours[v["a"]+" "+v["b"]] })
	s.Today = &Today{At: []int{0, 0}}

	r := reviewOf(s)
	if got := chosenOf(r); !slices.Equal(got, []string{"2", "2"}) || len(r.replies()) != 1 {
		t.Errorf("chosen = %v in %d replies, want 2 and 2 in one", got, len(r.replies()))
	}
	if v := r.verdicts[0]; v.At["b"] != "2" || !slices.Equal(v.Best, []string{"2"}) {
		t.Errorf("the verdict on a is at %v with the best %v, want it beside the best cell", v.At, v.Best)
	}
}

func TestACombinationLeavesOutATimeoutWithoutAStartUp(t *testing.T) {
	axes := []Axis{axisOn("a", "1", "2"), axisOn("b", "1", "2"), axisOn("waitForPodsReady.timeout", "60", "600")}
	s := madeUpSweep(axes, func(v map[string]string) float64 {
		return hoursIf(v["a"] == "2" && v["b"] == "2" && v["timeout"] == "600")
	})
	s.Today = &Today{At: []int{0, 0, 1}}
	if got := chosenOf(reviewOf(s)); !slices.Equal(got, []string{"2", "2", ""}) {
		t.Errorf("chosen = %q, want no timeout", got)
	}
}

func TestAHeadlineGivesTheSizesOfTwoDemandsAtMost(t *testing.T) {
	axes := []Axis{axisOn("nodes", countTo(6)...), axisOn("scale.demand", countTo(8)...)}
	s := withWaits(madeUpSweep(axes, func(v map[string]string) float64 { return hoursIf(v["nodes"] >= v["demand"]) }))
	s.Today = &Today{At: []int{0, 0}}

	for want, targets := range map[string][]string{"[1 6]": {twoHours}, "[1 2 6]": nil} {
		s.Targets = targets
		r := reviewOf(s)
		quoted := lists.Distinct(lists.Map(r.replies()[0].quoted, r.sizeAxes().size))
		if got := fmt.Sprint(quoted); got != want {
			t.Errorf("with the targets %v, the headline quotes the sizes %s, want %s", targets, got, want)
		}
	}
}

// drawnSweep has some axes in a drawn order, whose first values are today's. The delays depend on the values alone.
func drawnSweep(random *rand.Rand, axes []Axis, hours func(map[string]string) float64) *Sweep {
	var drawn []Axis
	today := &Today{Policy: "gang"}
	for _, a := range shuffled(random, axes) {
		own := axisOn(a.Paths[0], shuffled(random, a.Values)...)
		own.Role = a.Role
		drawn = append(drawn, own)
		today.At = append(today.At, slices.Index(own.Values, a.Values[0]))
	}

	s := withWaits(withGPUsOfKinds(madeUpSweep(drawn, hours)))
	today.At = SettingAt(s.Axes, today.At)
	s.Today = today
	return s
}

func TestTheOrderOfAxesAndValuesChangesNoNamedCellAndNoHeadlineDeniesACell(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	all := []Axis{
		axisOn("policy", "gang", "per-pod"), axisOn("a", "1", "2", "3"), axisOn("b", "x", "y"), axisOn(uplinks, "4", "2"),
		sizeAxis("a100", "6", "4", "8"), sizeAxis("h100", "8", "10", "12"), axisOn("scale.demand", "1", "2"),
	}
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		drawn := map[string]float64{}
		hours := func(values map[string]string) float64 {
			key := fmt.Sprint(values)
			drawn[key] = cmp.Or(drawn[key], []float64{1, 1.05, 1.5, 4}[random.IntN(4)])
			return drawn[key]
		}
		axes := shuffled(random, all)[:2+random.IntN(3)]
		hasTarget := seed%2 == 0 && slices.ContainsFunc(axes, func(a Axis) bool { return a.Role == SizeRole })

		var reviews []*Review
		for range 2 {
			s := drawnSweep(random, axes, hours)
			if hasTarget {
				s.Targets = []string{twoHours}
			}
			reviews = append(reviews, reviewOf(s))
		}

		r, other := reviews[0], reviews[1]
		if got, want := namedCells(other), namedCells(r); !slices.Equal(got, want) {
			t.Errorf("seed %d: another order names %q, and the first %q", seed, got, want)
		}
		if hasTarget {
			checkTargetAgainstCells(t, r)
		}
	}
}

// namedCells returns the sentences of all verdicts, and the names of the cells that they rest on.
func namedCells(r *Review) []string {
	sentences := lists.Map(r.verdicts, func(v Verdict) string { return v.Chosen + ": " + v.Sentence })
	cells := append(r.shortRows(), r.Chosen, r.focus())
	return slices.Concat(sentences, lists.Map(cells, func(s *Setup) string { return s.Name }))
}

// checkTargetAgainstCells requires that the named size meets the target if any of its sizes does.
func checkTargetAgainstCells(t *testing.T, r *Review) {
	t.Helper()
	someMeets := slices.ContainsFunc(r.sizesOf(r.Chosen), (*Setup).meetsTargets)
	if r.named.meetsTargets() != someMeets {
		t.Errorf("the headline speaks of %s, which meets the target: %v, although some size does: %v", r.named.Name, !someMeets, someMeets)
	}
}

func TestAHeadlineSaysWhyItPassesOverACheaperCellThatMeetsTheTarget(t *testing.T) {
	for want, hours := range map[string]func(a100, h100 int) float64{
		"meets the target":                       func(a100, h100 int) float64 { return hoursIf(a100 >= 6 && h100 >= 12) },
		"meets the target and gives up no nodes": func(_, h100 int) float64 { return hoursIf(h100 >= 12) },
		"is sure to meet the target":             func(a100, h100 int) float64 { return hoursIf(a100 >= 6 && h100 == 14 || a100 == 6 && h100 == 10) },
	} {
		s := twoKinds(hours)
		s.Targets = []string{twoHours}
		if r := reviewOf(s); r.demandsOn(r.named) != want {
			t.Errorf("%s is the smallest size that %s, want: that %s", r.named.Name, r.demandsOn(r.named), want)
		}
	}
}

func TestAChoiceOfPoliciesNamesTheSettingWithWhichItWasMade(t *testing.T) {
	axes := []Axis{axisOn("policy", "gang", "per-pod"), axisOn("a", "1", "2")}
	s := madeUpSweep(axes, func(v map[string]string) float64 { return hoursIf((v["policy"] == "gang") == (v["a"] == "1")) })
	s.Today = &Today{At: []int{-1, 0}}
	wantInBrief(t, verdictsOf(s)[0].Sentence, "With a 1, use gang.")
}

func TestRacksAndHostsAreOrderedByTheirGPUs(t *testing.T) {
	axes := []Axis{axisOn("racks", "2", "3"), axisOn(HostsField, "4", "8")}
	axes[0].Role, axes[1].Role = SizeRole, SizeRole
	s := withWaits(madeUpSweep(axes, func(v map[string]string) float64 { return hoursIf(v["hosts"] == "8") }))
	for _, c := range s.Cells {
		capacity := lists.Find(c.Metrics, func(v *metrics.Value) bool { return v.Name == "gpus.capacity" })
		capacity.Number = 8 * axes[0].Numbers[c.At[0]] * axes[1].Numbers[c.At[1]]
	}
	s.Today, s.Targets = &Today{At: []int{1, 0}}, []string{twoHours}

	if got, want := chosenOf(reviewOf(s)), []string{"8", "2"}; !slices.Equal(got, want) {
		t.Errorf("chosen hosts and racks = %v, want %v", got, want)
	}
}

func TestOnAnUnevenCurveTheNamedSizeIsTheFirstAndTheNeedIsABound(t *testing.T) {
	axes := []Axis{axisOn("nodes", countTo(5)...), axisOn("scale.demand", "1", "2")}
	s := withWaits(madeUpSweep(axes, func(v map[string]string) float64 { return hoursIf(v["nodes"] != "2" && v["nodes"] != "4") }))
	s.Today, s.Targets = &Today{At: []int{1, 0}}, []string{twoHours}

	r := reviewOf(s)
	if got := chosenOf(r)[0]; got != "3" {
		t.Errorf("chosen = %s, want 3, since 1 node can meet the target only by chance", got)
	}
	if got, want := needsOf(r)["2"], (Need{MoreThan: 4, AtMost: 5, Unit: "node"}); got != want {
		t.Errorf("need = %+v, want %+v", got, want)
	}
}

func TestOfLevelCellsTheOneWithTheFewestChangesIsChosen(t *testing.T) {
	for both, want := range map[float64][]string{0.98: {"2", "1"}, 0.5: {"2", "2"}} {
		hours := map[string]float64{"1 1": 5, "1 2": 4, "2 1": 1, "2 2": both}
		s := madeUpSweep([]Axis{axisOn("a", "1", "2"), axisOn("b", "1", "2")}, func(v map[string]string) float64 { return hours[v["a"]+" "+v["b"]] })
		s.Today = &Today{At: []int{0, 0}}
		if got := chosenOf(reviewOf(s)); !slices.Equal(got, want) {
			t.Errorf("with %gh for both changes: chosen = %v, want %v", both, got, want)
		}
	}
}
