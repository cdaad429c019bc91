package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// optionsPlan has the options of 22, 25 and 30 nodes, whose waits are 3 to 6, 2 to 5 and 1 to 4 hours.
func optionsPlan(targetHours float64, keepsUpFrom int) *Plan {
	const hour = 3600
	p := &Plan{Kind: answer.Options, Metric: "wait.p95_seconds", Targets: make([]string, 1), Bound: targetHours * hour, Nodes: Nodes{Today: 20}}
	for i, nodes := range []int{20, 22, 25, 30} {
		low := float64(4-i) * hour
		p.Sizes = append(p.Sizes, Option{Nodes: nodes, Wait: audit.Range{Low: low, High: low + 3*hour}, Overloaded: nodes < keepsUpFrom})
	}
	p.Options = p.Sizes[1:]
	return p
}

func TestTheHeadlineNamesTheSmallestOptionThatMayMeetTheTarget(t *testing.T) {
	for _, c := range []struct {
		targetHours       float64
		keepsUpFrom, want int
		isStage           bool
	}{
		{3, 0, 22, true},
		{2, 0, 25, true},
		{3, 25, 25, true},
		{0.5, 0, 30, false},
		{3, 31, 30, false},
	} {
		p := optionsPlan(c.targetHours, c.keepsUpFrom)
		if got := p.Featured(); got.Nodes != c.want || p.mayMeet(got) != c.isStage {
			t.Errorf("%+v: nodes = %d, first stage = %v", c, got.Nodes, p.mayMeet(got))
		}
	}
}

func TestNoOptionIsNamedIfTheUnexplainedRestLeads(t *testing.T) {
	p := optionsPlan(0.5, 0)
	p.Check = &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 9000, ReplaySeconds: 900}
	if got := p.optionsStatement(); got.action != answer.NodesMayHelp || got.outcome != nil {
		t.Errorf("statement = %+v, want %q alone", got, answer.NodesMayHelp)
	}
	if larger := p.largerSizes(); larger != nil {
		t.Errorf("larger sizes = %+v, want only today's row", larger)
	}
}

func TestAPlanProposesNoSizeOnlyIfEveryRangeMissesTheTarget(t *testing.T) {
	for hours, want := range map[float64]bool{0.5: true, 1: false} {
		if got := optionsPlan(hours, 0).proposesNoSize(); got != want {
			t.Errorf("with a target of %vh: %v, want %v", hours, got, want)
		}
	}
}
