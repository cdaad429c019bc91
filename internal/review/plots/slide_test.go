package plots

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// wordyAnswer has more to say than a slide has room for.
func wordyAnswer() *answer.Answer {
	long := func(opening string) string { return opening + strings.Repeat(" and more", 14) }
	headline := []string{"Buy 4 nodes.", long("The wait falls") + ".", long("The delay falls") + "."}

	a := &answer.Answer{Brief: &answer.Brief{Subject: "jobs.csv: 9 jobs.", Sentences: answer.NewStatement(nil, headline[0], headline[1:]...).Sentences, Premises: []string{"the quotas grow"}}}
	for _, caveat := range []string{"First", "Second", "Third"} {
		a.Findings = append(a.Findings, notice.Note{Code: notice.Code(caveat), Weight: notice.MayReverse, Text: long(caveat) + "."})
	}
	return a
}

func chartWithData(title string, about topic) *Chart {
	c := newChart(title, "A long method"+strings.Repeat(" of many words", 20)+".", figure.Panel{})
	c.topic = about
	return c
}

func TestASlideKeepsWhatQualifiesItsTitle(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", onAnswer)
	a.Brief.Check = &metrics.LogCheck{Match: "poor"}
	c.showsFirstOf(5)

	page := Slide{Chart: c, Answer: a, IsFirst: true}.Alone()
	wantText(t, "title", page.Title, "Buy 4 nodes.")
	if !strings.HasSuffix(page.Subtitle, "This holds if the quotas grow.") || strings.Contains(page.Subtitle, "The delay") {
		t.Errorf("subtitle = %q, want the premise, and not the third sentence", page.Subtitle)
	}
	if !strings.HasPrefix(page.Caption, "The first of 5 replays is drawn. jobs.csv") {
		t.Errorf("caption = %q, want the replay and then the input", page.Caption)
	}
	for _, want := range []string{"poor match", "First and more", "2 more caveats apply."} {
		if !strings.Contains(page.Caption, want) {
			t.Errorf("caption = %q, want %q", page.Caption, want)
		}
	}
	if words := strings.Fields(page.Title + " " + page.Subtitle + " " + page.Caption); len(words) > mostSlideWords {
		t.Errorf("the slide has %d words", len(words))
	}
}

func TestADeckEndsWithAllThatItsSlidesLeaveOut(t *testing.T) {
	empty := newChart("Nothing", "", figure.Panel{Empty: "no job"})
	others := []*Chart{chartWithData("Demand", onDemand), nil, empty, chartWithData("Idle", onSideEffects)}
	first := chartWithData("Waits", onAnswer)
	first.terms = []string{"Overload: too many jobs."}
	pages := Result{Answer: wordyAnswer(), First: first, Others: others}.Deck()

	titles := lists.Map(pages[:len(pages)-1], func(c *figure.Chart) string { return c.Title })
	if want := []string{"Buy 4 nodes.", "Idle", "Demand"}; !slices.Equal(titles, want) {
		t.Errorf("titles = %q, want %q", titles, want)
	}

	last := pages[len(pages)-1]
	notes := sprint(last.Table.Notes) + sprint(last.Table.Legend)
	for _, want := range []string{"The delay falls", "Third and more", "Overload: too many jobs"} {
		if strings.Count(notes, want) != 1 {
			t.Errorf("the last page has %q %d times:\n%s", want, strings.Count(notes, want), notes)
		}
	}
}

// Excluded cells can leave the panels of a grid with different rows.
func TestAPhoneKeepsTheRowsOfEachHeatMap(t *testing.T) {
	panel := func(rows ...string) figure.Panel { return figure.Panel{Heat: &figure.Heat{Rows: rows}} }
	wide := newChart("", "", panel("1×"), panel("2×"), panel(""), panel("1×", "2×"), panel("", ""))
	wide.Columns = 3

	var rows [][]string
	for _, p := range ForPhone(wide).Panels {
		rows = append(rows, p.Heat.Rows)
	}
	wantText(t, "rows", sprint(rows), "[[1×] [2×] [1×] [1× 2×] [1× 2×]]")
}

