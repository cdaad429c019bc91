package cli

import (
	"encoding/json"
	"html"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// inFifthRelease is inReleasedFiles for the files that release 98855af8 wrote.
func inFifthRelease(t *testing.T) {
	t.Helper()
	inReleasedFiles(t)
	t.Chdir("98855af8")
}

func releasedFile(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// reportedPage returns the page that report draws of a folder.
func reportedPage(t *testing.T, folder string) string {
	t.Helper()
	var page strings.Builder
	code := execute(t.Context(), []string{"report", folder, "-o", "-"}, strings.NewReader(""), &page, &page)
	if code != exitOK {
		t.Fatalf("gangplan report %s: exit code %d\n%s", folder, code, &page)
	}
	return page.String()
}

// expectOnPages checks that the page of each folder has some phrases, in lower case, before its assumptions.
func expectOnPages(t *testing.T, byFolder map[string][]string) {
	t.Helper()
	assumptions := regexp.MustCompile(`<h2>Assumptions|<summary>Appendix`)
	for folder, phrases := range byFolder {
		answer := strings.ToLower(assumptions.Split(reportedPage(t, folder), 2)[0])
		for _, phrase := range phrases {
			if !strings.Contains(answer, phrase) {
				t.Errorf("the page of %s lacks %q before its assumptions", folder, phrase)
			}
		}
	}
}

func TestPagesOfTheFifthReleaseKeepAnswersAndWarnings(t *testing.T) {
	inFifthRelease(t)
	expectOnPages(t, map[string][]string{
		"runs/logged":    {"2.6h", "poor match", `id="timeline"`},
		"sweep":          {"14 nodes", "1.5h", "poor match"},
		"checked":        {"fair match", "1.41", "mostly chance"},
		"advice":         {"borrowing", "59m", "by chance", "cannot be undone"},
		"size":           {"from 5 to 41", "queue llm"},
		"plans/log":      {"cannot tell", "94% of the waiting"},
		"plans/stuck":    {"lab/train is stuck now", "48.0 gpu-hours", "only 1 job"},
		"plans/purchase": {"allow borrowing", "buy 2 nodes", "28,800 usd"},
	})
}

func TestPlansOfTheFifthReleaseKeepTheirFigures(t *testing.T) {
	inFifthRelease(t)
	expectFiguresOfPlans(t, "plans/log", "plans/purchase")
}

// expectFiguresOfPlans checks that report draws every figure of a stored page again. Its wording may change.
func expectFiguresOfPlans(t *testing.T, folders ...string) {
	t.Helper()
	markup := regexp.MustCompile(`(?s)<style.*?</style>|<svg.*?</svg>|<[^>]*>`)
	figure := regexp.MustCompile(`\d+([.,]\d+)*[%a-z]?`)
	figuresOf := func(page string) map[string]bool {
		figures := map[string]bool{}
		for _, f := range figure.FindAllString(html.UnescapeString(markup.ReplaceAllString(page, " ")), -1) {
			figures[f] = true
		}
		return figures
	}
	for _, folder := range folders {
		stored := figuresOf(releasedFile(t, folder+"/plan.html"))
		if len(stored) < 20 {
			t.Fatalf("the stored page of %s has only %d figures", folder, len(stored))
		}
		shown := figuresOf(reportedPage(t, folder))
		for f := range stored {
			if !shown[f] {
				t.Errorf("the page of %s has lost the figure %s", folder, f)
			}
		}
	}
}

func TestRunsOfTheFifthReleaseRepeat(t *testing.T) {
	inFifthRelease(t)
	for _, step := range [][2]string{
		{"run -f runs/logged --out new", "300 of 300"},
		{"diff runs/logged/gang new/gang", "The runs are equal"},
		{"explain runs/logged/gang 74", "running"},
		{"sweep show sweep", "nodes=14"},
		{"sweep -f sweep/study.yaml --out newsweep", "2 cells"},
		{"check corpus", "passed"},
		{"run -f advice/scenario.yaml", "300 of 300"},
		{"run -f plans/log/today/scenario.yaml", "300 of 300"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
	expectDigestsOfSweep(t)
}

// expectDigestsOfSweep compares the cells of the stored sweep with those that were repeated in newsweep.
func expectDigestsOfSweep(t *testing.T) {
	t.Helper()
	type cell struct{ Digest string }
	cellsOf := func(folder string) []cell {
		var index struct{ Cells []cell }
		if err := json.Unmarshal([]byte(releasedFile(t, folder+"/sweep.json")), &index); err != nil {
			t.Fatal(err)
		}
		return index.Cells
	}

	stored, repeated := cellsOf("sweep"), cellsOf("newsweep")
	if len(stored) < 2 || !slices.Equal(stored, repeated) {
		t.Errorf("the cells of the sweep have %q, want %q", repeated, stored)
	}
}

// The answers for a log alone rest on defaults, so a rerun need not repeat them.
func TestFoldersOfTheFifthReleaseAreRerun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFifthRelease(t)
	const today = "jobs.csv --nodes 3x4x8 --policy kueue --quotas llm=48,speech=16,vision=32"
	for _, step := range [][2]string{
		{"run jobs.csv --nodes 3x4x8 --policy kueue --out runs/logged", "wait"},
		{"sweep jobs.csv --nodes 12x8 --policy kueue --vary nodes=12,14 --out sweep", "2 cells"},
		{"advise -f checked/scenario.yaml --out advice", "wrote"},
		{"size -f checked/scenario.yaml --target p95<=48h --out size", "nodes"},
		{"backtest " + today + " --out checked", "wrote"},
		{"plan " + today + " --out plans/purchase", "plan.html"},
		{"plan inputs/stuck --out plans/stuck", "occupied"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

// expectFailedReview runs the gate, whose JSON must have the keys of the stored review.json and some further texts.
func expectFailedReview(t *testing.T, line string, texts ...string) {
	t.Helper()
	var out, messages strings.Builder
	code := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &messages)
	if code != exitFailed || !json.Valid([]byte(out.String())) {
		t.Fatalf("exit code %d\n%s%s", code, &out, &messages)
	}
	// The indentation gives the depth of a key.
	keys := regexp.MustCompile(`\n +"\w+":`).FindAllString(releasedFile(t, "review.json"), -1)
	for _, want := range append(keys, texts...) {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the review lacks %q", want)
		}
	}
}

func TestReviewOfTheFifthReleaseKeepsItsVerdictAndKeys(t *testing.T) {
	inFifthRelease(t)
	const line = "check --before inputs/before.yaml --after inputs/after.yaml --trace jobs.csv --nodes 3x4x8 " +
		"--junit review.xml --summary review.md -o json"
	summary := releasedFile(t, "review.md")
	expectFailedReview(t, line, `"verdict": "worse"`, `"lost-jobs"`)
	added, isKept := strings.CutPrefix(releasedFile(t, "review.md"), summary)
	if !isKept || !strings.Contains(added, "no longer fit") {
		t.Errorf("the review is not appended to the stored summary:\n%s", added)
	}
}

// Release 0.4 passes this log.
func TestStrictPassesEvictionsOfJobsThatFinish(t *testing.T) {
	inFifthRelease(t)
	expectCommand(t, "run corpus/requeues.csv --nodes 12x8 --policy kueue --strict", exitOK, "requeues")
	expectCommand(t, "run -f corpus/requeues.yaml --strict", exitOK, "repeated eviction")
}

func TestTheRecipeOfTheUpgradePageGivesTheDigestsOfTheFifthRelease(t *testing.T) {
	t.Chdir("../../..")
	_, section, _ := strings.Cut(releasedFile(t, "docs/reference/older-releases.md"), "### Repeat a run of 0.5")
	_, recipe, _ := strings.Cut(section, "```sh\ngangplan ")
	recipe, _, _ = strings.Cut(recipe, "```")
	var arguments []string
	for _, word := range regexp.MustCompile(`"[^"]*"|[^\s\\]+`).FindAllString(recipe, -1) {
		arguments = append(arguments, strings.Trim(word, `"`))
	}

	for flag, want := range map[string][]string{
		"":               {"ebc8949faac7641a", "8235ac19a1db6029", "d21380ef15ed6fc2"},
		"--policy=kueue": {"8235ac19a1db6029"},
	} {
		var out, messages strings.Builder
		code := execute(t.Context(), slices.Concat(arguments, strings.Fields(flag)), strings.NewReader(""), &out, &messages)
		var document struct{ Runs []struct{ Digest string } }
		if err := json.Unmarshal([]byte(out.String()), &document); err != nil {
			t.Fatalf("%s: %v\n%s", flag, err, &messages)
		}
		var got []string
		for _, run := range document.Runs {
			got = append(got, run.Digest)
		}
		if code != exitOK || !slices.Equal(got, want) {
			t.Errorf("%s: exit code %d with the digests %q, want %q\n%s", flag, code, got, want, &messages)
		}
	}
}

// Release 0.5 printed these keys whenever it recommended a size, and never otherwise.
func TestSizeHasItsChoiceAndPurchaseWithEveryRecommendation(t *testing.T) {
	inFourthRelease(t)
	for scenario, recommends := range map[string]bool{"checked/good": true, "checked/poor": false} {
		var out, messages strings.Builder
		line := "size -f " + scenario + "/scenario.yaml --target p95<=6h -o json"
		execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &messages)
		var answer struct{ Policies []map[string]any }
		if err := json.Unmarshal([]byte(out.String()), &answer); err != nil {
			t.Fatalf("%v\n%s", err, &messages)
		}
		for _, key := range []string{"recommended", "choice", "purchase"} {
			if got := answer.Policies[0][key]; (got != nil) != recommends {
				t.Errorf("%s has the %s %v", scenario, key, got)
			}
		}
	}
}
