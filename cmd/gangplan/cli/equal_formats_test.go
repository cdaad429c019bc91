package cli

import (
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// absolute returns the path of a file of the repository, for a test that changes its folder.
func absolute(t *testing.T, fromRoot string) string {
	t.Helper()
	path, err := filepath.Abs("../../../" + fromRoot)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// sampleLog returns the made-up month of the manual, with its nodes and scheduler.
func sampleLog(t *testing.T) string {
	t.Helper()
	fulltest.Only(t, "it replays a month in many ways")
	return absolute(t, "docs/guides/month.csv") + " --nodes 3x4x8 --policy kueue"
}

// monthOfThetaGPU writes the first four weeks of that log, and returns them with their nodes and scheduler.
func monthOfThetaGPU(t *testing.T) string {
	t.Helper()
	packed, err := os.Open(filepath.Join(fulltest.Shared(t), "traces/thetagpu/jobs.csv.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer packed.Close()
	unpacked, err := gzip.NewReader(packed)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(unpacked).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	const submitColumn, fourWeeks = 1, 28 * 24 * 3600
	month := strings.Join(rows[0], ",") + "\n"
	for _, row := range rows[1:] {
		submit, err := strconv.Atoi(row[submitColumn])
		if err != nil {
			t.Fatal(err)
		}
		if submit < fourWeeks {
			month += strings.Join(row, ",") + "\n"
		}
	}

	path := filepath.Join(t.TempDir(), "thetagpu.csv")
	write(t, path, month)
	return path + " --nodes 24x1 --policy backfill"
}

func askForHeadlineInEachFormat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	quotas := storedFile(t, "ee9b5f8e/inputs/quotas.csv") + " --nodes 8x8"
	t.Chdir(t.TempDir())
	write(t, "short.yaml", scenarioHead+batches{jobs: 6, atOnce: 4}.onNodes(t, 4))
	write(t, "queues.yaml", scenarioHead+dailyLog(t, "submit_hours,duration_hours,gpus,queue", "%[1]d,6,32,a\n%[1]d,6,32,b\n"))
	write(t, "overloaded.yaml", scenarioHead+strings.Replace(idleQuota, "%s", "9h", 1))

	for _, line := range []string{
		"run -f short.yaml",
		"run -f short.yaml --policy gang,backfill",
		"run -f short.yaml --set scale.cluster=1.5",
		"run -f overloaded.yaml",
		"run " + quotas + " --policy kueue --steps",
		"run " + quotas + " --policy kueue --quotas none --steps=false", // a cause leads
		"sweep -f short.yaml --vary nodes=4,6",
		"sweep -f short.yaml --vary policy=gang,backfill",
		"sweep -f short.yaml --vary nodes=4,6 --vary policy=gang,backfill --metric wait.p95_seconds",
		"size -f short.yaml --target p95<=30m",
		"size " + quotas + " --policy kueue --target p95<=2h",
		"advise " + quotas + " --policy kueue",
		"backtest -f short.yaml",
		"backtest " + quotas + " --policy kueue --quotas none",
		"plan -f short.yaml --target p95<=30m",
		"plan -f queues.yaml --target p95<=30m",
	} {
		expectOneAnswer(t, headlinesOf(t, line)...)
	}
}

// headlinesOf runs a command in each format. Where one has a longer conclusion, its answer is the beginning of that.
func headlinesOf(t *testing.T, line string) []way[string] {
	t.Helper()
	out := filepath.Join(t.TempDir(), "out")
	in := func(format string) string {
		printed, _ := gangplan(t, exitOK, append(strings.Fields(line), "--out", out, "-o", format)...)
		return printed
	}

	screen := markedHeadline(in("table"))
	if screen == "" {
		t.Fatalf("gangplan %s has no headline", line)
	}
	expectOneAnswer(t, way[string]{line, withoutRepeats(screen)}, way[string]{"brief", withoutRepeats(markedHeadline(in("brief")))})

	page := reportedPage(t, out)
	if strings.Contains(line, "--metric") { // the folder does not store that flag, so only the sweep's own page has it
		page = textOf(t, filepath.Join(out, "sweep.html"))
	}
	ofPage := headlineOfPage(page)
	if renamed := withSchedulerNames.Replace(screen); renamed != screen && slices.Equal(sortedWords(ofPage), sortedWords(renamed)) {
		ofPage = screen
	}
	if remedy, isLeftOut := strings.CutPrefix(screen, ofPage); isLeftOut && strings.Contains(remedy, " --") { // a page names no flags
		ofPage += remedy
	}

	ways := []way[string]{{line, screen}, {"page", ofPage}}
	if strings.HasPrefix(line, "plan") { // it has neither of the others
		return ways
	}

	sentences := strings.Join(storedSentences(t, in("json")), " ")
	markdown := strings.ReplaceAll(in("markdown"), `\`, "")
	markdown = strings.Join(strings.Fields(markdown), " ")
	markdown = markdown[max(0, strings.Index(markdown, screen)):]

	beginning := func(text string) string { return text[:min(len(text), len(screen))] }
	return append(ways, way[string]{"sentences", beginning(sentences)}, way[string]{"Markdown", beginning(markdown)})
}

// markedHeadline joins the first lines of a screen that begin with >.
// repeatedFacts matches all that a brief may leave out of its headline, since its table or its line Inferred has it.
var repeatedFacts = regexp.MustCompile(` ?(The GPUs (are then|are|were) \d+% busy|This assumes that your quotas are [^.]*)\.|, and your quotas are [^.]*`)

func withoutRepeats(headline string) string { return repeatedFacts.ReplaceAllString(headline, "") }

func markedHeadline(printed string) string {
	block := regexp.MustCompile(`(?m)(^> .*\n)+`).FindString(printed)
	return strings.TrimSpace(strings.ReplaceAll("\n"+block, "\n> ", " "))
}

// withSchedulerNames words a sentence of a terminal as a page does.
var withSchedulerNames = strings.NewReplacer("gang-topology", "Kueue with topology", "gang", "Kueue", "per-pod", "kube-scheduler")

// sortedWords makes two sentences equal that list the same schedulers, each in the alphabetical order of its own names.
func sortedWords(sentences string) []string {
	return slices.Sorted(strings.FieldsSeq(strings.ReplaceAll(sentences, ". ", " ")))
}

// headlineOfPage returns the headline that the details of a page quote.
func headlineOfPage(page string) string {
	sentences := regexp.MustCompile(`<(?:h1|p class="outcome")>([^<]*)<`).FindAllStringSubmatch(page, -1)
	return html.UnescapeString(strings.Join(lists.Map(sentences, func(match []string) string { return match[1] }), " "))
}

func storedSentences(t *testing.T, printed string) []string {
	t.Helper()
	type conclusion struct{ Sentences []string }
	var result struct {
		conclusion
		Finding  conclusion
		Policies []conclusion
	}
	if err := json.Unmarshal([]byte(printed), &result); err != nil {
		t.Fatal(err)
	}

	if len(result.Policies) > 0 {
		return result.Policies[0].Sentences
	}
	return append(result.Sentences, result.Finding.Sentences...)
}