func TestAFullSlideKeepsTheScopeOfItsSize(t *testing.T) {
	a := wordyAnswer()
	scope := notice.Warning(notice.FitsLoggedJobs, "These sizes fit the jobs of this log, and a busier month needs more nodes.")
	a.Findings = append(a.Findings, scope)

	page := Slide{Chart: chartWithData("Waits", onAnswer), Answer: a, IsFirst: true}.Alone()
	if strings.Count(page.Caption, "These sizes fit") != 1 || !strings.Contains(page.Caption, "First and more") {
		t.Errorf("caption = %q, want the scope once, and the first caveat", page.Caption)
	}
}

func TestADeckLeavesOutAChartWithoutAFindingAndARepeatOfItsFirstPage(t *testing.T) {
	first, idle, teams := chartWithData("Waits", onAnswer), chartWithData("Idle", onSideEffects), chartWithData("Teams", onTeams)
	slides := func() int {
		return len(lists.Filter(Result{Answer: wordyAnswer(), First: first, Others: []*Chart{idle, teams}}.Deck(), func(c *figure.Chart) bool { return c.Table == nil }))
	}

	all := slides()
	teams.lacksFinding = true
	withoutTeams := slides()
	first.hasSideEffects = true
	withoutRepeat := slides()
	first.hasSideEffects = false
	idle.state("The requeues fall.", mayBeChance)
	if got := []int{all, withoutTeams, withoutRepeat, slides()}; !slices.Equal(got, []int{3, 2, 1, 1}) {
		t.Errorf("slides = %v, want 3, 2, 1 and 1", got)
	}
}

func TestACaveatCitesAMarkOnlyBesideMarkedCells(t *testing.T) {
	caveats := []string{"In the 7 cells " + answer.Flagged + ", a job starves.", "In 2 of the 90 cells (" + answer.Flagged + "), a job starves."}
	if got := withMarksOf(&Chart{hasFlags: true}, caveats); !slices.Equal(got, caveats) {
		t.Errorf("beside marks, the caveats are %q", got)
	}
	if got := withMarksOf(&Chart{}, caveats); !slices.Equal(got, []string{"In 7 cells, a job starves.", "In 2 of the 90 cells, a job starves."}) {
		t.Errorf("without marks, the caveats are %q", got)
	}
}

func TestATitleHasTheAddedCostOnce(t *testing.T) {
	const cost = "46,080 USD"
	c := chartWithData("Waits", onAnswer)
	c.addedCost = cost
	for _, headline := range []string{"Buy 4 nodes.", "4 nodes add " + cost + "."} {
		page := Slide{Chart: c, Answer: &answer.Answer{Brief: &answer.Brief{Sentences: answer.Decision.Of(headline)}}, IsFirst: true}.Alone()
		if n := strings.Count(page.Title, cost); n != 1 {
			t.Errorf("under %q, the title has the cost %d times", headline, n)
		}
	}
}

func TestTheFirstSubtitleSaysWhoPaysForTheAdvice(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", onAnswer)
	miss := notice.Warning(notice.GroupsMiss, "Large jobs still miss the target.")
	a.Findings = append(a.Findings, miss)
	c.reservations = []string{"Topology gains little."}

	page := Slide{Chart: c, Answer: a, IsFirst: true}.Alone()
	for _, want := range []string{miss.Text, c.reservations[0]} {
		if !strings.Contains(page.Subtitle, want) || strings.Contains(page.Caption, want) {
			t.Errorf("subtitle = %q and caption = %q, want %q in the first alone", page.Subtitle, page.Caption, want)
		}
	}
	if later := (Slide{Chart: c, Answer: a}).Alone(); later.Subtitle != "" {
		t.Errorf("a later slide has the subtitle %q", later.Subtitle)
	}
}

