package answer

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheRolesSayWhichSentencesQualifyTheTitle(t *testing.T) {
	const title = "Double the demand of Dept. of Physics."
	for role, want := range map[Role][]SlideSentence{
		Figures:     {{Text: title}, {Text: "But second.", IsGain: true}},
		Reservation: {{Text: title}, {Text: "But second.", Qualifies: true}},
		Premise:     {{Text: title}, {Text: "But second.", Qualifies: true}},
		Remedy:      {{Text: title}},
	} {
		b := &Brief{Sentences: []Sentence{{Role: Decision, Text: title}, {Role: role, Text: "But second."}}}
		if got := (&Answer{Brief: b}).Slide().Headline; !slices.Equal(got, want) {
			t.Errorf("%s: headline = %v, want %v", role, got, want)
		}
	}
}

func TestAStoredOpeningKeepsItsRoles(t *testing.T) {
	want := []Sentence{{Role: Decision, Text: "Raise the quota of Dept. of Physics."}, {Role: Reservation, Text: "Large jobs still wait."}}
	var o Opening
	o.State(Statement{Sentences: want, Premises: []string{"quotas grow"}})
	if got := o.Brief().Sentences; !slices.Equal(got, want) {
		t.Errorf("sentences = %v, want %v", got, want)
	}
}

func TestADeckHasTheCaveatsForWhichAScreenHasNoRoom(t *testing.T) {
	a := &Answer{Brief: &Brief{Sentences: Decision.Of("Buy.")}}
	for _, code := range []notice.Code{"first", "second", "third", "fourth"} {
		a.Findings = append(a.Findings, notice.Warning(code, "This is the %s caveat.", code))
	}
	if got := a.Slide().AllCaveats; len(got) != len(a.Findings) {
		t.Errorf("caveats = %q, want all %d", got, len(a.Findings))
	}
}

func TestOnlyAGoodMatchIsNoDoubt(t *testing.T) {
	for match, want := range map[string]bool{"good": false, "fair": true, "poor": true} {
		a := &Answer{Brief: &Brief{Sentences: Decision.Of("Buy."), Check: &metrics.LogCheck{Match: match}}}
		if got := a.Slide().Mismatch; (got != "") != want {
			t.Errorf("%s: mismatch = %q, want one: %t", match, got, want)
		}
	}
}

func TestALesserCaveatCountsOnASlideOnlyAsAPremise(t *testing.T) {
	note := notice.Note{Code: notice.GuessedQuotas, Weight: notice.MayChange, Text: "The quotas are guessed."}
	a := &Answer{Brief: &Brief{Sentences: Decision.Of("Buy.")}, Findings: []notice.Note{note}}

	if s := a.Slide(); len(s.Caveats) != 0 || len(s.AllCaveats) != 1 {
		t.Errorf("caveats = %q of %q, want none of one", s.Caveats, s.AllCaveats)
	}
	if got := a.Slide(notice.GuessedQuotas).Caveats; len(got) != 1 {
		t.Errorf("as a premise: caveats = %q, want one", got)
	}
}

func TestASlideHasEachGuessWhole(t *testing.T) {
	a := &Answer{Brief: &Brief{Assumed: []Sentence{{Text: "4:1 uplinks", Hint: ". State yours with --set"}, {Text: "an operator (after 1h; 5 times)"}}}}
	if got, want := a.Slide().Guesses, []string{"4:1 uplinks", "an operator (after 1h; 5 times)"}; !slices.Equal(got, want) {
		t.Errorf("guesses = %q, want %q", got, want)
	}
}

func TestAPremiseOnSpreadPodsTakesThePlaceOfItsCaveat(t *testing.T) {
	for premise, want := range map[string]int{metrics.PodsAreSpread: 0, "quotas grow": 1} {
		b := &Brief{Sentences: Decision.Of("Pack pods."), Premises: []string{premise}}
		s := (&Answer{Brief: b, Findings: notice.Findings{notice.Doubt(notice.MayPack, "Pods may be packed.")}}).Slide()
		if len(s.Caveats) != want || len(s.AllCaveats) != want {
			t.Errorf("if %s, the caveats are %q of %q, want %d", premise, s.Caveats, s.AllCaveats, want)
		}
	}
}

func TestSlidesLackTheNeedlessSentencesButKeepTheTable(t *testing.T) {
	b := &Brief{Assumed: slices.Concat(Plain("needed"), Details("needless")), Legend: []Sentence{{Text: "Held.", Of: HeldColumn}}}
	b.Table.Columns = []Column{{ID: HeldColumn}}
	b.MakeDetails(Omission{Columns: []ColumnID{HeldColumn}})
	short := (&Answer{Brief: b}).ForSlides().Brief
	if !slices.Equal(short.Assumed, b.Assumed[:1]) || !short.Table.Has(HeldColumn) || len(short.Legend) != 1 {
		t.Errorf("assumed = %v, columns = %v and legend = %v, want one of each", short.Assumed, short.Table.Columns, short.Legend)
	}
}

func TestASlideHasTheLinesInSentencesAndEachGuessAlone(t *testing.T) {
	b := &Brief{
		Also:    Further("Pack; or buy."),
		Check:   &metrics.LogCheck{Match: "poor", NeverRun: &metrics.NeverRun{Jobs: 2}},
		Assumed: []Sentence{{Text: "queue a; b keeps its quota"}, {Text: "the racks have 4:1 uplinks", Hint: ". State yours with --set"}},
	}
	want := []Line{
		{"Also", "Pack; or buy.", FurtherAnswer},
		{"Match", "Poor. 2 jobs of your log never run in the replay.", Evidence},
		{"Assumed", "Queue a; b keeps its quota.", Assumption},
		{"", "The racks have 4:1 uplinks.", Assumption},
	}
	if got := (&Answer{Brief: b}).Slide().Lines; !slices.Equal(got, want) {
		t.Errorf("lines = %v, want %v", got, want)
	}
}

func TestSlidesDoNotExplainTheNamesThatTheUserHasTyped(t *testing.T) {
	b := &Brief{Legend: slices.Concat(Coded(TypedNames, "gang is Kueue."), Plain("Held."))}
	if got := (&Answer{Brief: b}).ForSlides().Brief.Legend; !slices.Equal(got, b.Legend[1:]) {
		t.Errorf("legend = %v, want %v", got, b.Legend[1:])
	}
}
