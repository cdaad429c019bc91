package deck

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// madeUpLookBack has teams of which the first uses most and the last waits longest, and a further month without submissions.
func madeUpLookBack(teams, months int) *lookback.Stored {
	back := &lookback.Stored{GPUs: 1000}
	for month := range months + 1 {
		for team := range teams {
			row := lookback.Row{Period: sprint(30*month) + "d", Hours: 720, Team: "team" + sprint(team), Jobs: new(min(1, months-month))}
			row.GPUHours, row.WaitP95 = float64(100*(teams-team)), new(float64(60*team))
			back.Months = append(back.Months, row)
		}
	}
	back.Weeks = back.Months
	return back
}

// resultWithRows advises the last of some rows, of which the first is today's.
func resultWithRows(folder string, count int, changes ...string) Result {
	b := &answer.Brief{Sentences: answer.Decision.Of("Headline of " + folder + "."), Ruling: answer.ToDo("gang", changes, false)}
	for i := range count {
		wait := float64(3600 * (count - i))
		b.Rows = append(b.Rows, answer.Row{Name: folder + sprint(i), Policy: "gang", Nodes: 8, IsBase: i == 0, ExpectedWait: &answer.Range{Low: wait, High: wait}})
	}
	b.Rows[count-1].Advised, b.Rows[count-1].Changes = true, changes
	return Result{Folder: folder, Answer: &answer.Answer{Brief: b}, Facts: Facts{LookBack: madeUpLookBack(3, 3), Targets: []string{"p95<=1h"}}}
}

func TestTheOptionsBeginWithTodayAndKeepTheAdvisedRow(t *testing.T) {
	table := Review{resultWithRows("plan", 9, "borrowing")}.options().Table
	if len(table.Rows) != mostOptions || table.Rows[0][0] != "plan0" || !slices.Equal(table.Bold, []int{5}) || table.Rows[5][0] != "plan8" {
		t.Errorf("rows = %q with %v in bold, want six from today's to the advised one", table.Rows, table.Bold)
	}
	if table.Spans.Line != 3600 {
		t.Errorf("the line is at %g s, want the target", table.Spans.Line)
	}
}

func TestOnlyAFolderWithTheSamePremisesAddsAnOption(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*Result)
		isOption bool
	}{
		"another spelling": {func(r *Result) { r.Targets = []string{"wait.p95_seconds<=60m"} }, true},
		"another target":   {func(r *Result) { r.Targets = []string{"p95<=2h"} }, false},
		"training models":  {func(r *Result) { r.GuessesModels = true }, false},
		"other quotas":     {func(r *Result) { r.LookBack.Months[0].QuotaGPUs = new(8.0) }, false},
		"a what-if":        {func(r *Result) { r.Answer.Brief.WhatIf.Changes = []string{"twice the demand"} }, false},
		"a plan's what-if": {func(r *Result) { r.Plan = &plan.Plan{WhatIf: &plan.WhatIf{Changes: []string{"demand=2"}}} }, false},
		"no look back":     {func(r *Result) { r.LookBack = nil }, false},
	} {
		other := resultWithRows("sweep", 2, "packing", "borrowing")
		other.First = chartWithData("Waits", plots.OnAnswer)
		c.change(&other)
		review := Review{resultWithRows("plan", 2, "borrowing"), other}

		table := review.options().Table
		if isOption := len(table.Rows) == 3; isOption != c.isOption || len(table.Bold) != 1 {
			t.Errorf("%s: rows = %q with %v in bold", name, table.Rows, table.Bold)
		}
		if namesDifference := review[0].differenceOf(other) != ""; namesDifference == c.isOption || len(review.Appendix()) != 1 {
			t.Errorf("%s: the appendix is %v", name, review.Appendix())
		}
		isOtherHeadline := func(page *figure.Chart) bool { return strings.Contains(sprint(page, page.Table), "Headline of sweep") }
		if slices.ContainsFunc(review.Deck(), isOtherHeadline) {
			t.Errorf("%s: the deck has a second decision", name)
		}
	}
}

