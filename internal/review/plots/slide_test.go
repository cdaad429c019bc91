package plots

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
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

func chartWithData(title string, about Topic) *Chart {
	c := NewChart(title, "A long method"+strings.Repeat(" of many words", 20)+".", figure.Panel{})
	c.Topic = about
	return c
}

func TestASlideKeepsWhatQualifiesItsTitle(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", OnAnswer)
	a.Brief.Check = &metrics.LogCheck{Match: "poor"}
	c.showsFirstOf(5)

	page := Slide{Chart: c, Answer: a, IsFirst: true}.Alone()
	wantText(t, "title", page.Title, "Buy 4 nodes.")
	if !strings.HasSuffix(page.Subtitle, "This assumes that the quotas grow.") || strings.Contains(page.Subtitle, "The delay") {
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

// Excluded cells can leave the panels of a grid with different rows.
func TestAPhoneKeepsTheRowsOfEachHeatMap(t *testing.T) {
	panel := func(rows ...string) figure.Panel { return figure.Panel{Heat: &figure.Heat{Rows: rows}} }
	wide := NewChart("", "", panel("1×"), panel("2×"), panel(""), panel("1×", "2×"), panel("", ""))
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

	page := Slide{Chart: chartWithData("Waits", OnAnswer), Answer: a, IsFirst: true}.Alone()
	if strings.Count(page.Caption, "These sizes fit") != 1 || !strings.Contains(page.Caption, "First and more") {
		t.Errorf("caption = %q, want the scope once, and the first caveat", page.Caption)
	}
}

func TestACaveatCitesAMarkOnlyBesideMarkedCells(t *testing.T) {
	caveats := []string{"In the 7 cells " + answer.Flagged + ", a job starves.", "Another caveat."}
	a := &answer.Answer{Brief: &answer.Brief{Grid: &answer.Grid{
		FlaggedBy:    notice.Each(notice.EngineVerdict, notice.MayReverse, caveats[0]),
		WithoutFlags: notice.Each(notice.EngineVerdict, notice.MayReverse, "In 7 of the 90 cells, a job starves."),
	}}}
	if got := WithMarksOf(&Chart{hasFlags: true}, a, caveats); !slices.Equal(got, caveats) {
		t.Errorf("beside marks, the caveats are %q", got)
	}
	if got := WithMarksOf(&Chart{}, a, caveats); !slices.Equal(got, []string{"In 7 of the 90 cells, a job starves.", "Another caveat."}) {
		t.Errorf("without marks, the caveats are %q", got)
	}
}

func TestATitleHasTheAddedCostOnce(t *testing.T) {
	const cost = "46,080 USD"
	c := chartWithData("Waits", OnAnswer)
	c.addedCost = cost
	for _, headline := range []string{"Buy 4 nodes.", "4 nodes add " + cost + "."} {
		page := Slide{Chart: c, Answer: &answer.Answer{Brief: &answer.Brief{Sentences: answer.Decision.Of(headline)}}, IsFirst: true}.Alone()
		if n := strings.Count(page.Title, cost); n != 1 {
			t.Errorf("under %q, the title has the cost %d times", headline, n)
		}
	}
}

func TestTheFirstSubtitleSaysWhoPaysForTheAdvice(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", OnAnswer)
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

	page := Slide{Chart: chartWithData("Waits", OnAnswer), Answer: a, IsFirst: true}.Alone()
	if strings.Contains(page.Subtitle, miss.Text) {
		t.Errorf("subtitle = %q, want it without %q", page.Subtitle, miss.Text)
	}
}

func TestTheGainOfTheDecisionOutranksTheLengthOfTheSubtitle(t *testing.T) {
	const gain = "The wait falls from 9h to 1h."
	reservation := "But it holds only" + strings.Repeat(" sometimes", mostSubtitleLetters/10) + "."
	headline := slices.Concat(answer.Decision.Of("Buy 4 nodes."), answer.Figures.Of(gain, "The GPUs are busy."), answer.Reservation.Of(reservation))

	page := Slide{Chart: chartWithData("Waits", OnAnswer), Answer: &answer.Answer{Brief: &answer.Brief{Sentences: headline}}, IsFirst: true}.Alone()
	wantText(t, "subtitle", page.Subtitle, gain+" "+reservation)
}

func TestASlideLeavesOutTheDoubtsThatAreNotAboutIt(t *testing.T) {
	a := wordyAnswer()
	a.Brief.Check = &metrics.LogCheck{Match: "poor"}
	scope := notice.Warning(notice.FitsLoggedJobs, "These sizes fit the jobs of this log.")
	a.Findings = notice.Findings{scope}

	for _, applies := range []bool{true, false} {
		c := chartWithData("Waits", OnAnswer)
		c.isOfLog, c.namesNoSize = !applies, !applies
		first, later := Slide{Chart: c, Answer: a, IsFirst: true}.Alone(), Slide{Chart: c, Answer: a}.Alone()
		if strings.Contains(first.Caption, a.Slide().Scope) != applies || strings.Contains(later.Caption, a.Slide().Mismatch) != applies {
			t.Errorf("captions = %q and %q, want the scope and the match: %t", first.Caption, later.Caption, applies)
		}
	}
}

func TestTheDoubtOnPackingStaysOffASlideThatItCannotReverse(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Waits", OnAnswer)
	doubt := notice.Doubt(notice.MayPack, "Pods may be packed.")
	a.Findings = notice.Findings{doubt}

	for _, c.holdsIfPacked = range []bool{true, false} {
		isOnFirst := strings.Contains(Slide{Chart: c, Answer: a, IsFirst: true}.Alone().Caption, doubt.Text)
		if isOnFirst == c.holdsIfPacked {
			t.Errorf("holdsIfPacked = %t: the doubt is on the first page: %t", c.holdsIfPacked, isOnFirst)
		}
	}
}

func TestTheSharesOfTheCausesFollowTheTitleThatAsksForThem(t *testing.T) {
	a, c := wordyAnswer(), chartWithData("Causes", OnCauses)
	a.Brief.Check = &metrics.LogCheck{Match: "poor", LacksWaiting: true, RecordedSeconds: 3600}
	c.state("All of the waiting was unexplained.")

	if page := (Slide{Chart: c, Answer: a, IsFirst: true}).Alone(); !strings.HasPrefix(page.Subtitle, c.Finding()+" ") {
		t.Errorf("subtitle = %q, want %q before the headline's figures", page.Subtitle, c.Finding())
	}
}
