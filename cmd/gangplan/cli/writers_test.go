package cli

import (
	"compress/gzip"
	"encoding/base64"
	"encoding/csv"
	"encoding/json"
	"html"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

type answered struct{ Answer answer.Result }

func TestEveryWriterAgrees(t *testing.T) {
	if testing.Short() {
		t.Skip("runs five whole commands in every format")
	}
	t.Chdir(scratchCheckout(t))
	const site = " docs/guides/month.csv --nodes 3x4x8 "
	advisedIn := map[string]answer.Row{}
	for folder, line := range map[string]string{
		"run":      "run" + site + "--policy per-pod,gang,gang-topology --replays 2",
		"sweep":    "sweep" + site + "--policy kueue --target p95<=6h --vary nodes=12,16 --vary demand.llm=1,2 --replays 2",
		"policies": "sweep" + site + "--policy per-pod,gang,gang-topology --vary nodes=10,12,14 --vary demand=1,1.3 --replays 2",
		"plan":     "plan" + site + "--policy kueue --target p95<=6h",
	} {
		line += " --out " + folder
		result := answerOf[answered](t, line).Answer
		advised := advisedRowsOf(result)
		if len(advised) != 1 {
			t.Fatalf("%s advises the rows %+v, want one", folder, advised)
		}
		advisedIn[folder] = advised[0]

		table, _ := gangplan(t, exitOK, words(line+" -o table")...)
		if got := headlineOf(table); !strings.HasPrefix(got, result.Headline[0]) {
			t.Errorf("the table of %s opens with %q, want %q", folder, got, result.Headline[0])
		}
		if got, want := linesWith(table, answer.AdvisedMark), figureOf(advised[0]); !strings.Contains(got, want) {
			t.Errorf("the table of %s advises %q, want %s", folder, got, want)
		}
		rows, _ := gangplan(t, exitOK, words(line+" -o rows")...)
		expectRows(t, rows, result.Rows)

		expectSummaryOf(t, result, slidesOf(t, folder)[0].Summary)
		page := expectOneRecommendation(t, advised[0], folder)
		if folder == "policies" {
			brief, _ := gangplan(t, exitOK, words("sweep show policies -o brief")...)
			expectStarredCell(t, advised[0], brief, page)
		}
	}

	// The plan decides for a review wherever it stands, and the sweep's own choice is only a further option.
	for _, folders := range [][]string{{"plan", "sweep"}, {"policies", "plan"}} {
		expectOneRecommendation(t, advisedIn["plan"], folders...)
	}
	if slideOf(slidesOf(t, "plan", "sweep"), deck.StepsSlide) == nil {
		t.Error("the review of the plan and the sweep does not say what to do when")
	}
	expectOneSchedule(t)
}

// expectOneRecommendation requires that the deck and the page of some folders recommend one row, with its figure. It returns the page.
func expectOneRecommendation(t *testing.T, advised answer.Row, folders ...string) string {
	t.Helper()
	slides, want := slidesOf(t, folders...), figureOf(advised)
	bars := lists.Filter(slides[0].Summary.Chart.Bars, func(b answer.Bar) bool { return b.Role == answer.AdvisedBar })
	if len(bars) != 1 || tableprint.Rounded(bars[0].Value) != want {
		t.Errorf("the deck of %s advises %+v, want one bar of %s", folders, bars, want)
	}

	page := pageWithSlides(t, slides, folders...)
	marked := regexp.MustCompile(`<tr[^>]*>((?:<th[^>]*>[^<]*</th>)*<th[^>]*>[^<]* \*</th>)(.*)`).FindAllStringSubmatch(page, -1)
	if labels := lists.Distinct(lists.Map(marked, func(m []string) string { return m[1] })); len(labels) != 1 {
		t.Errorf("the page of %s recommends the rows %q, want one", folders, labels)
	}
	for _, m := range marked {
		if !strings.Contains(m[2], want+"<") {
			t.Errorf("the page of %s recommends %s, want the figure %s", folders, m[0], want)
		}
	}
	return page
}

// pageWithSlides returns the page of some folders, which must have the titles of their slides and no other heading before its details.
func pageWithSlides(t *testing.T, slides []*deck.Slide, folders ...string) string {
	t.Helper()
	page := pageOf(t, folders...)
	opening := regexp.MustCompile(`<div id="(grid|hosts)">|<h2 id="details">`).Split(page, 2)[0]
	headings := regexp.MustCompile(`<h[12][^>]*>([^<]*)`).FindAllStringSubmatch(opening, -1)
	got := lists.Map(headings, func(m []string) string { return html.UnescapeString(m[1]) })

	story := lists.Filter(slides, func(s *deck.Slide) bool { return !s.Kind.IsOfAppendix() })
	if want := lists.Map(story, func(s *deck.Slide) string { return s.Title }); !slices.Equal(got, want) {
		t.Errorf("the page of %s has the headings %q, want the titles of its slides, %q", folders, got, want)
	}
	return page
}

// expectStarredCell requires that the grids of a terminal and of a page give the star to the advised row alone, which has packing.
func expectStarredCell(t *testing.T, advised answer.Row, brief, page string) {
	t.Helper()
	figure := tableprint.Rounded(*advised.Means.Known(metrics.MeanWorkDelayKey))
	got := regexp.MustCompile(`(?m)^.*\S\*( .*)?$`).FindAllString(brief, -1)
	if len(got) != 1 || !strings.Contains(got[0], "packing") || !strings.Contains(got[0], figure+"*") {
		t.Errorf("the grid of the terminal stars %q, want the %s of packing", got, figure)
	}

	grid := packedIn[sweep.PageGrid](t, page, "sweep")
	starred := lists.Filter(grid.Cells, func(c sweep.PageCell) bool { return strings.Contains(c.Marks, "*") })
	if len(starred) != 1 || !starred[0].IsAdvised || !slices.Contains(starred[0].Figures, figure) {
		t.Errorf("the grid of the page stars %+v, want the advised cell with %s", starred, figure)
	}
}

// expectOneSchedule requires the same size for each month in every format, and no table of tests that could pass for a test of those sizes.
func expectOneSchedule(t *testing.T) {
	t.Helper()
	const line = "plan docs/guides/quarter.csv --nodes 25x8 --policy backfill --quotas none --target p95<=3h --growth llm=10% --through 2026-11-30 --out schedule"
	result := answerOf[answered](t, line).Answer
	if len(result.Purchases) == 0 {
		t.Fatalf("the answer %+v has no schedule", result)
	}
	table, _ := gangplan(t, exitOK, words(line+" -o table")...)
	slides := slidesOf(t, "schedule")
	page := pageWithSlides(t, slides, "schedule")
	steps := strings.Join(slices.Concat(slideOf(slides, deck.StepsSlide).Table.Rows...), " ")

	for _, month := range result.Purchases {
		nodes := strconv.Itoa(*month.Nodes)
		for writer, hasSize := range map[string]bool{
			"table": slices.Contains(strings.Fields(linesWith(table, month.By)), nodes),
			"deck":  strings.Contains(steps, "for "+nodes+" in all"),
			"page":  strings.Contains(linesWith(page, "<th>"+month.By), "<td>"+nodes+"</td>"),
		} {
			if !hasSize {
				t.Errorf("the %s lacks the %s nodes of %s", writer, nodes, month.By)
			}
		}
	}
	for writer, output := range map[string]string{"table": table, "page": page} {
		if strings.Contains(output, answer.HoldsHeading) && !strings.Contains(strings.Join(strings.Fields(output), " "), "not for the sizes of the schedule") {
			t.Errorf("the %s does not say which cluster its tests are for", writer)
		}
	}
}

// figureOf returns a cell that every table has for a row.
func figureOf(row answer.Row) string {
	if row.ExpectedWait != nil {
		return tableprint.Rounded(row.ExpectedWait.High)
	}
	return tableprint.Rounded(*row.Means.Known(metrics.MeanWorkDelayKey))
}

func linesWith(output, mark string) string {
	return strings.Join(lists.Filter(strings.Split(output, "\n"), func(line string) bool { return strings.Contains(line, mark) }), "\n")
}

func expectRows(t *testing.T, written string, want []answer.Row) {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(written)).ReadAll()
	if err != nil || len(records) != 1+len(want) {
		t.Fatalf("want %d rows (%v):\n%s", len(want), err, written)
	}
	advised := slices.Index(records[0], "advised")
	for i, row := range want {
		record := records[1+i]
		if strings.TrimPrefix(record[0], "'") != row.Name || record[advised] != strconv.FormatBool(row.Advised) {
			t.Errorf("row %d is %q, want %s with advised = %t", i, record, row.Name, row.Advised)
		}
	}
}

