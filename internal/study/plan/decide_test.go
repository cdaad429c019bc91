package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestDecide(t *testing.T) {
	more := func(nodes int) need { return need{isKnown: true, nodes: nodes} }
	priced := func(nodes int, cost float64) need { return need{isKnown: true, nodes: nodes, cost: cost} }
	for _, c := range []struct {
		name  string
		e     evidence
		kind  answer.Kind
		cause size.Obstacle
	}{
		{"today suffices", evidence{asIs: more(0), withChanges: more(0)}, answer.Keep, ""},
		{"a change suffices", evidence{asIs: more(4), withChanges: more(0)}, answer.MakeChanges, ""},
		{"only a change meets the target", evidence{withChanges: more(0)}, answer.MakeChanges, ""},
		{"a change saves some nodes", evidence{asIs: more(4), withChanges: more(2)}, answer.ChangeAndBuy, ""},
		{"a change costs nodes", evidence{asIs: more(4), withChanges: more(5)}, answer.Buy, ""},
		{"a change that saves nothing", evidence{asIs: more(4), withChanges: more(4)}, answer.Buy, ""},
		{"a change that only cures a deadlock", evidence{asIs: more(4), withChanges: more(4), curesDeadlock: true}, answer.ChangeAndBuy, ""},
		{"a cure that costs nodes", evidence{asIs: more(4), withChanges: more(5), curesDeadlock: true}, answer.Buy, ""},
		{"a good match that confirms no size", evidence{match: record.Good, simulationMeets: true}, answer.CannotTell, Unconfirmed},
		{"a dump without its quotas", evidence{obstacle: size.UnlistedQuotas, asIs: more(4)}, answer.CannotTell, size.UnlistedQuotas},
		{"a change that needs no quota", evidence{obstacle: size.UnlistedQuotas, asIs: more(4), withChanges: more(0)}, answer.MakeChanges, ""},
		{"an audit without a size", evidence{audited: true, match: record.Poor}, answer.Options, ""},
		{"an audit whose low ends miss", evidence{audited: true, outOfReach: true, rents: true}, answer.OutOfReach, ""},
		{"today suffices only with an operator", evidence{asIs: more(0), withChanges: more(0), sparesOperator: true}, answer.MakeChanges, ""},
		{"no change", evidence{asIs: more(4)}, answer.Buy, ""},
		{"today suffices, and no change can be validated", evidence{verdict: advise.TooShort, asIs: more(0)}, answer.Keep, ""},
		{"a record that met the target on an overloaded cluster", evidence{match: record.Good, metInLog: true, asIs: more(2)}, answer.Buy, ""},
		{"a good match and no size at all", evidence{match: record.Good}, answer.CannotTell, NoSize},
		{"no size", evidence{}, answer.CannotTell, NoSize},
		{"a doubtful load", evidence{verdict: advise.Doubtful, asIs: more(0)}, answer.CannotTell, size.DoubtfulLoad},
		{"a short log that met the target", evidence{obstacle: size.TooShort, metInLog: true, asIs: more(0)}, answer.CannotTell, size.TooShort},
		{"a purchase that a change might spare", evidence{verdict: advise.TooShort, asIs: more(4)}, answer.Buy, ""},
		{"jobs without an end", evidence{verdict: advise.Unranked, asIs: more(0)}, answer.CannotTell, UnknownOutcomes},
		{"a poor match that is corrected", evidence{match: record.Poor, asIs: more(4)}, answer.Buy, ""},
		{"a record that no size meets", evidence{match: record.Fair, simulationMeets: true}, answer.CannotTell, size.UnexplainedWaits},
		{"unknown limits", evidence{obstacle: size.UnknownLimits, asIs: more(0)}, answer.CannotTell, size.UnknownLimits},
		{"a record that met the target", evidence{match: record.Poor, metInLog: true, asIs: more(0)}, answer.Keep, ""},
		{"a change that takes more nodes of a cheaper offer", evidence{asIs: priced(2, 50), withChanges: priced(3, 40)}, answer.ChangeAndBuy, ""},
		{"a change that takes a dearer offer", evidence{asIs: priced(3, 40), withChanges: priced(2, 50)}, answer.Buy, ""},
		{"pools beside a record that met the target", evidence{rents: true, metInLog: true, asIs: priced(0, 90)}, answer.Own, ""},
		{"a change that lowers the bill", evidence{rents: true, asIs: priced(0, 90), withChanges: priced(0, 80)}, answer.ChangeAndOwn, ""},
		{"a change that leaves the bill", evidence{rents: true, asIs: priced(-2, 90), withChanges: priced(-2, 90)}, answer.Own, ""},
		{"pools without a price for owned nodes", evidence{rents: true, unpriced: true}, answer.CannotTell, NoPrice},
	} {
		if kind, cause := decide(c.e); kind != c.kind || cause != c.cause {
			t.Errorf("%s: got %s %s, want %s %s", c.name, kind, cause, c.kind, c.cause)
		}
	}
}

func TestAnIrreversibleChangeMustSaveMuch(t *testing.T) {
	const nodes = 20
	for _, c := range []struct {
		with, without need
		rents, want   bool
	}{
		{need{true, 0, 0}, need{}, false, true},
		{need{}, need{}, false, false},
		{need{true, 0, 0}, need{true, 2, 0}, false, false},
		{need{true, 1, 0}, need{true, 4, 0}, false, true},
		{need{true, 57, 0}, need{true, 60, 0}, false, false},
		{need{true, 1, 20}, need{true, 4, 24}, false, false},
		{need{true, 4, 12}, need{true, 4, 48}, false, true},
		{need{true, -5, 95}, need{true, 0, 100}, true, false},
		{need{true, 0, 85}, need{true, 0, 100}, true, true},
	} {
		if got := c.with.savesMuch(c.without, nodes, c.rents); got != c.want {
			t.Errorf("%+v against %+v: %v", c.with, c.without, got)
		}
	}
}

func TestEachCandidateHasAnAction(t *testing.T) {
	for _, name := range levers.Names() {
		if advise.Action(name, false) == "" {
			t.Errorf("a decision has no words for %s", name)
		}
	}
}