func TestTheSlideOfTheTeamsHasRoomForAnyNumber(t *testing.T) {
	for _, c := range []struct{ teams, months, wantTeams, wantMonths int }{{1, 12, 1, 6}, {3, 3, 3, 3}, {30, 1, 8, 1}, {30, 6, 6, 3}} {
		bars := Result{Facts: Facts{LookBack: madeUpLookBack(c.teams, c.months)}}.teams().Chart.Panels[0].Bars
		if len(bars.Categories) != c.wantTeams || len(bars.Layers) != c.wantMonths || bars.Categories[0] != "team0" {
			t.Errorf("%+v: %q have %d months", c, bars.Categories, len(bars.Layers))
		}
	}
}

func TestTheWeeksStackAllTeams(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.LookBack = madeUpLookBack(30, 2)
	var gpus float64
	for _, layer := range r.period().Chart.Panels[0].Stack.Layers {
		gpus += layer.Values[0]
	}
	if want := 100 * 465 / 720.0; gpus < want-1e-9 || gpus > want+1e-9 {
		t.Errorf("the first week has %g GPUs, want %g", gpus, want)
	}
}

func TestAResultWithoutALookBackLacksThoseSlides(t *testing.T) {
	r := resultWithRows("plan", 2, "borrowing")
	whole := len(Review{r}.Story())
	r.LookBack = nil
	if got := len(Review{r}.Story()); got != whole-2 {
		t.Errorf("%d of %d sections are left, want two fewer", got, whole)
	}
}

func TestTheFirstSlideCountsTheConditionsThatOnlyTheAppendixHas(t *testing.T) {
	a := wordyAnswer()
	long := "It holds" + strings.Repeat(" and holds", 9) + "."
	a.Brief.Sentences = append(a.Brief.Sentences, answer.Reservation.Of(long, "Again. "+long)...)

	pages := Review{{Answer: a}}.Deck()
	if first := pages[0]; first.Title != "Buy 4 nodes." || wordCount(first.Subtitle, first.Caption) > mostWordsBeside {
		t.Errorf("the first slide has %q, %q and %q", first.Title, first.Subtitle, first.Caption)
	}
	notes := lists.Map(pages[len(pages)-1].Table.Notes, func(n figure.Note) string { return n.Text })
	for _, sentence := range a.Screen(answer.Page).Headline[1:] {
		if !slices.Contains(notes, sentence) {
			t.Errorf("the appendix lacks %q", sentence)
		}
	}
}

func TestTheWeightiestCaveatsComeFirst(t *testing.T) {
	a := &answer.Answer{Brief: &answer.Brief{Sentences: answer.Decision.Of("Buy.")}}
	a.Findings = notice.Findings{
		notice.Warning("a", "Lesser."), notice.Assumption("b", "Background."), notice.Warning(notice.GroupsMiss, "Settled."),
		notice.Doubt("c", "Grave."), notice.Warning("d", "Fourth."),
	}
	got := lists.Map(doubtsTable(a.Doubts()).Rows, func(row []string) string { return row[0] })
	if want := []string{"Grave.", "Settled.", "Lesser."}; !slices.Equal(got, want) {
		t.Errorf("caveats = %q, want %q", got, want)
	}
}

func TestAnAnswerThatCannotTellHasItsRemedyAndNoPurchase(t *testing.T) {
	r := resultWithRows("plan", 2, "borrowing")
	r.Answer.Brief.Ruling.NodesToBuy = new(4)
	r.Answer.Findings = notice.Findings{notice.Doubt("stop", "The log is cut.").Weighing(notice.StopsAnswer).WithRemedy(": ", "export all")}

	rows := Review{r}.steps().Table.Rows
	if len(rows) != 2 || rows[0][1] != "Export all." {
		t.Errorf("steps = %q, want the remedy and a new question", rows)
	}
}

