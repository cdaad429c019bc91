package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// tabledTrials has the minutes of delay after each change, such as "packing strategy". Other changes do not apply.
type tabledTrials struct{ once, replayed map[string]float64 }

func tabledRow(minutes map[string]float64, steps []metrics.StepName, setting string) *Candidate {
	var words []string
	for _, step := range steps {
		words = append(words, string(step))
	}
	delay, applies := minutes[strings.TrimSpace(strings.Join(append(words, setting), " "))]
	if !applies {
		return nil
	}

	r := fromToday("gang", "", delay)
	r.Setup.Step = &metrics.Step{Setting: setting}
	if setting != "" {
		r.Setup.Step.Action = "change the " + setting
	}
	return &Candidate{Runs: []*metrics.Run{&r}}
}

func (t tabledTrials) Settings(steps []metrics.StepName) (rows []*Candidate, err error) {
	for _, setting := range []string{"timeout", "strategy"} {
		if row := tabledRow(t.once, steps, setting); row != nil {
			rows = append(rows, row)
		}
	}
	return rows, nil
}

func (t tabledTrials) Replayed(steps []metrics.StepName, setting string) (*Candidate, error) {
	return tabledRow(t.replayed, steps, setting), nil
}

// withLevers begins at a delay of 50 minutes.
func withLevers(t *testing.T, packedMinutes float64, trials tabledTrials) (steps *Steps, added []string) {
	t.Helper()
	today := fromToday("gang", metrics.DefaultStep, 50)
	today.Setup.Step.HasQuotas = true
	steps = besideKubernetes(today, fromToday("gang", metrics.PackingStep, packedMinutes)).steps
	rows, err := steps.TryLevers(trials)
	if err != nil {
		t.Fatal(err)
	}
	return steps, names(rows)
}

func TestLeversAreTriedAloneAndTogether(t *testing.T) {
	type minutes = map[string]float64
	for _, c := range []struct {
		packed   float64
		changes  minutes
		headline string
		added    []string
	}{
		{30, minutes{"borrowing": 50, "strategy": 25, "packing strategy": 25}, "Pack pods onto few nodes: work finishes 30m late instead of 50m.", nil},
		{
			25, minutes{"borrowing": 50, "packing borrowing": 5},
			"Pack pods onto few nodes: work finishes 25m late instead of 50m, and 5.0m with borrowing too.", []string{"borrowing alone", "with packing too"},
		},
		{
			40, minutes{"borrowing": 43, "packing borrowing": 33},
			"Pack pods onto few nodes: work finishes 40m late instead of 50m.", []string{"borrowing alone", "with packing too"},
		},
		{30, minutes{"timeout": 20, "strategy": 10}, "Change the strategy: work finishes 10m late instead of 50m.", []string{"strategy alone"}},
		{
			50, minutes{"strategy": 50, "packing strategy": 10},
			"Pack pods onto few nodes, and change the strategy: work finishes 10m late instead of 50m.", []string{"with strategy too"},
		},
		{
			25, minutes{"packing strategy": 10},
			"Pack pods onto few nodes: work finishes 25m late instead of 50m, and 10m if you also change the strategy.", []string{"with strategy too"},
		},
		{
			50, minutes{"strategy": 25, "packing strategy": 10},
			"Change the strategy: work finishes 25m late instead of 50m, and 10m with packing too.", []string{"strategy alone", "together"},
		},
		{
			50, minutes{"borrowing": 40, "borrowing strategy": 10},
			"Let the queues borrow, and change the strategy: work finishes 10m late instead of 50m.", []string{"borrowing alone", "with strategy too"},
		},
		{
			40, minutes{"borrowing": 20, "packing borrowing": 12, "packing borrowing strategy": 5},
			"Let the queues borrow, with packing, and change the strategy: work finishes 5.0m late instead of 50m.",
			[]string{"borrowing alone", "together"},
		},
		{
			20, minutes{"borrowing": 40, "packing borrowing": 20, "packing strategy": 20, "packing borrowing strategy": 5},
			"Let the queues borrow, with packing, and change the strategy: work finishes 5.0m late instead of 50m.",
			[]string{"borrowing alone", "together"},
		},
		{
			6, minutes{"borrowing": 40, "packing borrowing": 6, "packing strategy": 6, "packing borrowing strategy": 3},
			"Pack pods onto few nodes: work finishes 6.0m late instead of 50m.", []string{"borrowing alone", "together"},
		},
	} {
		steps, added := withLevers(t, c.packed, tabledTrials{c.changes, c.changes})
		if got := steps.Headline()[0]; got != c.headline || !slices.Equal(added, c.added) {
			t.Errorf("%v: got %q and the rows %q", c.changes, got, added)
		}
	}
}

func TestBorrowingIsTriedWithEachLaterStep(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 50)
	today.Setup.Step.HasQuotas = true
	for withTopology, want := range map[float64][]string{8: {"packing", "borrowing"}, 5: {"packing", "topology", "borrowing"}} {
		steps := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 50), fromToday("gang-topology", metrics.TopologyStep, 50)).steps
		changes := map[string]float64{"borrowing": 20, "packing borrowing": 12, "packing topology borrowing": withTopology}
		if _, err := steps.TryLevers(tabledTrials{replayed: changes}); err != nil {
			t.Fatal(err)
		}
		if got := steps.Changes(steps.Reached()); !slices.Equal(got, want) {
			t.Errorf("with %v minutes under topology: got %q", withTopology, got)
		}
	}
}

