package cli

import (
	"encoding/json"
	"fmt"
	"html"
	"io"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// slidesOf returns the deck of some folders.
func slidesOf(t *testing.T, folders ...string) []*deck.Slide {
	t.Helper()
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(io.Discard)
	page, err := (&replayFlags{}).page(cmd, folders, true)
	if err != nil {
		t.Fatal(err)
	}
	return page.Slides()
}

// slideOf returns nil if a deck has no slide of a kind.
func slideOf(slides []*deck.Slide, kind deck.Kind) *deck.Slide {
	if at := slices.IndexFunc(slides, func(s *deck.Slide) bool { return s.Kind == kind }); at >= 0 {
		return slides[at]
	}
	return nil
}

// markedSizes returns the numbers of nodes that the first panel of a chart points out: at a rule, a large dot or a step.
func markedSizes(c *plots.Chart) (sizes []int) {
	p := c.Panels[0]
	for _, line := range p.Lines {
		for _, mark := range line.Marks {
			if line.Steps {
				sizes = append(sizes, int(mark.Y))
			}
		}
	}
	for _, u := range p.Uprights {
		sizes = append(sizes, int(u.X))
	}
	for _, callout := range p.Callouts {
		sizes = append(sizes, int(callout.At.X))
	}
	return sizes
}

// sizesOf returns the sizes that a chart of an answer must mark, and those that it may.
func sizesOf(a answer.Result) (must, may []int) {
	for _, month := range a.Purchases {
		must = append(must, *month.Nodes, *month.NodesWithHeadroom)
	}
	if must != nil {
		return must, must
	}
	must = []int{*a.Ruling.Nodes}
	if safer := a.Ruling.NodesWithHeadroom; safer != nil {
		must = append(must, *safer)
	}
	return must, slices.Concat(must, lists.Map(a.Rows, func(row answer.Row) int { return row.Nodes }))
}

func TestTheDeckOfEachKindOfQuestionHasTheFiguresOfItsAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("asks twelve questions")
	}
	const sample, target = " docs/guides/month.csv --nodes 3x4x8 ", " --target p95<=6h"
	t.Chdir(scratchCheckout(t))
	writeBusyTeam(t)
	gangplan(t, exitOK, words("init --nodes 2x4x8 --out new")...)
	held := "id,submit_seconds,recorded_wait_seconds,duration_seconds,gpus\n" // its jobs wait for hours beside free GPUs
	for i := range 200 {
		held += fmt.Sprintf("j%d,%d,%d,3600,8\n", i, i*7200, 20000+i*7919%20000)
	}
	write(t, "held.csv", held)

	mean := func(key string) func(answer.Row) float64 {
		return func(row answer.Row) float64 { return *row.Means.Known(key) }
	}
	workDelay := mean(metrics.MeanWorkDelayKey)
	expectedWait := func(row answer.Row) float64 { return row.ExpectedWait.High }
	at := func(position int) func([]answer.Row) int { return func([]answer.Row) int { return position } }
	advised := func(rows []answer.Row) int {
		return slices.IndexFunc(rows, func(row answer.Row) bool { return row.Advised })
	}
	doubled := func(rows []answer.Row) int {
		return slices.IndexFunc(rows, func(row answer.Row) bool { return row.Policy == "gang" && row.Values["demand"] == "2" })
	}
	under := func(policy string) func([]answer.Row) int {
		return func(rows []answer.Row) int {
			return slices.IndexFunc(rows, func(row answer.Row) bool { return row.Policy == policy })
		}
	}

	for name, c := range map[string]struct {
		command       string
		figure        func(answer.Row) float64 // nil if the answer compares no rows
		before, after func([]answer.Row) int
		panels        int // of the chart on the second slide, at least
		marksSizes    bool
		has, lacks    []deck.Kind
	}{
		"policies": {command: "run" + sample + "--policy per-pod,gang,gang-topology --replays 2", figure: workDelay, before: under("gang"), after: advised,
			panels: 4, has: []deck.Kind{deck.GainsSlide, deck.PeriodSlide, deck.TeamsSlide}, lacks: []deck.Kind{deck.OptionsSlide, deck.StepsSlide}},
		"what-if": {command: "run" + sample + "--policy kueue --set quota.llm=56 --set quota.vision=24 --replays 2",
			panels: 2, has: []deck.Kind{deck.OptionsSlide}, lacks: []deck.Kind{deck.GainsSlide, deck.StepsSlide}},
		"one-axis": {command: "sweep" + sample + "--policy kueue --vary nodes=12,14,16,18 --steps=false --replays 2" + target, figure: expectedWait, before: at(0), after: advised,
			panels: 3, marksSizes: true, has: []deck.Kind{deck.GainsSlide, deck.StepsSlide}},
		"grid": {command: "sweep" + sample + "--policy kueue --vary nodes=12,18 --vary demand.llm=1,1.5 --steps=false --replays 1" + target, figure: expectedWait, before: at(0), after: advised,
			panels: 1},
		"demand-and-policy": {command: "sweep" + sample + "--vary demand=1,2 --vary policy=kueue,volcano --steps=false --replays 1 --target p95<=20h", figure: expectedWait,
			before: under("gang"), after: doubled, panels: 1},
		"plan": {command: "plan" + sample + "--policy kueue --price 2.50" + target, figure: expectedWait, before: at(0), after: advised,
			panels: 1, marksSizes: true, has: []deck.Kind{deck.OptionsSlide, deck.GainsSlide, deck.CausesSlide}, lacks: []deck.Kind{deck.StepsSlide}},
		"size": {command: "size" + sample + "--policy kueue" + target, figure: expectedWait, before: at(0), after: advised,
			panels: 1, marksSizes: true, has: []deck.Kind{deck.OptionsSlide, deck.StepsSlide}},
		"schedule": {command: "plan docs/guides/quarter.csv --nodes 25x8 --policy backfill --quotas none --target p95<=3h --growth llm=10% --through 2026-11-30",
			panels: 1, marksSizes: true, has: []deck.Kind{deck.StepsSlide}, lacks: []deck.Kind{deck.OptionsSlide, deck.GainsSlide}},
		"no-decision": {command: "plan held.csv --nodes 4x8 --policy kueue --target p95<=1h", panels: 1, lacks: []deck.Kind{deck.CausesSlide, deck.StepsSlide, deck.GainsSlide, deck.TrustSlide}},
		"no-waits": {command: "plan log.csv --nodes 2x8 --quotas none --policy kueue --target p95<=10m", figure: func(row answer.Row) float64 { return row.ExpectedWait.Expected }, before: at(0), after: advised,
			panels: 1, marksSizes: true, has: []deck.Kind{deck.StepsSlide}},
		"new-plan": {command: "plan new --target p95<=4h --seeds 1", panels: 1, marksSizes: true, lacks: []deck.Kind{deck.StepsSlide, deck.PeriodSlide, deck.GainsSlide}},
		"new-uplinks": {command: "sweep new --policy per-pod,gang --vary uplinks=1:1,8:1 --vary seed=1",
			panels: 4, lacks: []deck.Kind{deck.StepsSlide, deck.PeriodSlide, deck.GainsSlide}},
	} {
		t.Run(name, func(t *testing.T) {
			output := either(t, words(c.command+" -o json --out "+name)...)
			var result answered
			if err := json.Unmarshal([]byte(output), &result); err != nil {
				t.Fatal(err)
			}
			a, slides := result.Answer, slidesOf(t, name)
			summary, first := slides[0].Summary, slides[1]
			if first.Kind != deck.EvidenceSlide || len(first.Chart.Panels) < c.panels {
				t.Fatalf("the second slide is %+v, want at least %d panels", first, c.panels)
			}
			expectSummaryOf(t, a, summary)
			if c.figure != nil {
				got, want := valuesOfBars(summary), []float64{c.figure(a.Rows[c.before(a.Rows)]), c.figure(a.Rows[c.after(a.Rows)])}
				if len(got) < 2 || !slices.Equal(got[:2], want) {
					t.Errorf("bars = %+v, want %v first", summary.Chart.Bars, want)
				}
			}
			if c.marksSizes {
				got := markedSizes(first.Chart)
				must, may := sizesOf(a)
				isMissing, isForeign := func(n int) bool { return !slices.Contains(got, n) }, func(n int) bool { return !slices.Contains(may, n) }
				if slices.ContainsFunc(must, isMissing) || slices.ContainsFunc(got, isForeign) {
					t.Errorf("marked sizes = %v, want all of %v, and only those of %v", got, must, may)
				}
			}
			if isUndecided := a.Ruling.Kind == answer.CannotTell; isUndecided != (name == "no-decision") || isUndecided && first.Chart.Topic != plots.OnCauses {
				t.Errorf("the decision is %q over the chart %q", a.Ruling.Kind, first.Chart.Title)
			}

			page := html.UnescapeString(reportedPage(t, name))
			for _, s := range slides {
				expectReadable(t, s.Page())
				if slices.Contains(c.lacks, s.Kind) {
					t.Errorf("the deck has the slide %q", s.Title)
				}
				if s.Chart == nil && s.Summary == nil {
					continue
				}
				if s.Chart != nil && s.Chart.Topic == plots.OnTeams {
					expectTeamsOf(t, a, s.Chart)
				}
				if !strings.Contains(page, ">"+s.Title+"</") {
					t.Errorf("the page lacks the slide %q", s.Title)
				}
			}
			for _, kind := range append(c.has, deck.TrustSlide, deck.TermsSlide) {
				if slideOf(slides, kind) == nil && !slices.Contains(c.lacks, kind) {
					t.Errorf("the deck lacks its slide of the kind %q", kind)
				}
			}
		})
	}
}