func TestANewClusterBuysItsHeadroomAtOnce(t *testing.T) {
	for isNew, want := range map[bool][]string{true: {"Buy 24 nodes."}, false: {"Buy 20 nodes.", "Have 24 nodes in all."}} {
		r := resultWithRows("plan", 2)
		r.Plan = &plan.Plan{IsWhole: isNew}
		r.Answer.Brief.Ruling = answer.Ruling{Kind: answer.Buy, Nodes: new(20), NodesToBuy: new(20), NodesWithHeadroom: new(24)}
		if got := stepsOf(r); !slices.Equal(got, want) {
			t.Errorf("new cluster %t: steps = %q, want %q", isNew, got, want)
		}
	}
}

// stepsOf leaves out the check by a new log.
func stepsOf(r Result) []string {
	rows := lists.Filter(Review{r}.steps().Table.Rows, func(row []string) bool { return row[0] != afterFourWeeks })
	return lists.Map(rows, func(row []string) string { return row[1] })
}

func TestTheSlidesOfASweepFollowTheSchedulerOfItsHeadline(t *testing.T) {
	r := resultWithRows("sweep", 2)
	b := r.Answer.Brief
	b.Rows[0].IsBase, b.Rows[0].Advised, b.Rows[0].Policy = false, true, "backfill"
	b.Ruling = answer.Ruling{Kind: answer.Use, Policy: "gang", Changes: []string{"packing"}, Values: map[string]string{"policy": "kueue", "timeout": "5m"}}

	if got, want := stepsOf(r), []string{"Run Kueue with packing.", "Set timeout to 5m."}; !slices.Equal(got, want) {
		t.Errorf("steps = %q, want %q", got, want)
	}
	if tiles := r.tiles(); len(tiles) != 1 || tiles[0].Note != b.Rows[1].Name {
		t.Errorf("tiles = %+v, want that of the second row", tiles)
	}
	b.Rows[0].Advised, b.Rows[1].Advised = false, false
	if tiles := r.tiles(); tiles != nil {
		t.Errorf("tiles = %+v, want none without advice or today's row", tiles)
	}
}

func TestTheStepsOfAWhatIfNameIt(t *testing.T) {
	r := resultWithRows("plan", 2, "borrowing")
	if words := (Review{r}).steps().Words; words != "" {
		t.Errorf("today's steps have the condition %q", words)
	}
	r.Answer.Brief.WhatIf.Changes = []string{"twice the demand"}
	if words := (Review{r}).steps().Words; !strings.Contains(words, "twice the demand") {
		t.Errorf("the steps have the condition %q", words)
	}
}

func TestNoTeamWaitedLongestIfOneWithoutABarWaitedLonger(t *testing.T) {
	for teams, want := range map[int]bool{3: true, 30: false} {
		title := Result{Facts: Facts{LookBack: madeUpLookBack(teams, 1)}}.teams().Title
		if strings.Contains(title, "longest") != want {
			t.Errorf("%d teams have the title %q", teams, title)
		}
	}
}

func TestThePeriodQuotesTheShareOfTheLookBack(t *testing.T) {
	r := resultWithRows("plan", 2)
	r.LookBack.HeldShare = 0.83
	r.Answer.Brief.Check = &metrics.LogCheck{LogHistory: metrics.LogHistory{BusyShare: 0.67}}
	if title := r.period().Title; !strings.Contains(title, "83%") {
		t.Errorf("title = %q, want 83%%", title)
	}
}

