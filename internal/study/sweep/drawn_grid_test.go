package sweep

import (
	"math"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/decide"
)

func TestOnlyAWordThatIsWorseThanAnyNumberIsInfinite(t *testing.T) {
	s := twoKinds(func(a100, h100 int) float64 { return 1 })
	s.Targets = []string{twoHours}
	s.Estimates[0].Verdict = decide.Overloaded
	s.Estimates[1].Verdict = decide.Unsupported

	r := reviewOf(s)
	valueOf := func(i int) float64 { return r.GridValue(r.GridMeasure(), r.SetupOf(&r.grid.points[i].Candidate)) }
	if overloaded, unsure, plain := valueOf(0), valueOf(1), valueOf(2); !math.IsInf(overloaded, 1) || !math.IsNaN(unsure) || plain != 3600 {
		t.Errorf("values = %g, %g and %g, want +Inf, NaN and 3600", overloaded, unsure, plain)
	}
}

func TestASummaryHasEveryPolicyAndHoldsFurtherAxes(t *testing.T) {
	axes := []Axis{axisOn("scale.demand", "1", "2", "3"), axisOn(uplinks, "2", "4"), axisOn("policy", "gang", "per-pod"), axisOn("nodes", "8", "9")}
	r := reviewOf(madeUpSweep(axes, oneHour))

	layout := r.SummaryLayout(nil)
	got := slices.Concat(namesOfAxes(layout.Columns), namesOfAxes(layout.Rows...), namesOfAxes(layout.Held...))
	if want := []string{"nodes", "policy", "demand", "oversubscription"}; !slices.Equal(got, want) || len(layout.Held) != 1 {
		t.Errorf("columns, rows and held axis = %q, want %q", got, want)
	}

	held := layout.Held[0]
	if got := r.SummaryLayout(held).Columns; got != held {
		t.Errorf("with --x %s, the columns are %s", held.Name, got.Name)
	}
}

func TestATitleNamesWhatSetupsShareAndWhatTellsThemApart(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("nodes", "8", "9"), axisOn("scale.demand", "1", "2")}, oneHour)
	s.Today = &Today{At: []int{0, 0}}
	r := reviewOf(s)

	for _, c := range []struct {
		setups []*Setup
		want   []string
	}{
		{setupsWith(r, "8 1", "9 1"), []string{"", "today", "with 9 nodes"}},
		{setupsWith(r, "8 2", "9 2"), []string{"with twice the demand", "with 8 nodes", "with 9 nodes"}},
	} {
		got := []string{r.Shared(c.setups), r.Apart(c.setups[0], c.setups), r.Apart(c.setups[1], c.setups)}
		if !slices.Equal(got, c.want) {
			t.Errorf("names = %q, want %q", got, c.want)
		}
	}
}

func TestTheMarkOfAPolicyAdvisesNoNetwork(t *testing.T) {
	gangWins := func(values map[string]string) float64 {
		return map[string]float64{"gang": 1, "per-pod": 5}[values["policy"]]
	}
	policies := axisOn("policy", "gang", "per-pod")

	for want, other := range map[string]Axis{
		"recommended": axisOn("waitForPodsReady.timeout", "5m", "30m"),
		"recommended, and quoted in the headline": axisOn(uplinks, "2", "4"),
	} {
		r := reviewOf(madeUpSweep([]Axis{policies, other}, gangWins))
		if got := r.choiceMark(r.Setups).meaning; got != want {
			t.Errorf("beside %s, the mark means %q, want %q", other.Name, got, want)
		}
	}
}

// The baseline has the values of a cell on which it did not run.
func TestATitleDoesNotNameTodaysClusterAsACell(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("policy", "gang", "per-pod"), axisOn("nodes", "9", "10")}, func(values map[string]string) float64 {
		return map[string]float64{"gang": 1, "per-pod": 5}[values["policy"]]
	})
	s.Today = &Today{GPUs: 64}
	today := &metrics.Run{Policy: reviewOf(s).Base.Label(), Metrics: s.Cells[0].Metrics}
	s.Baseline = &Baseline{Baseline: metrics.Baseline{Runs: []*metrics.Run{today}}}
	r := reviewOf(s)

	both := append(setupsWith(r, "per-pod 10"), r.Baseline)
	got := []string{r.Apart(both[0], both), r.Apart(both[1], both)}
	if want := []string{"under per-pod (10 nodes)", "today under gang"}; !slices.Equal(got, want) {
		t.Errorf("names = %q, want %q", got, want)
	}

	if contrast := r.Contrast(); len(contrast) != 2 || slices.Contains(contrast, r.Baseline) {
		t.Error("want the two policies that the headline compares, and not today's cluster")
	}
}

func TestAPairHasTheAdvisedCellAndTodays(t *testing.T) {
	axes := []Axis{axisOn("checkpoint", "5m", "30m"), axisOn("scale.demand", "1", "2")}
	for best, want := range map[string][]string{"30m": {"30m 1", "5m 1"}, "5m": {"5m 1"}} {
		s := madeUpSweep(axes, func(values map[string]string) float64 {
			if values["checkpoint"] == best {
				return 1
			}
			return 5
		})
		s.Today = &Today{At: []int{0, 0}}

		r := reviewOf(s)
		inOrder := lists.Map(want, func(values string) *Setup { return setupsWith(r, values)[0] })
		if !slices.Equal(r.Pair(), inOrder) {
			t.Errorf("if %s is best, the pair is %q, want %q", best, lists.Map(r.Pair(), func(s *Setup) string { return s.Name }), want)
		}
	}
}