func TestASubtitleDoesNotRepeatTheMissThatItsHeadlineHas(t *testing.T) {
	a := wordyAnswer()
	miss := notice.Warning(notice.GroupsMiss, "Large jobs still miss the target.")
	miss.Weight = notice.Background
	a.Findings = append(a.Findings, miss)

	page := Slide{Chart: chartWithData("Waits", onAnswer), Answer: a, IsFirst: true}.Alone()
	if strings.Contains(page.Subtitle, miss.Text) {
		t.Errorf("subtitle = %q, want it without %q", page.Subtitle, miss.Text)
	}
}

func TestTheLastPageDropsOnlyAColumnWithoutFigures(t *testing.T) {
	const none = tableprint.None
	whole := tableprint.Grid{Words: 1, Header: []string{"", "a", "b"}, Rows: [][]string{{"x", none, none}, {"y", none, "1"}}}
	table, _ := withoutEmptyColumns(answer.TableOf(whole), nil)
	if table.Has("a") || !slices.Equal(table.Rows[1].Cells, []string{"1"}) {
		t.Errorf("table = %v, want the column b", table)
	}
}

func TestTheGainOfTheDecisionOutranksTheLengthOfTheSubtitle(t *testing.T) {
	const gain = "The wait falls from 9h to 1h."
	reservation := "But it holds only" + strings.Repeat(" sometimes", mostSubtitleLetters/10) + "."
	headline := slices.Concat(answer.Decision.Of("Buy 4 nodes."), answer.Figures.Of(gain, "The GPUs are busy."), answer.Reservation.Of(reservation))

	page := Slide{Chart: chartWithData("Waits", onAnswer), Answer: &answer.Answer{Brief: &answer.Brief{Sentences: headline}}, IsFirst: true}.Alone()
	wantText(t, "subtitle", page.Subtitle, gain+" "+reservation)
}

func TestASlideLeavesOutTheDoubtsThatAreNotAboutIt(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Check = &metrics.LogCheck{Match: "poor"}
	scope := notice.Warning(notice.FitsLoggedJobs, "These sizes fit the jobs of this log.")
	a.Findings = notice.Findings{scope}

	for _, applies := range []bool{true, false} {
		c := chartWithData("Waits", onAnswer)
		c.isOfLog, c.namesNoSize = !applies, !applies
		first, later := Slide{Chart: c, Answer: a, IsFirst: true}.Alone(), Slide{Chart: c, Answer: a}.Alone()
		if strings.Contains(first.Caption, a.Slide().Scope) != applies || strings.Contains(later.Caption, a.Slide().Mismatch) != applies {
			t.Errorf("captions = %q and %q, want the scope and the match: %t", first.Caption, later.Caption, applies)
		}
	}
}

func TestALongLastPageIsDividedBetweenTheAnswerAndItsCaveats(t *testing.T) {
	a := wordyAnswer()
	if pages := (Result{Answer: a, First: nil, Others: nil}).Deck(); len(pages) != 1 {
		t.Fatalf("a short answer has %d pages", len(pages))
	}

	for i := range 9 {
		a.Brief.Also = append(a.Brief.Also, answer.Further(sprint("Answer", i))...)
		a.Findings = append(a.Findings, notice.Note{Code: notice.Code(sprint(i)), Weight: notice.MayReverse, Text: sprint("Caveat", i)})
	}
	labels := lists.Map((Result{Answer: a, First: nil, Others: nil}).Deck(), func(page *figure.Chart) string { return page.Table.Notes[0].Label })
	if want := []string{"Answer", "Caveats"}; !slices.Equal(labels, want) {
		t.Errorf("the pages begin with %q, want %q", labels, want)
	}
}

func TestTheLastPageSaysWhereTheMarkedCellsAre(t *testing.T) {
	caveats := []string{"In the 7 cells " + answer.Flagged + ", a job starves."}
	for hasFlags, want := range map[bool]string{true: "In the 7 cells marked ! on the first page, a job starves.", false: "In 7 cells, a job starves."} {
		wantText(t, "caveat", withMarksOfFirstPage(&Chart{hasFlags: hasFlags}, caveats)[0], want)
	}
}

