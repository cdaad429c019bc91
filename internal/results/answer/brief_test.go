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
	a := example(Listed)
	a.Brief, a.Warnings = &Brief{Subject: "Simulated two.", Headline: []string{"first wins."}, Table: a.Parts[0].Tables[0].Grid}, warnings
	a.Findings = notice.Collect(nil, nil, a.Assumptions, warnings)
	return a
}

func TestNotesStandWhereTheirWeightPutsThem(t *testing.T) {
	a := withBrief(notice.Warning("a", "one"), notice.Warning("b", "two"), notice.Warning("c", "three"),
		notice.KindNotModelled.Note("d", "volumes"), notice.KindNotModelled.Note("e", "hooks"),
		notice.Warning("f", "the start is empty").Weighing(notice.MayReverse), notice.WrongLoad("g", "jobs are hidden"))
	const lead = `Simulated two.

> Do not act on this result.
> Not modelled: jobs are hidden; the simulated load is therefore wrong.
> first wins.
> The start is empty.

`
	const rest = `nodes  wait
4        1m

! Not modelled: volumes; hooks.
! One.
! Two.

More:  -o table (all figures, 1 more caveat, 1 assumption)
`
	if got := written(t, a, "brief"); got != lead+rest {
		t.Errorf("the brief is\n%s", got)
	}
	if got := written(t, a, "table"); got != lead+written(t, a, "wide") {
		t.Errorf("the table is\n%s", got)
	}
}

func TestAShortLeadContinuesUnderTheTable(t *testing.T) {
	a := withBrief(notice.Doubt("a", "one"), notice.Doubt("b", "two"), notice.Doubt("c", "three"))
	a.Brief.KeepsLeadShort = true
	const want = `Simulated two.

> first wins.
> One.
> Two.

nodes  wait
4        1m
> Three.
`
	if got := written(t, a, "brief"); !strings.HasPrefix(got, want) {
		t.Errorf("the brief is\n%s", got)
	}

	a.Brief.Headline = []string{"A.", "B.", "C.", "D."}
	if got := written(t, a, "brief"); !strings.Contains(got, "> C.\n\nnodes  wait\n4        1m\n> D.\n> One.") {
		t.Errorf("a long conclusion does not continue under the table:\n%s", got)
	}

	a.Brief.Headline = []string{strings.Repeat("word ", 60) + "end. More."}
	if got := written(t, a, "brief"); !strings.Contains(got, "end.\n\nnodes  wait\n4        1m\n> More.") {
		t.Errorf("the first sentence does not stay above the table:\n%s", got)
	}
}

func TestAFullScreenKeepsTheHeadlineAndWhatFailsStrict(t *testing.T) {
	for facts := range 2 * ScreenLines {
		a := withBrief(notice.KindNotModelled.Note("a", "volumes"), notice.Warning("b", "one"), notice.Warning("c", "two"))
		a.Brief.Legend, a.Brief.Remarks = []string{"A legend."}, []string{"A remark."}
		a.Brief.Headline = slices.Repeat([]string{"A fact."}, facts)
		got := written(t, a, "brief")
		const alwaysShown = 5 // the subject, the table, the strict caveat and the last line
		fits := strings.Count(got, "\n") <= max(ScreenLines, facts+alwaysShown)
		isCounted := strings.Contains(got, "! Two.") != strings.Contains(got, "more caveat")
		if !fits || !isCounted || strings.Count(got, "> A fact.") != facts || !strings.Contains(got, "volumes") {
			t.Fatalf("with %d facts:\n%s", facts, got)
		}
	}
}

func TestStoredNotesKeepTheirPlaceInTheHeadline(t *testing.T) {
	a := withBrief(notice.Parse("the cluster is idle for years before the first job: set the window", "a column is odd").AsWarnings()...)
	if got := written(t, a, "brief"); !strings.Contains(got, "> Do not act") || !strings.Contains(got, "! A column is odd.") {
		t.Error(got)
	}
}

func TestUserTextCannotRedrawTheTerminal(t *testing.T) {
	a := withBrief()
	a.Brief.Headline = []string{"\x1b[2Jgone"}
	if got := written(t, a, "brief"); strings.Contains(got, "\x1b") {
		t.Errorf("%q", got)
	}
}

func TestAFullScreenCountsIgnoredRulesAndSpareRows(t *testing.T) {
	rules := []notice.Setting{notice.SiteRule(strings.Repeat("long rule ", 30))}
	a := withBrief(notice.Ignores([]string{"gang", "volcano"}, rules))
	a.Brief.Table.Rows = nil
	for i := range 30 {
		a.Brief.Table.Rows = append(a.Brief.Table.Rows, []string{fmt.Sprint("row", i), "1m"})
		if 0 < i && i < 29 {
			a.Brief.SpareRows = slices.Insert(a.Brief.SpareRows, 0, i)
		}
	}
	got := written(t, a, "brief")
	for _, want := range []string{"row17 ", "row29 ", "! 2 policies ignore rules of the site", "11 more rows"} {
		if strings.Count(got, "\n") != ScreenLines || !strings.Contains(got, want) {
			t.Fatalf("expected a full screen with %q:\n%s", want, got)
		}
	}
}

func TestAHeadlineHasTheFirstAndLastOfARepeatedDoubt(t *testing.T) {
	var notes notice.List
	for _, gpus := range []int{8, 16, 24, 32} {
		notes.Add(notice.Warning(notice.LogExceedsCluster, "over %d", gpus).Weighing(notice.MayReverse))
	}
	if got := strings.Join(Headline([]string{"A wins."}, notice.List(notice.Collect(nil, nil, nil, notes)), notice.Note.Brief), " "); got != "A wins. Over 8. Over 32." {
		t.Error(got)
	}
}

func TestEveryFormatHasAFindingOnce(t *testing.T) {
	quoted := notice.Doubt("a", "The log is short.").WithRemedy(": ", "use a longer one")
	a := withBrief()
	a.Parts[0].Details = []string{quoted.Sentence()}
	a.Findings = notice.Findings{quoted, notice.Doubt("b", "The load rises."), notice.Warning("c", "A team loses.")}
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
	reason := notice.WrongLoad("a", "jobs are hidden")
	refusal := []string{"No answer is given: " + reason.Subject() + "."}
	if got := Headline(refusal, notice.List{reason}, notice.Note.Brief); !slices.Equal(got, refusal) {
		t.Errorf("%q", got)
	}
}

func TestAReasonStandsOnceWithOrWithoutATable(t *testing.T) {
	for _, hasTable := range []bool{true, false} {
		a := withBrief(notice.Warning("a", "the log is unchecked"))
		a.Brief.Reasons = []string{"One.", "Two.", "Three. The log is unchecked."}
		if !hasTable {
			a.Brief.Table.Rows = nil
		}
		if got := written(t, a, "brief"); strings.Count(got, "Three.") != 1 || strings.Count(got, "unchecked") != 1 {
			t.Error(got)
		}
	}
}