func TestAChoiceWithoutAWinnerMarksOnlyTheCellOfItsHeadline(t *testing.T) {
	eachWinsOnce := func(values map[string]string) float64 {
		if (values["policy"] == "gang") == (values["nodes"] == "8") {
			return 1
		}
		return 5
	}
	axes := []Axis{axisOn("policy", "gang", "per-pod"), axisOn("nodes", "8", "9"), axisOn(uplinks, "2", "4")}
	r := reviewOf(madeUpSweep(axes, eachWinsOnce))

	starred, _ := r.Starred(r.GridMeasure(), r.Setups)
	if best := r.choiceMark(r.Setups).setups; len(best) != 4 || len(starred) != 1 {
		t.Errorf("%d of the %d best cells are marked, want 1 of 4", len(starred), len(best))
	}
}

func TestOnlyASweepOfPreemptionDrawsTheWaitOfTheHighestTier(t *testing.T) {
	for other, want := range map[string]bool{"off": true, "on": false} {
		r := reviewOf(madeUpSweep([]Axis{axisOn("nodes", "8", "9")}, oneHour))
		for i, preemption := range []string{"on", other} {
			run := r.Setups[i].Runs[0]
			run.Setup = &metrics.Setup{Preemption: preemption}
			run.TierFigures = &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(float64(60 * i))}}}
		}

		m := r.TopTierWait()
		if (m != nil) != want || m != nil && m.Mean(r.Setups[1]) != 60 {
			t.Errorf("with preemption on and %s, the measure is %+v, want one of 60s: %t", other, m, want)
		}
	}
}

func TestOfTwoLevelPoliciesEveryGridMarksTheOneToUse(t *testing.T) {
	axes := []Axis{axisOn("policy", "gang", "gang-topology", "per-pod"), axisOn(uplinks, "2", "4")}
	r := reviewOf(madeUpSweep(axes, func(values map[string]string) float64 {
		return map[string]float64{"gang": 1.01, "gang-topology": 1, "per-pod": 5}[values["policy"]]
	}))

	starred, _ := r.Starred(r.GridMeasure(), r.Setups)
	if len(r.choices[0].advised) != 2 || !slices.Equal(starred, r.Pair()[:1]) || starred[0].Label() != "gang" {
		t.Errorf("%d of the %d level cells are marked, want that of the headline", len(starred), len(r.choices[0].advised))
	}
	if marked := r.marks()[0].setups; !slices.Equal(marked, starred) {
		t.Errorf("the grids of the terminal and the page mark %d cells, want the cell of the heat map", len(marked))
	}
}

func TestTheValueThatIsBestOnlyTodayIsTheBoldRow(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("checkpoint", "5m", "30m"), axisOn("nodes", "8", "9"), axisOn(uplinks, "2", "4")}, func(values map[string]string) float64 {
		if (values["checkpoint"] == "30m") == (values["nodes"] == "8") {
			return 1
		}
		return 5
	})
	s.Today = &Today{At: []int{0, 0, 0}}

	r := reviewOf(s)
	if bold := lists.Filter(r.Setups, r.recommends); !slices.Equal(bold, setupsWith(r, "30m 8 2")) {
		t.Errorf("%d rows are bold, want that of 30m on today's cluster", len(bold))
	}
}

func TestTheSetupThatMatchesTheLogStandsForTodaysInAPair(t *testing.T) {
	hours := map[string]float64{"per-pod": 9, "gang": 5, "gang-topology": 1}
	for match, want := range map[string]string{"good": "gang", "poor": "per-pod"} {
		s := madeUpSweep([]Axis{axisOn("policy", "per-pod", "gang", "gang-topology")}, func(v map[string]string) float64 { return hours[v["policy"]] })
		s.Today = &Today{At: []int{-1}, Check: &metrics.LogCheck{Match: match, Scheduler: ranking.SchedulerOf("gang")}}

		if pair := reviewOf(s).Pair(); pair[0].Label() != "gang-topology" || pair[1].Label() != want {
			t.Errorf("after a %s match, the pair is %s and %s, want gang-topology and %s", match, pair[0].Label(), pair[1].Label(), want)
		}
	}
}

func TestASetupThatIgnoresTheQuotasIsNotTheNextBestOfAPair(t *testing.T) {
	for _, c := range []struct {
		ignores []string
		want    int
	}{{[]string{"queue quotas"}, 1}, {nil, 2}} {
		r := reviewOf(madeUpSweep([]Axis{axisOn("policy", "gang", "per-pod")}, oneHour))
		r.Pair()[1].Runs[0].Setup = &metrics.Setup{Ignores: c.ignores}

		if pair := r.Pair(); len(pair) != c.want {
			t.Errorf("ignoring %q: the pair has %d setups, want %d", c.ignores, len(pair), c.want)
		}
	}
}
