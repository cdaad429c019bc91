package cli

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// inReleasedFiles makes a copy of testdata/compat the working directory, with the cluster that
// was imported in dump. It leaves out the many files of the later releases, which no earlier one needs.
func inReleasedFiles(t *testing.T) {
	t.Helper()
	if strconv.IntSize == 32 {
		t.Skip("32-bit builds read no Parquet")
	}
	dir := t.TempDir()
	for from, to := range map[string]string{"compat": dir, "cluster": dir + "/dump"} {
		if err := os.CopyFS(to, withoutFolders{os.DirFS("../../../testdata/" + from), []string{seventhRelease, eighthRelease, ninthRelease, tenthRelease, eleventhRelease, twelfthRelease, thirteenthRelease, release014}}); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(dir)
}

// withoutFolders hides some folders from the listings of a file system.
type withoutFolders struct {
	fs.FS
	names []string
}

func (w withoutFolders) ReadDir(path string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(w.FS, path)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return slices.Contains(w.names, e.Name()) }), err
}

// expectCommand runs a command line and checks its exit code and output.
func expectCommand(t *testing.T, line string, code int, text string) {
	t.Helper()
	var out strings.Builder
	got := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &out)
	if got != code || !strings.Contains(out.String(), text) {
		t.Errorf("gangplan %s: exit code %d, want %d and %q in\n%s", line, got, code, text, &out)
	}
}

func TestReleasedFilesAreRead(t *testing.T) {
	inReleasedFiles(t)
	expectCommand(t, "run -f scenario.yaml --out new", exitOK, "per-pod")
	expectCommand(t, "sweep -f study.yaml --out newsweep", exitOK, "2 cells")
	expectCommand(t, "diff runs/gang runs/per-pod", exitFailed, "in common")
	for line, text := range map[string]string{
		"diff runs/gang new/gang":                   "The runs are equal",
		"compare runs/gang new/gang":                "wait",
		"compare sweep newsweep":                    "wait",
		"compare sweep/timeout=1m sweep/timeout=5m": "wait",
		"sweep show sweep":                          "59m",
		"sweep show sweep --metric all -o wide":     "makespan_seconds",
		"sweep show sweep -o csv":                   ",3540,",
		"sweep show sweep -o json":                  `"wait.p95_seconds": 3540`,
		"sweep plan -f study.yaml":                  "2 cells",
		"check corpus":                              "passed",
		"run -f imported/scenario.yaml":             "imported",
		"cluster inspect imported/scenario.yaml":    "H100",
	} {
		expectCommand(t, line, exitOK, text)
	}
	for _, plot := range []string{
		"runs --kind ledger", "runs --kind ledger-time", "runs --kind utilisation",
		"runs --kind wait-cdf", "sweep --kind sweep-curve", "runs/per-pod new/gang --kind ledger",
	} {
		expectCommand(t, "plot "+plot+" --format svg -o -", exitOK, "</svg>")
	}
}

