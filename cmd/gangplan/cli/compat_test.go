package cli

import (
	"encoding/json"
	"html"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// The commits of releases, which name their folders in the archives.
const (
	release015  = "0ae297e0" // the last that wrote gangplan/v1alpha1
	release016  = "c667a772"
	release017  = "e033ebd7"
	release018  = "b4ebebee"
	lastRelease = "e59b5195"
)

// isOfVersion1 reports whether a release has stored a file as gangplan/v1.
func isOfVersion1(path string) bool {
	release, _, _ := strings.Cut(filepath.ToSlash(path), "/")
	return slices.Contains([]string{release016, release017, release018, lastRelease}, release)
}

func TestEveryStoredFileOpens(t *testing.T) {
	inStoredFiles(t, "")
	found := map[string]int{}
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		isRecent := strings.HasPrefix(path, lastRelease)
		if err != nil || entry.IsDir() || testing.Short() && !isRecent {
			return err
		}
		kind := kindOfStored(t, path)
		if open := storedOpeners[kind]; open != nil {
			found[kind]++
			t.Run(path, func(t *testing.T) { open(t, path) })
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for kind := range storedOpeners {
		if found[kind] == 0 {
			t.Errorf("the archive has no %s", kind)
		}
	}
}

var yamlKind = regexp.MustCompile(`(?m)^kind: "?(Scenario|Study|Baseline)\b`)

// kindOfStored returns the kind of a YAML file of gangplan, and the name of any other file.
func kindOfStored(t *testing.T, path string) string {
	if filepath.Ext(path) == ".yaml" {
		if found := yamlKind.FindStringSubmatch(contentOf(t, path)); found != nil {
			return found[1]
		}
	}
	return filepath.Base(path)
}

var storedOpeners = map[string]func(t *testing.T, path string){
	"Scenario":      openScenario,
	"Study":         openStudy,
	"Baseline":      openBaseline,
	"summary.json":  openRun,
	"sweep.json":    openResult(func(path string) (*sweep.Sweep, error) { return sweep.Read(filepath.Dir(path)) }),
	"plan.json":     openResult(plan.Read),
	"advice.json":   openResult(advise.Read),
	"size.json":     openResult(size.Read),
	"backtest.json": openResult(backtest.Read),
	"plan.html":     expectFiguresOfPage,

	staging.ChecksumFile: openDump,
}

func openDump(t *testing.T, path string) {
	gangplan(t, exitOK, "cluster", "import", filepath.Dir(path), "--out", t.TempDir())
}

// openScenario also checks that the upgraded scenario, as gangplan writes it, needs no further upgrade.
func openScenario(t *testing.T, path string) {
	f, err := file.Load(path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := scenario.Resolve(f, filepath.Dir(path)); err != nil && f.Manifests == "" {
		t.Error(err)
	}

	upgraded, err := f.Source()
	if err != nil {
		t.Fatal(err)
	}
	if !isOfVersion1(path) {
		upgraded = []byte(strings.Replace(string(upgraded), upgrade.Current, "gangplan/v1alpha1", 1))
	}
	again, err := file.Parse(path, upgraded)
	if err != nil {
		t.Fatal(err)
	}
	if again.Fingerprint() != f.Fingerprint() {
		t.Errorf("a second upgrade changes\n%s", upgraded)
	}
}

func openStudy(t *testing.T, path string) {
	if _, err := matrix.LoadStudy(path, study.CheckMetric); err != nil {
		t.Error(err)
	}
}

// openBaseline gates the corpus, which passes unless a correction has changed its runs.
func openBaseline(t *testing.T, path string) {
	corpus := filepath.Dir(path)
	want := exitOK
	if isCorrected := strings.HasPrefix(path, "b68514a"); isCorrected { // a gang reaches YuniKorn's placeholder timeout
		want = exitFailed
	}
	// Since 0.18, the default Kueue breaks a tie between hosts by their racks.
	if hasOtherPlacement := strings.HasPrefix(path, release016) || strings.HasPrefix(path, release017); hasOtherPlacement {
		want = exitFailed
	}
	gangplan(t, want, "check", corpus)
}

func openRun(t *testing.T, path string) {
	dir := filepath.Dir(path)
	run, err := rundir.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	expectStoredFigures(t, path, &run.Summary)

	isCell := filepath.Base(filepath.Dir(dir)) == "cells"
	if !isCell && !strings.Contains(reportedPage(t, dir), "</html>") {
		t.Error("the run gives no page")
	}
}

func openResult[T any](read func(path string) (T, error)) func(t *testing.T, path string) {
	return func(t *testing.T, path string) {
		result, err := read(path)
		if err != nil {
			t.Fatal(err)
		}
		expectStoredFigures(t, path, result)
		if !strings.Contains(reportedPage(t, filepath.Dir(path)), "</html>") {
			t.Error("the result gives no page")
		}
	}
}

// notRead matches the stored keys that a reader derives again, or that the upgrade rewrites or passes over.
var notRead = regexp.MustCompile(strings.Join([]string{
	`\.ceiling\.(gradual|backlog_share)$`,
	`^\.demand_shift`,
	`^\.(quotas|error_without_quotas)`, // a backtest's findings have them
	`\.step\.(gains_at_one_size|includes|setting|action|probes\[\]\.enough)$`,
	`^\.other_assumptions|\.step\.(other_start|tried_other_start|with_exact_limits)(\.|$)`, // package upgrade moves them into holds, and tests that
	`^\.(finding|answer)\.`, // those of a sweep and a size are derived from their runs

	// The figures of the first replay stand for their means only in a file that lacks those.
	`(\.after|\.curve\[\d*\]|\.what_if\.today)\.(seconds|simulated_seconds|range)(\.|$)`,
	`^\.(after_range|(options|sizes|beside_offers)\[\d*\]\.(target_wait|simulated_seconds)|(purchase|first_stage)\.(target_wait|simulated_seconds))`,
	`(point|curve\[\d*\])\.(means\.)?corrected`,
	`(estimates\[\d*\]|estimate)\.times`,

	`(estimates\[\d*\]|estimate)\.(may_meet_target|overloaded|unsupported)$`, // the verdict has them
	`^\.policies\[\d*\]\.(levels|all_groups_from|project|other_start)`,       // the stored sentences have them
	`^\.steps\[\d*\]\.sentences`,                                             // the folder of each step has its answer
}, "|"))

// renamedKey has that of a plan's point. No stored result has the metric of that name.
var renamedKey = strings.NewReplacer("rented.idle_gpu_hours", "rented.idle_gpu_hours", ".idle_gpu_hours", ".unused_gpu_hours",
	".purchase.difference", ".purchase.difference_with_headroom")

// expectStoredFigures checks that what was read from a file has all its numbers and digests.
func expectStoredFigures(t *testing.T, path string, read any) {
	t.Helper()
	written, err := json.Marshal(read)
	if err != nil {
		t.Fatal(err)
	}

	kept := jsonLeaves(t, string(written))
	for key, want := range jsonLeaves(t, contentOf(t, path)) {
		if !isOfVersion1(path) {
			key = renamedKey.Replace(upgrade.Metric(key))
		}
		number, isNumber := want.(float64)
		isFigure := isNumber && number != 0 || strings.HasSuffix(key, ".digest")
		if isFigure && kept[key] != want && !notRead.MatchString(key) {
			t.Errorf("%s is read as %v, want %v", key, kept[key], want)
		}
	}
}

var (
	pageMarkup = regexp.MustCompile(`(?s)<style.*?</style>|<svg.*?</svg>|<[^>]*>`)
	pageFigure = regexp.MustCompile(`\d+([.,]\d+)*[%a-z]?`)
	// inDays matches a length such as 8.0d, which a subject now writes as 8 days.
	inDays = regexp.MustCompile(`(\d)\.0d\b|over ([\d.]+) days`)
	// notShown matches an option's share of the nodes, which is now their number, and the size for a shifted demand. It also matches
	// a target of 2.0h, which now reads 2h, and the cost of a row that buys nothing, which is now blank. A page names
	// Kueue's timeout and the operator of Kubernetes only if the plan simulates them.
	notShown = regexp.MustCompile(`(\+|&#43;)\d+%|\d+% more nodes| or 32|(at most|target is) 2\.0h|<td>0 USD</td>|30m \(waitForPodsReady\)|1h \(notice\.after\)`)
	// onlyInTiles matches what only the tiles of a page had, whose place the first slide has taken. Those are the rest of the waiting
	// that a sentence divides, a purchase of nothing, and the target beside an unknown wait.
	// The slide writes a wait of 2.0h as 120 minutes if the other one is short.
	onlyInTiles = regexp.MustCompile(`\d+%(<[^>]*>)+of all recorded waiting|nodes to buy now(<[^>]*>)+0|` +
		`unknown(<[^>]*>)+on 1 node; the target is 30m|p95 wait today(<[^>]*>)+2\.0h`)
	// inOtherUnits matches the waits that a first slide wrote in the unit of its other waits. Each wait now has the unit that suits it.
	inOtherUnits = regexp.MustCompile(`336 minutes|<strong>0(\.9)? hours`)
	// inHours matches a wait or a target that the first slide writes in words.
	inHours = regexp.MustCompile(`([\d.]+) hours?\b`)
)

func figuresOfPage(page string) []string {
	words := html.UnescapeString(pageMarkup.ReplaceAllString(page, " "))
	words = strings.ReplaceAll(inHours.ReplaceAllString(words, "${1}h"), "the target is 60m", "the target is 1h")
	return pageFigure.FindAllString(inDays.ReplaceAllString(words, "${1}${2}d"), -1)
}

// expectFiguresOfPage checks that today's page of a plan has each figure of its stored one.
func expectFiguresOfPage(t *testing.T, path string) {
	shown := figuresOfPage(reportedPage(t, filepath.Dir(path)))
	shown = append(shown, figuresOfSteps(t, filepath.Dir(path))...)
	page := inOtherUnits.ReplaceAllString(contentOf(t, path), "")
	for _, stored := range figuresOfPage(onlyInTiles.ReplaceAllString(notShown.ReplaceAllString(page, ""), "")) {
		if !slices.Contains(shown, stored) {
			t.Errorf("the page has lost the figure %s", stored)
		}
	}
}

// figuresOfSteps returns those of the answers that a plan's page had in its appendix, where they contradicted the plan.
func figuresOfSteps(t *testing.T, folder string) (figures []string) {
	var stored struct {
		Steps []struct{ Sentences []string }
	}
	if err := json.Unmarshal([]byte(contentOf(t, filepath.Join(folder, "plan.json"))), &stored); err != nil {
		t.Fatal(err)
	}
	for _, step := range stored.Steps {
		figures = append(figures, pageFigure.FindAllString(strings.Join(step.Sentences, " "), -1)...)
	}
	return figures
}

func TestStoredFoldersMakeADeck(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	folders := []string{"runs", "sweep"}
	for pattern, levels := range map[string]int{"*/sweep/sweep.json": 1, "*/plans/*/plan.json": 1, "*/runs/*/summary.json": 2, "*/runs/*/*/summary.json": 2} {
		paths, err := filepath.Glob(pattern)
		if len(paths) == 0 {
			t.Fatalf("no file matches %s: %v", pattern, err)
		}
		for _, path := range paths {
			folders = append(folders, filepath.Join(path, strings.Repeat("../", levels)))
		}
	}

	slices.Sort(folders)
	for _, folder := range slices.Compact(folders) {
		pages, err := pagesOf(t, plots.ReviewKind, folder)
		if err != nil {
			t.Errorf("%s: %v", folder, err)
			continue
		}
		if err := figure.WritePDF(io.Discard, pages[0], pages[1:]...); err != nil || pages[len(pages)-1].Table == nil {
			t.Errorf("%s: the deck does not end with a table: %v", folder, err)
		}
	}
}

func TestStoredShardsMerge(t *testing.T) {
	inStoredFiles(t, "")
	gangplan(t, exitUsage, words("sweep merge -f study.yaml --out half shard0")...)
	for dir, studyPath := range map[string]string{".": "study.yaml", "b68514a": "study.yaml",
		release015: "shard0/study.yaml", release016: "shard0/study.yaml", release017: "shard0/study.yaml", lastRelease: "shard0/study.yaml",
		release018: "shard0/study.yaml", release018 + "/shards/uplinks": "shard0/study.yaml", release018 + "/shards/rules": "shard0/study.yaml",
		lastRelease + "/shards/uplinks": "shard0/study.yaml", lastRelease + "/shards/rules": "shard0/study.yaml"} {
		shards := []string{filepath.Join(dir, "shard0"), filepath.Join(dir, "shard1")}
		merged := filepath.Join(dir, "merged")
		gangplan(t, exitOK, append([]string{"sweep", "merge", "-f", filepath.Join(dir, studyPath), "--plots=false", "--out", merged}, shards...)...)

		s, err := sweep.Read(merged)
		if err != nil {
			t.Fatal(err)
		}
		for _, cell := range s.Cells {
			isStored := func(shard string) bool {
				_, err := os.Stat(filepath.Join(shard, "cells", cell.ID))
				return err == nil
			}
			if !slices.ContainsFunc(shards, isStored) {
				t.Errorf("%s: the cell %s is in no shard", dir, cell.ID)
			}
		}
	}

	replaceIn(t, "b68514a/jobs.csv", "a,0,3600", "a,0,3601")
	gangplan(t, exitUsage, words("sweep merge -f b68514a/study.yaml --out changed b68514a/shard0 b68514a/shard1")...)
}

func TestRunsOfRecentReleasesRepeat(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	for release, runs := range map[string][]string{
		release015:  {"mix/gang", "topology/gang-topology", "fields/gang", "what-if/gang", "steps/gang"},
		release016:  {"mix/gang", "three/gang-topology", "what-if/gang", "steps/gang", "slurm/slurm"},
		release017:  {"mix/gang", "three/gang-topology", "what-if/gang", "steps/gang", "slurm/slurm", "named-network/gang"},
		release018:  {"mix/gang", "three/gang-topology", "what-if/gang", "steps/gang", "slurm/slurm"},
		lastRelease: {"mix/gang", "three/gang-topology", "what-if/gang", "steps/gang", "slurm/slurm", "dated-quotas/backfill", "user-limits/backfill"},
	} {
		for _, run := range runs {
			stored := filepath.Join(release, "runs", run)
			repeated := filepath.Join(release, "repeated", run)
			gangplan(t, exitOK, "explain", stored, "--worst", "wait")
			gangplan(t, exitOK, "run", "-f", stored, "--steps=false", "--replays", "1", "--out", filepath.Dir(repeated))
			gangplan(t, exitOK, "diff", stored, repeated)
		}
	}
}

func TestAStoredDumpKeepsItsHistory(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	for _, release := range []string{release016, release017, release018, lastRelease} {
		for dump, stored := range map[string]string{"dumps/kubernetes": "runs/kubernetes/gang", "dumps/slurm": "runs/slurm/slurm"} {
			policy, again := filepath.Base(stored), t.TempDir()
			gangplan(t, exitOK, "run", filepath.Join(release, dump), "--policy", policy, "--steps=false", "--replays", "1", "--out", again)
			gangplan(t, exitOK, "diff", filepath.Join(release, stored), filepath.Join(again, policy))
		}
	}
}

func TestAStoredBaselineIsRefusedForOtherJobs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, release015)
	write(t, "inputs/cpus.csv", contentOf(t, "inputs/cpus.csv")+"extra,100,600,1,4\n")
	gangplan(t, exitFailed, "check", "corpus")
}

func TestAStoredBaselineJudgesAnEditOfItsScenario(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "25df48ca") // whose hash covers the corrections that changed the jobs of the log
	write(t, "corpus/classes.yaml", contentOf(t, "corpus/classes.yaml")+"packing: true\n")
	if report := either(t, "check", "corpus", "--by", "outcome"); strings.Contains(report, "nodes or jobs differ") {
		t.Errorf("the edit is not judged:\n%s", report)
	}
}

func TestStoredRunsRefuseANewOneForTheirVersion(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	expectCommand(t, "run -f 0ae297e0/runs/topology --policy volcano --out 0ae297e0/runs/topology", exitUsage, "another version of gangplan")
	gangplan(t, exitOK, words("run -f c667a772/runs/what-if --policy volcano --replays 1 --out c667a772/runs/what-if")...)
}

func TestAStoredPlanJoinsOnlyResultsOfItsLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inStoredFiles(t, "")
	for _, missing := range []string{"", "size-as-is"} {
		if missing != "" {
			if err := os.RemoveAll(filepath.Join("0ae297e0/plans/log", missing)); err != nil {
				t.Fatal(err)
			}
		}
		gangplan(t, exitOK, words("report 0ae297e0/plans/log 0ae297e0/plans/log/advice -o -")...)
		expectCommand(t, "report 0ae297e0/plans/log 25df48ca/plans/log -o -", exitUsage, "expected folders of one log")
	}
}
