package answer

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func written(t *testing.T, a *Answer, format string) string {
	t.Helper()
	var b strings.Builder
	if err := a.Write(&b, format); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func withBrief(warnings ...notice.Note) *Answer {
	a := example()
	a.Brief, a.Warnings = &Brief{Subject: "Simulated two.", Sentences: Decision.Of("first wins."), Table: TableOf(a.Parts[0].Tables[0].Grid)}, warnings
	a.Findings = notice.Collect(nil, nil, a.Assumptions, warnings)
	return a
}

func TestNotesStandWhereTheirWeightPutsThem(t *testing.T) {
	a := withBrief(notice.Warning("a", "one"), notice.Warning("b", "two"), notice.Warning("c", "three"),
		notice.KindNotModelled.Note("d", "volumes"), notice.KindNotModelled.Note("e", "hooks"),
		notice.Warning("f", "the start is empty").Weighing(notice.MayReverse), notice.KindNotModelled.Note("g", "jobs are hidden; the simulated load is therefore wrong").Weighing(notice.StopsAnswer))
	const lead = `Simulated two.

> Do not act on this result.
> The simulation lacks the following: jobs are hidden; the simulated load is
> therefore wrong.

`
	const rest = `nodes  wait
4      CELL

Also:     first wins.

! The start is empty.
! The simulation lacks the following: volumes; hooks.
! One.

More:  -o table shows all figures, 2 more caveats and 1 assumption.
`
	if got := written(t, a, "brief"); got != lead+rest {
		t.Errorf("the brief is\n%s", got)
	}
}

func TestWhatCouldReverseTheAnswerOrFailsStrictIsNeverCut(t *testing.T) {
	for doubts := range 6 {
		notes := notice.List{notice.KindNotModelled.Note("a", "volumes"), notice.Warning("b", "one"), notice.Warning("c", "two")}
		for i := range doubts {
			notes.Add(notice.Doubt(notice.Code(fmt.Sprint(i)), "doubt %d", i))
		}

		got := written(t, withBrief(notes...), "brief")
		isCounted := strings.Contains(got, "! Two.") != strings.Contains(got, "more caveat")
		hasAll := strings.Count(got, "! Doubt") == doubts && strings.Contains(got, "volumes")
		if !isCounted || !hasAll || strings.Count(got, "\n! ") != max(mostCaveats, doubts+1) {
			t.Errorf("with %d doubts:\n%s", doubts, got)
		}
	}
}

func TestUserTextCannotRedrawTheTerminal(t *testing.T) {
	a := withBrief()
	a.Brief.Sentences = Decision.Of("\x1b[2Jgone")
	if got := written(t, a, "brief"); strings.Contains(got, "\x1b") {
		t.Errorf("%q", got)
	}
}

func TestAHeadlineHasTheFirstAndLastOfARepeatedDoubt(t *testing.T) {
	var notes notice.List
	for _, gpus := range []int{8, 16, 24, 32} {
		notes.Add(notice.Warning(notice.LogExceedsCluster, "over %d", gpus).Weighing(notice.MayReverse))
	}
	if got := strings.Join(conclusionOf(&Brief{Sentences: Decision.Of("A wins.")}, notice.List(notice.Collect(nil, nil, nil, notes))), " "); got != "A wins. Over 8. Over 32." {
		t.Error(got)
	}
}

func TestEveryFormatHasAFindingOnce(t *testing.T) {
	withRemedy := notice.Doubt("a", "The log is short.").WithRemedy(": ", "use a longer one")
	a := withBrief()
	a.Findings = notice.Findings{withRemedy, notice.Doubt("b", "The load rises."), notice.Warning("c", "A team loses.")}
	for _, format := range []string{"brief", "wide", "markdown"} {
		got := written(t, a, format)
		for _, n := range a.Findings {
			if strings.Count(got, n.Sentence()) != 1 {
				t.Errorf("%s: expected %q once:\n%s", format, n, got)
			}
		}
	}
}

func TestARefusalIsNotPrecededByItsOwnReason(t *testing.T) {
	reason := notice.KindNotModelled.Note("a", "jobs are hidden; the simulated load is therefore wrong").Weighing(notice.StopsAnswer)
	refusal := []string{"No answer is given: " + reason.Subject() + "."}
	if got := conclusionOf(&Brief{Sentences: Decision.Of(refusal...), IsRefusal: true}, notice.List{reason}); !slices.Equal(got, refusal) {
		t.Errorf("%q", got)
	}
}