func TestTheLastPageListsTheWeeksOnlyIfNoSlideDrawsThem(t *testing.T) {
	for _, lacksSlide := range []bool{true, false} {
		a, weeks := wordyAnswer(), chartWithData("Demand", onDemand)
		a.Brief.Demand.Text = "52, 41 GPUs"
		weeks.isOfLog, weeks.lacksFinding = true, lacksSlide

		pages := Result{Answer: a, First: nil, Others: []*Chart{weeks}}.Deck()
		if notes := sprint(pages[len(pages)-1].Table.Notes); strings.Contains(notes, a.Brief.Demand.Text) != lacksSlide {
			t.Errorf("lacksSlide = %t: the last page has %s", lacksSlide, notes)
		}
	}
}

func TestTheTermsStayWithTheTableOfTheAnswer(t *testing.T) {
	a, first := wordyAnswer(), chartWithData("Waits", onAnswer)
	first.terms = []string{"One: a term."}
	a.Brief.Tiers = answer.TiersIn("under Kueue", &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(7200.0)}}})

	legends := lists.Map(lastPages(a, first, nil), func(page *figure.Chart) []string { return page.Table.Legend })
	wantText(t, "legends", sprint(legends), "[[One: a term (see the first page).] []]")
}

func TestATermOfTheTableDoesNotPointToTheFirstPage(t *testing.T) {
	first := chartWithData("Waits", onAnswer)
	first.terms = []string{"One: a term."}

	if got := withFurtherTerms(first.terms, answer.BriefTable{}, first); !slices.Equal(got, first.terms) {
		t.Errorf("terms = %q, want %q", got, first.terms)
	}
}

func TestTheTiersHaveATableInPlaceOfTheirLine(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Tiers = answer.TiersIn("under Kueue", &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(7200.0)}}})

	pages := Result{Answer: a, First: nil, Others: nil}.Deck()
	last := pages[len(pages)-1].Table
	if notes := sprint(last.Notes); len(pages) != 2 || len(last.Rows) != 1 || strings.Contains(notes, "2.0h") {
		t.Errorf("page %d has the rows %q and the notes %s, want page 2 with the wait in one row alone", len(pages), last.Rows, notes)
	}
}

func TestTheLastPageNamesTheSideEffectsThatTheInputRulesOut(t *testing.T) {
	table := answer.BriefTable{Columns: []answer.Column{{ID: answer.SlowdownColumn}}, Rows: []answer.Row{{Cells: []string{tableprint.None}}}}
	legend := []answer.Sentence{{Text: "Stopped."}, {Text: "No fabric.", Code: answer.RuledOut, Of: answer.SlowdownColumn}}
	_, terms := withoutEmptyColumns(table, legend)
	if want := []string{"Stopped.", ruledOutColumns[answer.SlowdownColumn]}; !slices.Equal(terms, want) {
		t.Errorf("terms = %q, want %q", terms, want)
	}
}

func TestTheDoubtOnPackingStaysOffASlideThatItCannotReverse(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", onAnswer)
	doubt := notice.Doubt(notice.MayPack, "Pods may be packed.")
	a.Findings = notice.Findings{doubt}

	for _, c.holdsIfPacked = range []bool{true, false} {
		pages := Result{Answer: a, First: c, Others: nil}.Deck()
		isOnFirst, isOnLast := strings.Contains(pages[0].Caption, doubt.Text), strings.Contains(sprint(pages[1].Table.Notes), doubt.Text)
		if isOnFirst == c.holdsIfPacked || !isOnLast {
			t.Errorf("holdsIfPacked = %t: the doubt is on the first page: %t, and on the last: %t", c.holdsIfPacked, isOnFirst, isOnLast)
		}
	}
}

func TestTheSharesOfTheCausesFollowTheTitleThatAsksForThem(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Causes", onCauses)
	a.Brief.Check = &metrics.LogCheck{Match: "poor", LacksWaiting: true, RecordedSeconds: 3600}
	c.state("All of the waiting was unexplained.")

	if page := (Slide{Chart: c, Answer: a, IsFirst: true}).Alone(); !strings.HasPrefix(page.Subtitle, c.Finding()+" ") {
		t.Errorf("subtitle = %q, want %q before the headline's figures", page.Subtitle, c.Finding())
	}
}

