package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
)

func TestWithoutABestRowTheHeadlineNamesTodaysLeaderOrTheMostFrequent(t *testing.T) {
	const a, b = 0, 1
	for beginsAtToday, want := range map[bool]int{true: a, false: b} {
		contest := contestAlong(200, 50, 20, 50).InSweep(SweepTerms{BeginsAtToday: beginsAtToday})
		h := contest.Headline()
		chosen, isAdvised := contest.Choice()

		if !slices.Equal(h.named, []int{want}) || chosen != want || isAdvised {
			t.Errorf("with a today %v: named = %v, choice = %d (advised %v); want row %d, not advised", beginsAtToday, h.named, chosen, isAdvised, want)
		}
		if !h.quoted.keepsUp(want) {
			t.Errorf("with a today %v: the named row is behind at the quoted point %s", beginsAtToday, h.quoted.Name)
		}
	}
}

func TestTheLargestExceptionHasTheLargestGap(t *testing.T) {
	contest := contestAlong(200, 50, 20, 50)
	if got := contest.largestException(0).Name; got != "2" {
		t.Errorf("exception = point %s, want 2", got)
	}
	if got := contest.pointsKeptUp(1); got != 3 {
		t.Errorf("row b keeps up at %d points, want 3", got)
	}
}

func TestPointsOnSeveralAxesHaveNoTurningPoint(t *testing.T) {
	points := lists.Map(contestAlong(101, 101, 200, 900).points, func(p *judgedPoint) Point { return p.Point })
	for i := range points {
		points[i].Place = []int{i / 2, i % 2}
	}
	if h := NewContest(points, NoRow).Headline(); h.turn != nil {
		t.Errorf("turn = %+v, want none", h.turn)
	}
}

func TestOfLevelCombinationsOneIsNamed(t *testing.T) {
	rows := []*Candidate{replayedRow("a", 100), replayedRow("b", 101), replayedRow("c", 102), replayedRow("d", 900)}
	for want, changes := range map[int][]int{0: {1, 1, 2, 0}, 1: {2, 1, 1, 0}, 2: {1, 2, 0, 1}} {
		contest := NewContest([]Point{{Rows: rows}}, slices.Index(changes, 0)).InSweep(SweepTerms{AreCombinations: true, Changes: changes})
		h := contest.Headline()
		chosen, _ := contest.Choice()
		if !slices.Equal(h.named, []int{want}) || chosen != want || len(h.level) != 2 {
			t.Errorf("with the changes %v: named = %v, choice = %d, level = %v; want row %d and two others", changes, h.named, chosen, h.level, want)
		}
	}
}

func TestWithoutABestRowTodaysWinsATie(t *testing.T) {
	const a, b = 0, 1
	for delayOfB, want := range map[float64]int{101: b, 200: a} {
		contest := contestAlong(delayOfB, 20, 900).InSweep(SweepTerms{BeginsAtToday: true, Changes: []int{1, 0}})
		if got := contest.favourite(); got != want {
			t.Errorf("with a delay of %g for today's row: favourite = %d, want %d", delayOfB, got, want)
		}
	}
}

func TestAFavouriteKeepsItsExceptionAsAReservation(t *testing.T) {
	words := contestAlong(200, 50, 20, 50).InSweep(SweepTerms{BeginsAtToday: true}).Headline().Words("", nil)
	roles := lists.Map(words.Sentences, func(s answer.Sentence) answer.Role { return s.Role })
	if want := []answer.Role{answer.Decision, answer.Figures, answer.Reservation}; !slices.Equal(roles, want) || words.Record == "" {
		t.Errorf("roles = %v and record = %q, want %v and a record", roles, words.Record, want)
	}
}

func TestOnlyAResultThatHoldsAtEveryPointIsSaidToHold(t *testing.T) {
	for lastDelay, holds := range map[float64]bool{101: true, 20: false} {
		w := &headlineWriter{Headline: contestAlong(900, 900, 900, lastDelay).Headline()}
		if (w.coverage() != "") != holds || (w.record() == "") != holds {
			t.Errorf("with a last delay of %g: coverage = %q and record = %q", lastDelay, w.coverage(), w.record())
		}
	}
}

func TestAFavouriteNamesTheSettingsThatAreHeld(t *testing.T) {
	terms := SweepTerms{BeginsAtToday: true, HeldSettings: "preemption"}
	words := contestAlong(200, 50, 20, 50).InSweep(terms).Headline().Words("", nil)
	if decision := words.Sentences[0].Text; !strings.Contains(decision, terms.HeldSettings) {
		t.Errorf("decision = %q, want the held setting", decision)
	}
}

func TestAnExceptionThatTheTitleExcludesStandsUnderAlso(t *testing.T) {
	for preemption, want := range map[[3]string]bool{{"on", "off", "off"}: false, {"on", "on", "off"}: true} {
		points := lists.Map(contestAlong(200, 50, 20).points, func(p *judgedPoint) Point { return p.Point })
		for i := range points {
			points[i].Values = map[string]string{"preemption": preemption[i]}
		}

		terms := SweepTerms{BeginsAtToday: true, HeldSettings: "preemption", HeldAxes: []string{"preemption"}}
		words := NewContest(points, NoRow).InSweep(terms).Headline().Words("", nil)
		inHeadline := len(answer.Only(words.Sentences, answer.Reservation)) == 1
		hasRow := slices.Contains(words.Rows, points[2].Rows[0])
		if inHeadline != want || hasRow != want || (len(words.Also) == 1) == want {
			t.Errorf("with preemption %q: headline = %v and also = %q, want the exception in the headline: %t", preemption, words.Sentences, words.Also, want)
		}
	}
}

func TestTheChoiceIsTheOneRowThatTheFirstSentenceAdvises(t *testing.T) {
	level := func(today int, gpusOfA float64) *Contest {
		a, b := having(replayedRow("a", 100), "gpus.capacity", gpusOfA), having(replayedRow("b", 101), "gpus.capacity", 8)
		return NewContest([]Point{{Rows: []*Candidate{a, b, having(replayedRow("c", 900), "gpus.capacity", 8)}}}, today)
	}

	for name, c := range map[string]struct {
		contest *Contest
		want    string
	}{
		"the leader":        {level(NoRow, 8), "a"},
		"today's":           {level(1, 8), "b"},
		"the cheapest":      {level(NoRow, 16), "b"},
		"a tie":             {contestAlong(101), ""},
		"today's favourite": {contestAlong(200, 50).InSweep(SweepTerms{BeginsAtToday: true}), "a"},
		"no today":          {contestAlong(200, 50), ""},
	} {
		got := ""
		if row := c.contest.Headline().Choice(); row != nil {
			got = row.Name
		}
		if got != c.want {
			t.Errorf("%s: choice = %q, want %q", name, got, c.want)
		}
	}
}

func TestTheGainDoesNotRepeatTheFavouriteThatTheTitleAdvises(t *testing.T) {
	for _, beginsAtToday := range []bool{true, false} {
		w := &headlineWriter{Headline: contestAlong(200, 50, 20, 50).InSweep(SweepTerms{BeginsAtToday: beginsAtToday}).Headline()}
		if name := w.whose(w.quoted.Rows[w.named[0]]); (name == "") != beginsAtToday {
			t.Errorf("if the title advises a row is %t, its figure has the name %q", beginsAtToday, name)
		}
	}
}
