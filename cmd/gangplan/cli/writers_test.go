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
)

type answered struct{ Answer answer.Result }

func TestEveryWriterAgrees(t *testing.T) {
	if testing.Short() {
		t.Skip("runs three whole commands in every format")
	}
	t.Chdir(scratchCheckout(t))
	const site = " docs/guides/month.csv --nodes 3x4x8 "
	for command, flags := range map[string]string{
		"run":   "--policy per-pod,gang,gang-topology --replays 2",
		"sweep": "--policy kueue --target p95<=6h --vary nodes=12,16 --replays 2",
		"plan":  "--policy kueue --target p95<=6h",
	} {
		line := command + site + flags + " --out " + command
		result := answerOf[answered](t, line).Answer
		advised := lists.Filter(result.Rows, func(row answer.Row) bool { return row.Advised })
		if len(advised) == 0 {
			t.Fatalf("%s advises no row", command)
		}

		table, _ := gangplan(t, exitOK, words(line+" -o table")...)
		page := reportedPage(t, command)
		summary := slidesOf(t, command)[0].Summary
		expectSummaryOf(t, result, summary)
		bar := lists.Find(summary.Chart.Bars, func(b *answer.Bar) bool { return b.Role == answer.AdvisedBar })
		if bar == nil || tableprint.Rounded(bar.Value) != figureOf(advised[0]) {
			t.Errorf("the deck of %s advises %+v, want %s", command, bar, figureOf(advised[0]))
		}
		for writer, shown := range map[string][2]string{
			"table": {headlineOf(table), linesWith(table, answer.AdvisedMark)},
			"page":  {headlineOfPage(page), html.UnescapeString(linesWith(page, `<tr class="advised">`))},
		} {
			if !strings.HasPrefix(shown[0], result.Headline[0]) {
				t.Errorf("the %s of %s opens with %q, want %q", writer, command, shown[0], result.Headline[0])
			}
			for _, row := range advised {
				if figure := figureOf(row); !strings.Contains(shown[1], figure) {
					t.Errorf("the %s of %s advises %q, want %s with %s", writer, command, shown[1], row.Name, figure)
				}
			}
		}

		rows, _ := gangplan(t, exitOK, words(line+" -o rows")...)
		expectRows(t, rows, result.Rows)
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
	packed := regexp.MustCompile(`id="timeline" data-packed="([^"]*)"`).FindStringSubmatch(page)
	data, err := gzip.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed[1])))
	if err != nil {
		t.Fatal(err)
	}
	var timeline struct{ Panels []struct{} }
	if err := json.NewDecoder(data).Decode(&timeline); err != nil {
		t.Fatal(err)
	}
	return len(timeline.Panels)
}