func TestTheLastPageHasTheTargetInFullType(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Table = answer.TableOf(tableprint.Grid{Header: []string{"", "nodes"}, Rows: [][]string{{"today", "4"}}, Words: 1})
	a.Brief.Target = answer.Target{Label: answer.DefaultTarget, Bounds: "p95 wait at most 30m"}

	table := lastPages(a, nil, nil)[0].Table
	if want := (figure.Note{Label: "Default target", Text: "p95 wait at most 30m."}); table.Notes[0] != want || len(table.Legend) != 0 {
		t.Errorf("the first note is %v and the legend %q, want %v alone", table.Notes[0], table.Legend, want)
	}
}

// marksOfLog says which of the rows Kueue and Slurm get the mark of the log's scheduler, in a table with some labels.
func marksOfLog(b *answer.Brief, headings ...string) []bool {
	table := answer.BriefTable{Headings: headings, Rows: []answer.Row{{Name: "Kueue"}, {Name: "Slurm"}}}
	return lists.Map(withRowOfLog(table, b).Rows, func(row answer.Row) bool { return row.Marks != "" })
}

func TestTheLastPageMarksTheRowOfAGoodMatch(t *testing.T) {
	for match, want := range map[string][]bool{"good": {true, false}, "fair": {false, false}} {
		if got := marksOfLog(&answer.Brief{Check: &metrics.LogCheck{Match: match, Scheduler: "Kueue"}}, ""); !slices.Equal(got, want) {
			t.Errorf("with a %s match, the marks are %v, want %v", match, got, want)
		}
	}
}

func TestNoRowOfAnotherClusterOrDemandMatchesTheLog(t *testing.T) {
	b := &answer.Brief{Check: &metrics.LogCheck{Match: "good", Scheduler: "Kueue"}}
	if slices.Contains(marksOfLog(b, "", "demand"), true) {
		t.Error("a row of a sweep matches the log")
	}
	b.WhatIf.Changes = []string{"twice the demand"}
	if slices.Contains(marksOfLog(b, ""), true) {
		t.Error("a row of a what-if matches the log")
	}
}

func TestThePageWithTheAssumptionsExplainsThem(t *testing.T) {
	for wantPages, caveats := range map[int]int{1: 0, 2: 12} {
		a := &answer.Answer{Brief: &answer.Brief{Sentences: answer.Decision.Of("Pack."), Assumed: answer.Plain("pods fill whole nodes")}}
		for i := range caveats {
			a.Findings = append(a.Findings, notice.Doubt(notice.Code(sprint(i)), "Caveat %d%s.", i, strings.Repeat(" and more", 14)))
		}

		pages := lastPages(a, nil, nil)
		got, want := pages[len(pages)-1].Table.Legend, ranking.ExplainGuesses(answer.Texts(a.Brief.Assumed))
		if len(pages) != wantPages || !slices.Equal(got, want) {
			t.Errorf("the last of %d pages has the legend %q, want %q on the last of %d", len(pages), got, want, wantPages)
		}
	}
}

func TestEachDecisionOfAReviewHasItsTarget(t *testing.T) {
	const ofPlan, ofSweep = "Target: p95 wait at most 1h.", "Target: p95 wait at most 6h."
	plan := &answer.Brief{Sentences: answer.Decision.Of("Buy 5 nodes."), Target: answer.Target{Label: answer.ChosenTarget, Bounds: "p95 wait at most 1h"}}
	sweep := &answer.Brief{Sentences: answer.Decision.Of("Keep your nodes."), Subject: ofSweep}

	lines := Review{{Folder: "plan", Answer: &answer.Answer{Brief: plan}}, {Folder: "sizes", Answer: &answer.Answer{Brief: sweep}}}.Decisions()
	if len(lines) != 4 || lines[1].Text != ofPlan || lines[3].Text != ofSweep {
		t.Errorf("lines = %+v, want each headline and then its target", lines)
	}
}
