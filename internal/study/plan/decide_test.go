package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

func TestDecide(t *testing.T) {
	for _, c := range []struct {
		name  string
		e     evidence // of a cluster of 10 nodes
		kind  Kind
		cause Cause
	}{
		{"today suffices", evidence{asIs: 10, withChanges: 10}, Keep, ""},
		{"a change suffices", evidence{asIs: 14, withChanges: 10}, Change, ""},
		{"only a change meets the target", evidence{withChanges: 10}, Change, ""},
		{"a change saves some nodes", evidence{asIs: 14, withChanges: 12}, ChangeAndBuy, ""},
		{"a change costs nodes", evidence{asIs: 14, withChanges: 15}, Buy, ""},
		{"no change", evidence{asIs: 14}, Buy, ""},
		{"no size", evidence{}, CannotTell, NoSize},
		{"a doubtful load", evidence{verdict: advise.Doubtful, asIs: 10}, CannotTell, DoubtfulLoad},
		{"a short log that met the target", evidence{tooShort: true, metInLog: true, asIs: 10}, CannotTell, TooShort},
		{"a purchase that a change might spare", evidence{verdict: advise.TooShort, asIs: 14}, CannotTell, TooShort},
		{"jobs without an end", evidence{verdict: advise.Unranked, asIs: 10}, CannotTell, UnknownOutcomes},
		{"a poor match without the target's figure", evidence{match: record.Poor, asIs: 10}, CannotTell, UnexplainedWaits},
		{"a poor match that is corrected", evidence{match: record.Poor, covered: true, asIs: 14}, Buy, ""},
		{"a simulation with far longer waits", evidence{match: record.Poor, covered: true, overstates: true, asIs: 14}, CannotTell, UnexplainedWaits},
		{"a record that no size meets", evidence{match: record.Fair, covered: true, simulationMeets: true}, CannotTell, UnexplainedWaits},
		{"unknown limits", evidence{limits: record.LimitsUnknown, asIs: 10}, CannotTell, UnknownLimits},
		{"unknown limits and a good match", evidence{limits: record.LimitsUnknown, match: record.Good, asIs: 14}, Buy, ""},
		{"guessed limits", evidence{limits: record.LimitsGuessed, match: record.Good, asIs: 14}, CannotTell, UnknownLimits},
		{"a record that met the target", evidence{limits: record.LimitsGuessed, match: record.Poor, covered: true, metInLog: true, asIs: 10}, Keep, ""},
	} {
		c.e.today = 10
		if kind, cause := decide(c.e); kind != c.kind || cause != c.cause {
			t.Errorf("%s: got %s %s, want %s %s", c.name, kind, cause, c.kind, c.cause)
		}
	}
}

func TestEachCandidateHasAnAction(t *testing.T) {
	for _, name := range advise.Names() {
		if actions[name] == "" {
			t.Errorf("a decision has no words for %s", name)
		}
	}
}