func valuesOfBars(s *answer.Summary) []float64 {
	return lists.Map(s.Chart.Bars, func(b answer.Bar) float64 { return b.Value })
}

// engineersWords has the words that no first slide may have.
var engineersWords = regexp.MustCompile(`(?i)\b(gang|per-pod|corrected|replays?|match|p95)\b`)

// expectSummaryOf requires that a first slide has the decision of an answer in few and plain words, and the figures of its teams or months.
func expectSummaryOf(t *testing.T, a answer.Result, s *answer.Summary) {
	t.Helper()
	if !reflect.DeepEqual(s.Ruling, a.Ruling) {
		t.Errorf("the first slide decides %+v, want %+v", s.Ruling, a.Ruling)
	}
	if len(s.Points) < 1 || len(s.Points) > 4 || len(s.Chart.Bars) < 2 || len(s.Chart.Bars) > 4 {
		t.Errorf("the first slide has %d points and %d bars, want up to four of each", len(s.Points), len(s.Chart.Bars))
	}
	if word := engineersWords.FindString(fmt.Sprint(s.Title, s.Points, s.Chart.Heading, s.Chart.Bars, s.Foot)); word != "" && s.Title != a.Headline[0] {
		t.Errorf("the first slide says %q: %+v", word, s)
	}

	var want []float64
	toBuy := file.Or(a.Ruling.NodesToBuy, 0)
	switch {
	case a.Ruling.Kind == answer.Effect:
		for _, team := range a.Teams[:2] {
			want = append(want, *team.Today.P95WaitSeconds, *team.After.P95WaitSeconds)
		}
	case a.Purchases != nil:
		today, last := *a.Purchases[0].Nodes-*a.Purchases[0].NodesToBuy, a.Purchases[len(a.Purchases)-1]
		want, toBuy = []float64{float64(today), float64(*last.Nodes), float64(*last.NodesWithHeadroom)}, *last.Nodes-today
	}
	if got := valuesOfBars(s); want != nil && !slices.Equal(got, want) {
		t.Errorf("bars = %v, want %v", got, want)
	}
	if toBuy > 0 && s.Title != a.Headline[0] && !strings.Contains(s.Title, " "+text.Count(toBuy, "node")) {
		t.Errorf("title = %q, want a purchase of %d nodes", s.Title, toBuy)
	}
}

