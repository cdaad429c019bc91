package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestAFurtherResultGivesStepsToAnAnswerThatHasNone(t *testing.T) {
	need := Step{When: "if the demand doubles", What: "Have 14 nodes in all."}
	for _, c := range []struct {
		kind    Kind
		changes []Step
		want    []string
	}{
		{MakeChanges, []Step{{When: Now, What: "Let the queues borrow."}}, []string{Now, AfterFourWeeks, need.When}},
		{Keep, nil, []string{need.When}},
		{OutOfReach, nil, nil},
	} {
		review := func() Review { return Review{Changes: c.changes} }
		a := &Answer{Brief: &Brief{Sentences: Decision.Of("Do it."), Ruling: Ruling{Kind: c.kind}, Review: review}}
		if alone := a.Steps(); alone != nil {
			t.Errorf("%s: alone, the steps are %+v, want none", c.kind, alone)
		}
		var got []string
		if steps := a.Steps(need); steps != nil {
			got = lists.Map(steps.Steps, func(s Step) string { return s.When })
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the steps are due %q, want %q", c.kind, got, c.want)
		}
	}
}