func TestNoPurchaseIsDueBeforeItsHeadlineSays(t *testing.T) {
	measuresFirst := notice.Findings{{Code: "rests-on-correction"}}
	for name, c := range map[string]struct {
		plan plan.Plan
		want []string // when each step is due
	}{
		"a plain purchase":   {plan.Plan{}, []string{now, now, afterFourWeeks}},
		"the changes may do": {plan.Plan{Findings: measuresFirst}, []string{now, afterFourWeeks, ifStillMissed}},
		"a remedy first":     {plan.Plan{BeforeBuying: "Lift the limit."}, []string{now, afterFourWeeks, ifStillMissed}},
		"no target":          {plan.Plan{DefaultTarget: true, Purchase: &plan.Option{}}, []string{now, now, forDefaultTarget, afterFourWeeks}},
	} {
		r := resultWithRows("plan", 2)
		r.Plan = &c.plan
		r.Plan.Kind, r.Plan.Changes = answer.ChangeAndBuy, []advise.Advice{{Name: "packing", Text: "Pack pods."}}

		steps := Review{r}.stepsFor(answer.Ruling{Kind: answer.ChangeAndBuy, NodesToBuy: new(4)})
		if got := lists.Map(steps, func(s step) string { return s.when }); !slices.Equal(got, c.want) {
			t.Errorf("%s: the steps are due %q, want %q", name, got, c.want)
		}
	}
}

func TestAnAnswerWithoutAPurchaseStillHasSteps(t *testing.T) {
	for kind, want := range map[answer.Kind]bool{answer.Options: true, answer.OutOfReach: true, answer.Report: false} {
		r := resultWithRows("plan", 2)
		r.Answer.Brief.Ruling = answer.Ruling{Kind: kind}
		if hasSteps := (Review{r}).steps() != nil; hasSteps != want {
			t.Errorf("%s: has steps = %t, want %t", kind, hasSteps, want)
		}
	}
}

func TestABacktestIsNotCalledUnchecked(t *testing.T) {
	unchecked := trustTitle(&answer.Answer{Brief: &answer.Brief{}})
	if got := trustTitle(&answer.Answer{Brief: &answer.Brief{Check: &metrics.LogCheck{}}}); got == unchecked {
		t.Errorf("title = %q", got)
	}
}

func TestAPurchaseComesWithItsQuotas(t *testing.T) {
	const raise = "Raise llm to 56."
	ruling := answer.Ruling{Kind: answer.Buy, NodesToBuy: new(4)}
	month := answer.DatedPurchase{Nodes: new(12), NodesToBuy: new(4)}
	for name, c := range map[string]struct {
		brief answer.Brief
		want  string
	}{
		"a size":     {answer.Brief{QuotaAction: raise}, raise},
		"a sweep":    {answer.Brief{Premises: []string{ranking.QuotasGrow}}, answer.RaiseInProportion},
		"a schedule": {answer.Brief{QuotaAction: raise, Schedule: &answer.ScheduleTable{Leads: true}, Scope: answer.Scope{Purchases: []answer.DatedPurchase{month}}}, raise},
	} {
		steps := Review{{Answer: &answer.Answer{Brief: &c.brief}}}.stepsFor(ruling)
		if !slices.ContainsFunc(steps, func(s step) bool { return strings.HasSuffix(s.what, c.want) }) {
			t.Errorf("%s: steps = %q, want one with %q", name, steps, c.want)
		}
	}
	if got := resultWithRows("plan", 2).quotaAction(); got != "" {
		t.Errorf("without quotas, the action is %q", got)
	}
}

func TestTheTilesCompareByTheFigureOfTheHeadline(t *testing.T) {
	r := resultWithRows("runs", 2)
	r.Targets = nil
	rows := r.Answer.Brief.Rows
	rows[0].Deciding = &answer.Figure{Title: "job delay", Value: 18000, Text: "5.0h"}
	rows[1].Deciding = &answer.Figure{Title: "job delay", Value: 3600, Text: "1.0h"}

	got := lists.Map(r.tiles(), func(tile figure.Tile) string { return tile.Value })
	if want := []string{"5.0h", "1.0h"}; !slices.Equal(got, want) {
		t.Errorf("tiles = %q, want %q", got, want)
	}
}
