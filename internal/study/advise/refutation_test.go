package advise

import (
	"slices"
	"testing"
)

func TestARefutationNamesWhatThePartPays(t *testing.T) {
	before := Measures{WorkDelay: 1, JobDelay: 0.25}
	for want, after := range map[string]Measures{
		"the job delay rises from 15m to 30m":   {WorkDelay: 1.1, JobDelay: 0.5},
		"the work delay rises from 60m to 2.0h": {WorkDelay: 2, JobDelay: 0.5},
		"more work stays undone":                {Undone: 8},
		"it gains nothing":                      before,
	} {
		if got := (&refutation{partBefore: before, partAfter: after}).cost(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// searchWhereBorrowingHelps returns a search that has not begun, and today's setup.
func searchWhereBorrowingHelps(t *testing.T) (*search, *setup) {
	t.Helper()
	q := ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang")
	given, _, err := q.evaluator.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}

	kueue := must(new(setup).with(q.resolve, onlyPolicy(&given.Policies[1])))
	parts, _ := splitOf(kueue.Config)
	return &search{Question: q, ctx: t.Context(), answer: newAnswer(q, given, kueue), first: parts.firstPart, heldOut: parts.heldOutPart}, kueue
}

func TestALossThatFurtherReplaysDoNotShowRefutesNothing(t *testing.T) {
	for budget, refutes := range map[int]bool{DefaultRuns: false, 0: true} {
		s, today := searchWhereBorrowingHelps(t)
		before := must(s.measure(s.answer.wholeReplayed, today))[0]
		chain := must(s.measureChain(s.answer.wholeReplayed, before, s.stepsFrom(today, []string{"borrowing"})))
		s.answer.Tried = []Tried{{Stage: Choosing, Name: "borrowing", Result: Loses}}
		s.Runs = budget

		if got := must(s.refute(today, chain.changes, 0)); (got != nil) != refutes {
			t.Errorf("with a budget of %d runs, the refutation is %+v", budget, got)
		}
	}
}

func TestTheReversiblePartOfARefutedProposalIsAdvisedIfItWins(t *testing.T) {
	for reversible, want := range map[string][]string{"borrowing": {"borrowing"}, "packing": nil} {
		s, today := searchWhereBorrowingHelps(t)
		s.answer.refuted = &refutation{}

		err := s.adviseReversiblePart(today, nil, s.stepsFrom(today, []string{"topology", reversible}))
		if got := NamesOf(s.answer.Changes); err != nil || !slices.Equal(got, want) {
			t.Errorf("with %s: advised %q, %v", reversible, got, err)
		}
		if staysRefuted := s.answer.refuted != nil; staysRefuted != (want == nil) {
			t.Errorf("with %s: refuted is %v", reversible, staysRefuted)
		}
	}
}
