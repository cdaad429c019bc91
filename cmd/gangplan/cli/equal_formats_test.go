package cli

import (
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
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

// A settledSite is what run takes today's cluster to be.
type settledSite struct {
	Inferred    notice.Inferred
	Start       string
	FirstReplay string // its digest
}

// siteOfRun follows the command up to its runs, since a brief prints no digest.
func siteOfRun(t *testing.T, line string) (settled settledSite) {
	t.Helper()
	var f runFlags
	cmd := f.command()
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		s, err := f.load(cmd)
		if err != nil {
			return err
		}
		s, err = f.adjust(cmd, s)
		if err != nil {
			return err
		}
		outcomes, err := f.simulate(cmd, s)
		if err != nil {
			return err
		}

		today := &outcomes[0]
		if s.Parsed().Steps {
			today = steps.First(outcomes)
		}
		settled = settledSite{s.Assumptions.Facts().Inferred(), s.Parsed().Workload.Start, today.Measure().Digest}
		return nil
	}

	ctx := study.Sharing(t.Context(), nil)
	defer study.EndSharing(ctx)
	cmd.SetArgs(strings.Fields(line))
	if err := cmd.ExecuteContext(ctx); err != nil {
		t.Fatalf("gangplan run %s: %v", line, err)
	}
	return settled
}

func askForSiteInEachFormat(t *testing.T) {
	withQuotas := func(t *testing.T) string {
		return storedFile(t, "ee9b5f8e/inputs/quotas.csv") + " --nodes 8x8 --policy kueue"
	}
	for _, c := range []struct {
		name   string
		input  func(*testing.T) string
		quotas string
	}{
		{"five days of three queues", withQuotas, "audio=16,nlp=24,vision=24"},
		{"the sample", sampleLog, "llm=48,speech=16,vision=32"},
		{"a month of ThetaGPU", monthOfThetaGPU, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			input := c.input(t)
			t.Chdir(t.TempDir())

			var ways []way[settledSite]
			for _, flags := range []string{"-o brief", "-o table", "-o json", "-o brief --out runs", "-o table --out runs", "-o json --out runs", "--strict"} {
				ways = append(ways, way[settledSite]{flags, siteOfRun(t, input+" "+flags)})
			}
			expectOneAnswer(t, ways...)
			if got := ways[0].answer.Inferred.Quotas; got != c.quotas {
				t.Errorf("quotas = %q, want %q", got, c.quotas)
			}
		})
	}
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

	screen := markedHeadline(in("brief"))
	if screen == "" {
		t.Fatalf("gangplan %s has no headline", line)
	}
	page := reportedPage(t, out)
	if strings.Contains(line, "--metric") { // the folder does not store that flag, so only the sweep's own page has it
		page = textOf(t, filepath.Join(out, "sweep.html"))
	}
	ofPage := headlineOfPage(page)
	if remedy, isLeftOut := strings.CutPrefix(screen, ofPage); isLeftOut && strings.Contains(remedy, " --") { // a page names no flags
		ofPage += remedy
	}

	ways := []way[string]{{line, screen}, {"table", markedHeadline(in("table"))}, {"page", ofPage}}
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
func markedHeadline(printed string) string {
	block := regexp.MustCompile(`(?m)(^> .*\n)+`).FindString(printed)
	return strings.TrimSpace(strings.ReplaceAll("\n"+block, "\n> ", " "))
}

func headlineOfPage(page string) string {
	page = strings.Replace(page, "<h1>Steps of a plan</h1>", "", 1) // the title above a backtest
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