// expectTeamsOf requires that the bars of who gains and who loses have the waits of an answer's teams.
func expectTeamsOf(t *testing.T, a answer.Result, c *plots.Chart) {
	t.Helper()
	want := [][]float64{
		lists.Map(a.Teams, func(team answer.TeamChange) float64 { return *team.Today.P95WaitSeconds }),
		lists.Map(a.Teams, func(team answer.TeamChange) float64 { return *team.After.P95WaitSeconds }),
	}
	if got := lists.Map(c.Panels[0].Bars.Layers, func(l figure.Layer) []float64 { return l.Values }); !reflect.DeepEqual(got, want) {
		t.Errorf("the teams wait %v, want %v", got, want)
	}
}

func TestADeckInMarkdownHasTheSlidesOfThePDFAndSparesEdits(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const command = "plot runs --kind review -o review.md"
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	gangplan(t, exitOK, words("run log.csv --nodes 2x8 --policy kueue --set demand=1.5 --replays 1 --out runs")...)
	gangplan(t, exitOK, words(command)...)

	slides, document := slidesOf(t, "runs"), textOf(t, "review.md")
	charts := lists.Filter(slides, func(s *deck.Slide) bool { return s.Chart != nil || s.Summary != nil })
	links := regexp.MustCompile(`!\[\]\((\S+)`).FindAllStringSubmatch(document, -1)
	if headings := len(lists.Distinct(regexp.MustCompile(`(?m)^# .*`).FindAllString(document, -1))); headings != len(slides) || len(links) != len(charts) {
		t.Fatalf("%d headings and %d pictures, want %d and %d:\n%s", headings, len(links), len(slides), len(charts), document)
	}

	// A second call writes the same bytes, and removes only the pictures of an earlier deck.
	picture := contentOf(t, links[0][1])
	write(t, "review-charts/99-steps.png", picture)
	write(t, "review-charts/logo.png", picture)
	gangplan(t, exitOK, words(command)...)
	files, _ := filepath.Glob("review-charts/*")
	if textOf(t, "review.md") != document || contentOf(t, links[0][1]) != picture || len(files) != len(links)+1 {
		t.Errorf("the second deck differs, or its folder has %q", files)
	}

	write(t, "review.md", "# My own title\n"+document)
	expectCommand(t, command, exitUsage, "review.md")
	if !strings.HasPrefix(textOf(t, "review.md"), "# My own") {
		t.Error("an edited deck was replaced")
	}
	expectCommand(t, "plot runs --kind review -o - --format md", exitUsage, "FILE.md")
	expectCommand(t, "plot runs -o summary.md", exitUsage, "--kind review")
}