func TestChangesToAStoredRunAreAWhatIf(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a month several times")
	}
	t.Chdir(scratchCheckout(t))
	stored := answerOf[answered](t, "run docs/guides/month.csv --nodes 3x4x8 --policy kueue --steps=false --replays 1 --out today").Answer

	for _, changes := range []string{"packing,borrowing", "topology"} {
		got := answerOf[answered](t, "run -f today --changes "+changes).Answer
		if got.Ruling.Kind != answer.Effect || len(got.Rows) != 2 {
			t.Fatalf("%s: answer = %+v, want an effect with two rows", changes, got)
		}
		if today := stored.Rows[0].Digest; got.Rows[0].Digest == today || got.Rows[1].Digest != today {
			t.Errorf("%s: rows = %+v, want a changed run and then the stored one", changes, got.Rows)
		}
	}
	if again := answerOf[answered](t, "run -f today").Answer; again.Ruling.Kind == answer.Effect {
		t.Errorf("without changes, the answer is %+v", again)
	}
}

func TestAPageHasAPanelForTheAdvisedRow(t *testing.T) {
	if testing.Short() {
		t.Skip("runs a month several times")
	}
	t.Chdir(scratchCheckout(t))
	for flags, want := range map[string]int{"": 3, " --packing=false": 2} {
		gangplan(t, exitOK, words("run docs/guides/month.csv --nodes 3x4x8 --policy gang,gang-topology --report run.html"+flags)...)
		if got := panelsOfPage(t, contentOf(t, "run.html")); got != want {
			t.Errorf("%q: the timeline has %d panels, want %d", flags, got, want)
		}
		_, details, _ := strings.Cut(contentOf(t, "run.html"), "<caption>outcome")
		heading, _, _ := strings.Cut(details, "</thead>")
		if got := strings.Count(heading, `class="number"`); got != want {
			t.Errorf("%q: the details have %d rows of the table, want %d", flags, got, want)
		}
	}
}

func panelsOfPage(t *testing.T, page string) int {
	t.Helper()
	return len(packedIn[struct{ Panels []struct{} }](t, page, "timeline").Panels)
}

// packedIn returns the data that a page has for the script of one of its elements.
func packedIn[T any](t *testing.T, page, id string) (unpacked T) {
	t.Helper()
	packed := regexp.MustCompile(`id="` + id + `" data-packed="([^"]*)"`).FindStringSubmatch(page)
	data, err := gzip.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed[1])))
	if err != nil {
		t.Fatal(err)
	}
	if err := json.NewDecoder(data).Decode(&unpacked); err != nil {
		t.Fatal(err)
	}
	return unpacked
}