func TestReleasedFoldersAreRerun(t *testing.T) {
	inReleasedFiles(t)
	for _, step := range [][2]string{
		{"run -f scenario.yaml --out runs --seed 2", "per-pod"},
		{"plot runs --kind wait-cdf -o ledger.png", ""},
		{"plot runs --kind wait-cdf -o ledger.pdf", ""},
		{"sweep -f study.yaml --out sweep", "59m"},
		{"sweep -f study.yaml --out partial --shard 0/2", "1 run done"},
		{"sweep -f study.yaml --out partial --shard 1/2", "1 run done"},
		{"sweep merge -f study.yaml --out merged partial", "59m"},
		{"sweep merge -f study.yaml --out partial", "59m"},
		{"check corpus --update", "1 scenario"},
		{"check corpus", "passed"},
		{"cluster import dump --out imported", "wrote"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

func TestBaselineWithoutNewerMetricsPasses(t *testing.T) {
	inReleasedFiles(t)
	const path = "corpus/small.baseline.yaml"
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	text = regexp.MustCompile(`(?m)^    wait\..*\n`).ReplaceAll(text, nil)
	if err := os.WriteFile(path, text, 0o666); err != nil {
		t.Fatal(err)
	}
	expectCommand(t, "check corpus -o json", exitOK, `"verdict": "new"`)
}

// inSecondRelease is inReleasedFiles for the files that release b68514a wrote.
func inSecondRelease(t *testing.T) {
	t.Helper()
	inReleasedFiles(t)
	t.Chdir("b68514a")
}

func TestFilesOfTheSecondReleaseAreRead(t *testing.T) {
	inSecondRelease(t)
	for _, step := range [][2]string{
		{"run -f runs --out new", "native-gang"},
		{"diff runs/gang new/gang", "The runs are equal"},
		{"compare runs/gang new/gang", "wait"},
		{"explain runs/gang e", "running"},
		{"plot runs --kind wait-cdf --format svg -o -", "</svg>"},
		{"report runs/gang -o -", `id="timeline"`},
		{"report runs -o -", "simulates the scenario differently"}, // under yunikorn
		{"sweep show sweep", "volcano"},
		{"report sweep -o -", "</html>"},
		{"report size -o -", "wait"},
		{"run -f imported/dump/scenario.yaml", "gang"},
		{"run -f imported/kueue/scenario.yaml", "gang-topology"},
		{"run -f imported/slurm/scenario.yaml", "gang-topology"},
		{"run -f imported/volcano/scenario.yaml --policy volcano", "1,000 of 1,000"},
		{"run -f imported/yunikorn/scenario.yaml --policy yunikorn", "0 of 1"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
	// A gang of this corpus reaches YuniKorn's placeholder timeout, which was corrected.
	expectCommand(t, "check corpus", exitFailed, "✗ eight · yunikorn")
	expectCommand(t, "check corpus", exitFailed, "1 of 8 runs")
}

func TestFoldersOfTheSecondReleaseAreRerun(t *testing.T) {
	inSecondRelease(t)
	for _, step := range [][2]string{
		{"run -f scenario.yaml --out runs --seed 2", "native-gang"},
		{"sweep -f study.yaml --out sweep", "4 cells"},
		{"size -f scenario.yaml --policy gang --vary nodes=4..8 --target wait.p95_seconds<=5m --out size", "gang"},
		{"check corpus --update", "1 scenario"},
		{"cluster import dump --out imported/dump", "wrote"},
		{"cluster import ../dump --out imported/kueue", "wrote"},
		{"cluster import inputs/slurm --out imported/slurm", "wrote"},
		{"cluster import inputs/volcano --out imported/volcano", "wrote"},
		{"cluster import inputs/yunikorn --out imported/yunikorn", "wrote"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

// inThirdRelease is inReleasedFiles for the files that release 19b04c40 wrote.
func inThirdRelease(t *testing.T) {
	t.Helper()
	inReleasedFiles(t)
	t.Chdir("19b04c40")
}

func TestFilesOfTheThirdReleaseAreRead(t *testing.T) {
	inThirdRelease(t)
	for _, step := range [][2]string{
		{"run -f runs --out new", "slurm"},
		{"diff runs/gang new/gang", "The runs are equal"},
		{"diff runs/slurm new/slurm", "The runs are equal"},
		{"compare runs/gang new/gang", "wait"},
		{"explain runs/gang large", "lost because a node went down"},
		{"plot runs --kind ledger --format svg -o -", "</svg>"},
		{"report runs -o -", `id="timeline"`},
		{"report runs -o -", "replays"},
		{"sweep show sweep", "spares"},
		{"sweep merge -f study.yaml --out merged sweep", "spares"},
		{"report sweep -o -", "</html>"},
		{"report size -o -", "nodes = 7"},
		{"report advice/kueue -o -", "Let every queue borrow"},
		{"report advice/log -o -", "peaks of recorded use"},
		{"report advice/slurm -o -", "GrpTRES"},
		{"run -f started/scenario.yaml", "100 of 100"},
		{"run -f checked/log/scenario.yaml", "100 of 100"},
		{"size -f checked/slurm/scenario.yaml --vary cluster.nodes[0].gpus=8..9 --target wait.p90_seconds<=2h", "corrected"},
		{"run -f imported/kueue/scenario.yaml --trace jobs.csv --policy gang", "100 of 100"},
		{"run -f imported/slurm/scenario.yaml --policy slurm", "100 of 100"},
		{"run -f imported/anonymous/scenario.yaml --policy slurm", "100 of 100"},
		{"advise -f advice/kueue/scenario.yaml -o json", `"verdict": "change-nothing"`},
		{"advise -f advice/slurm/scenario.yaml --accept-load -o json", `"verdict": "change-nothing"`},
		{"run -f advice/log/scenario.yaml", "100 of 100"},
		{"run --trace fetched.csv --nodes 4x8", "5 of 5"},
		{"run --trace fetched.jsonl --nodes 4x8", "5 of 5"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

func TestFoldersOfTheThirdReleaseAreRerun(t *testing.T) {
	inThirdRelease(t)
	for _, step := range [][2]string{
		{"sweep -f study.yaml --out sweep", "2 cells"},
		{"run -f scenario.yaml --replays 5 --out runs --seed 2", "slurm"},
		{"size -f scenario.yaml --policy gang --vary nodes=3..8 --target wait.p95_seconds<=1h --out size", "the target is 7 nodes"},
		{"init --trace jobs.csv --nodes 3x8 --out started", "wrote"},
		{"backtest --trace jobs.csv --nodes 2x8 --out checked/log", "wrote"},
		{"advise -f checked/log/scenario.yaml --out advice/log", "wrote"},
		{"cluster import inputs/kueue --kueue 0.17 --out imported/kueue", "wrote"},
		{"advise -f imported/kueue/scenario.yaml --trace jobs.csv --policy gang --out advice/kueue", "borrow"},
		{"cluster import dump --out imported/slurm", "wrote"},
		{"cluster import dump --anonymize --out imported/anonymous", "wrote"},
		{"backtest -f imported/slurm/scenario.yaml --policy backfill --out checked/slurm", "wrote"},
		{"advise -f imported/slurm/scenario.yaml --forbid borrowing --accept-load --out advice/slurm -o json", `"verdict": "change-nothing"`},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

// inFourthRelease is inReleasedFiles for the files that release 9a0a89be wrote.
func inFourthRelease(t *testing.T) {
	t.Helper()
	inReleasedFiles(t)
	t.Chdir("9a0a89be")
}

// The release stored its warnings as sentences. They must not sink into the list of assumptions.
func TestPagesOfTheFourthReleaseKeepAnswersAndWarnings(t *testing.T) {
	inFourthRelease(t)
	const poorMatch, guessedQuotas, hiddenJobs = "poor match", "guessed", "PrivateData=jobs hides"
	assumptions := regexp.MustCompile(`<h2>Assumptions|<summary>Appendix`)
	for folder, phrases := range map[string][]string{
		"runs/poor":      {poorMatch, `id="timeline"`},
		"runs/hidden":    {hiddenJobs},
		"runs/speeds":    {"44.00 USD an hour", `id="timeline"`},
		"runs/rented":    {"31.16 USD an hour", `id="timeline"`},
		"sweep":          {"buy 1", "44.00 USD an hour"},
		"checked/good":   {"good match", "mostly chance"},
		"checked/poor":   {poorMatch, "2.09", guessedQuotas},
		"checked/hidden": {hiddenJobs},
		"advice/poor":    {"cannot judge", poorMatch, guessedQuotas},
		"advice/hidden":  {hiddenJobs},
		"size/poor":      {"19 nodes", poorMatch, guessedQuotas},
		"size/hidden":    {hiddenJobs},
		"size/offers":    {"1 node of a100, for 12 USD", "b200 costs more"},
		"size/rented":    {"31.16 USD an hour: own 2 nodes", "always in stock"},
		"plans/record":   {"allow borrowing", "good match", "28,800 USD", "from month 7"},
		"plans/dump":     {"cannot tell", "one user", hiddenJobs},
		"plans/offers":   {"buy 1 node of a100 for 8,640 USD", "no recorded waits"},
		"plans/rented":   {"own 2 nodes", "22,436 USD", "always in stock"},
	} {
		var page strings.Builder
		if code := execute(t.Context(), []string{"report", folder, "-o", "-"}, strings.NewReader(""), &page, &page); code != exitOK {
			t.Errorf("gangplan report %s: exit code %d\n%s", folder, code, &page)
			continue
		}
		answer := strings.ToLower(assumptions.Split(page.String(), 2)[0])
		for _, phrase := range phrases {
			if !strings.Contains(answer, strings.ToLower(phrase)) {
				t.Errorf("the page of %s lacks %q before its assumptions", folder, phrase)
			}
		}
	}
}

func TestFilesOfTheFourthReleaseAreRead(t *testing.T) {
	inFourthRelease(t)
	for _, step := range [][2]string{
		{"run -f runs/speeds --out new/speeds", "stated speeds"},
		{"diff runs/speeds/gang new/speeds/gang", "The runs are equal"},
		{"run -f runs/rented --out new/rented", "1,697"},
		{"diff runs/rented/gang new/rented/gang", "The runs are equal"},
		{"compare runs/rented/gang new/rented/gang", "wait"},
		{"sweep show sweep", "buy=1"},
		{"report plans/record/advice -o -", "borrow"},
		{"report plans/rented/size-as-is -o -", "own 2 nodes"},
		{"run -f plans/record/advice/scenario.yaml", "100 of 100"},
		{"run -f plans/dump/today/scenario.yaml", "100 of 100"},
		{"size -f plans/record/today/scenario.yaml --target p95<=30m", "corrected"},
		{"size -f plans/offers/today/scenario.yaml --target p95<=30m", "1 node of a100"},
		{"size -f plans/rented/today/scenario.yaml --target p95<=30m", "Own 2 nodes"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

func TestFoldersOfTheFourthReleaseAreRerun(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inFourthRelease(t)
	for _, step := range [][2]string{
		{"run -f rented.yaml --seed 2 --out runs/rented", "120 of 120"},
		{"sweep -f study.yaml --out sweep", "2 cells"},
		{"advise -f checked/poor/scenario.yaml --out advice/poor", "wrote"},
		{"backtest -f poor.yaml --out checked/poor", "wrote"},
		{"size -f offers.yaml --target p95<=30m --out size/offers", "1 node of a100"},
		{"plan -f checked/good/scenario.yaml --out plans/record", "Let the queues borrow"},
		{"plan ../19b04c40/dump --out plans/dump", "cannot tell"},
		{"plan -f offers.yaml --out plans/offers", "buy 1 node of a100"},
		{"plan -f rented.yaml --out plans/rented", "Own 2 nodes"},
	} {
		expectCommand(t, step[0], exitOK, step[1])
	}
}

func TestShardsOfAReleaseAreMerged(t *testing.T) {
	inReleasedFiles(t)
	expectCommand(t, "sweep merge -f study.yaml --out half shard0", exitUsage, "name all shards of one version")
	expectCommand(t, "sweep show shard0", exitUsage, "sweep merge")
	expectCommand(t, "sweep merge -f study.yaml --out shard0 shard1", exitOK, "59m")
	expectCommand(t, "sweep show shard0", exitOK, "ran these cells")
	expectCommand(t, "report shard0 -o -", exitOK, "</html>")

	t.Chdir("b68514a")
	expectCommand(t, "sweep merge -f study.yaml --out merged shard0 shard1", exitOK, "16m10s")
	expectCommand(t, "compare merged sweep", exitOK, "wait")
	replaceIn(t, "jobs.csv", "a,0,3600", "a,0,3601")
	expectCommand(t, "sweep merge -f study.yaml --out changed shard0 shard1", exitUsage, "another study")
}

// replaceIn replaces a text that a file must contain.
func replaceIn(t *testing.T, path, old, replacement string) {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(content), old) {
		t.Fatalf("%s lacks %q: %v", path, old, err)
	}
	write(t, path, strings.ReplaceAll(string(content), old, replacement))
}

// A correction changes what a replay gives. Another parameter in the manifest has that effect here.
func TestRunWhoseReplayDiffersIsStillReported(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inSecondRelease(t)
	replaceIn(t, "runs/gang/manifest.json", `"strategy": "queue"`, `"strategy": "StrictFIFO"`)
	for _, flags := range []string{"", " -f scenario.yaml"} {
		for _, text := range []string{"simulates the scenario differently", "28m50s", "</svg>"} {
			expectCommand(t, "report runs -o -"+flags, exitOK, text)
		}
	}
	expectCommand(t, "plot runs --kind ledger-time --format svg -o -", exitOK, "</svg>")
	expectCommand(t, "compare runs/gang runs/gang-topology", exitOK, "wait")
}