func TestTopologyDoesNotTakeTheCreditOfPacking(t *testing.T) {
	today := fromToday("gang", metrics.DefaultStep, 200)
	today.Setup.Step.HasQuotas = true
	steps := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 200), fromToday("gang-topology", metrics.TopologyStep, 200)).steps
	changes := map[string]float64{"borrowing": 80, "packing borrowing": 66, "packing topology borrowing": 58}
	if _, err := steps.TryLevers(tabledTrials{replayed: changes}); err != nil {
		t.Fatal(err)
	}
	if got := steps.Changes(steps.Reached()); !slices.Equal(got, []string{"borrowing"}) {
		t.Errorf("got %q", got)
	}
}

func TestNoSettingIsTriedOnTopologyThatGainsNothing(t *testing.T) {
	steps := besideKubernetes(fromToday("backfill", metrics.DefaultStep, 50), fromToday("backfill", metrics.TopologyStep, 50)).steps
	changes := map[string]float64{"strategy": 40, "topology strategy": 35}
	if added, err := steps.TryLevers(tabledTrials{changes, changes}); err != nil || len(added) > 0 {
		t.Errorf("got the rows %q and the error %v", names(added), err)
	}
}

func TestASettingMustKeepItsLeadInAllReplays(t *testing.T) {
	_, added := withLevers(t, 50, tabledTrials{once: map[string]float64{"strategy": 10}, replayed: map[string]float64{"strategy": 45}})
	if len(added) > 0 {
		t.Errorf("got the rows %q", added)
	}
}

// costlyTrials has one setting, which takes the job delay from 100 minutes to 40.
type costlyTrials struct{ workMinutes float64 }

func (t costlyTrials) Settings([]metrics.StepName) ([]*Candidate, error) {
	row, err := t.Replayed(nil, "strategy")
	return []*Candidate{row}, err
}

func (t costlyTrials) Replayed(steps []metrics.StepName, setting string) (*Candidate, error) {
	row := tabledRow(map[string]float64{"strategy": t.workMinutes}, steps, setting)
	row.Runs[0].Metrics[5].Number = 40 * 60
	return row, nil
}

func TestASettingThatHalvesTheJobDelayMayCostMoreHoursThanItGains(t *testing.T) {
	for workMinutes, rows := range map[float64]int{1400: 1, 1600: 0} {
		today := fromToday("backfill", metrics.DefaultStep, 1000)
		today.Metrics[5].Number = 100 * 60
		added, err := besideKubernetes(today).steps.TryLevers(costlyTrials{workMinutes})
		if err != nil || len(added) != rows {
			t.Errorf("with a work delay of %v minutes: the rows %q and the error %v", workMinutes, names(added), err)
		}
	}
}

func TestASettingThatLedByChanceGivesWayToTheNext(t *testing.T) {
	trials := tabledTrials{once: map[string]float64{"timeout": 10, "strategy": 20}, replayed: map[string]float64{"timeout": 50, "strategy": 20}}
	if _, added := withLevers(t, 50, trials); !slices.Equal(added, []string{"strategy alone"}) {
		t.Errorf("got the rows %q", added)
	}
}

func TestASettingIsReplayedIfItsOneReplayIsWithinTheRivalsRange(t *testing.T) {
	steps := besideKubernetes(withReplays("gang", metrics.DefaultStep, 20, 80)).steps
	added, err := steps.TryLevers(tabledTrials{once: map[string]float64{"strategy": 55}, replayed: map[string]float64{"strategy": 10}})
	if err != nil || !slices.Equal(names(added), []string{"strategy alone"}) {
		t.Errorf("got the rows %q and the error %v", names(added), err)
	}
}

func TestTheLegendSaysWhatARowHas(t *testing.T) {
	changes := map[string]float64{"strategy": 25, "packing strategy": 10}
	steps, _ := withLevers(t, 50, tabledTrials{changes, changes})
	if got := steps.leverLegend(); !slices.Equal(got, []string{`"together" has packing and strategy.`}) {
		t.Errorf("got %q", got)
	}

	steps.setting.step().Action = "admit jobs in order"
	if got := steps.leverLegend()[0]; got != "Here strategy means to admit jobs in order." {
		t.Error(got)
	}
}

func TestThePriceIsThatOfTheLastFigure(t *testing.T) {
	changes := map[string]float64{"packing strategy": 10}
	steps, _ := withLevers(t, 25, tabledTrials{changes, changes})
	if got := steps.Headline()[1]; !strings.HasPrefix(got, "Together that") || !strings.Contains(got, "worth 80 ") {
		t.Error(got)
	}
}

func TestASmallGainHasNoPrice(t *testing.T) {
	for packed, sentences := range map[float64]int{40: 1, 30: 2} {
		steps, _ := withLevers(t, packed, tabledTrials{})
		if got := steps.Headline(); len(got) != sentences || !strings.HasPrefix(got[0], "Pack pods") {
			t.Errorf("got %q", got)
		}
	}
}
