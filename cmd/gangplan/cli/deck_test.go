package cli

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// writeBusyTeam writes a log in which team a submits four jobs of a node each day, and team b one.
func writeBusyTeam(t *testing.T) {
	log := "id,submit_seconds,duration_seconds,gpus,tenant\n"
	for i := range 50 {
		log += fmt.Sprintf("j%d,%d,%d,8,%c\n", i, i/5*86400+i%5*60, 7200+i%7*300, "aaaab"[i%5])
	}
	write(t, "log.csv", log)
}

func TestTheDemandOfTheRecommendedChangesStandsBesideTodays(t *testing.T) {
	const site = " docs/guides/month.csv --nodes 3x4x8 --quotas llm=48,vision=32,speech=16 --policy kueue --replays 1 -o brief --out "
	if testing.Short() {
		t.Skip("makes two searches for changes")
	}
	t.Chdir(scratchCheckout(t))

	changed := map[string]string{"steps": "borrowing", "sizes": "recommended"}
	for folder, command := range map[string]string{"steps": "run", "sizes": "sweep --vary nodes=12,14 --target p95<=6h --plots=false"} {
		gangplan(t, exitOK, words(command+site+folder)...)
		_, chart, _ := strings.Cut(reportedPage(t, folder), "<title>Demand against capacity</title>")
		chart, _, _ = strings.Cut(chart, "</svg>")
		if !strings.Contains(chart, "today") || !strings.Contains(chart, changed[folder]) {
			t.Errorf("%s: the page's demand lacks today's or the recommended changes", folder)
		}
	}
}

func TestTheDeckOfARunHasTheReplaysOfItsBrief(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const command = "run log.csv --nodes 2x8 --policy kueue --set demand=1.5 "
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	captions := func(folder string) []string { // they count the replays
		pages, err := pagesOf(t, plots.ReviewKind, folder)
		if err != nil {
			t.Fatal(err)
		}
		return lists.Map(pages, func(page *figure.Chart) string { return page.Caption })
	}

	gangplan(t, exitOK, words(command+"-o json --replays 5 --out stated")...)
	gangplan(t, exitOK, words(command+"-o brief --out implied")...)
	if got, want := captions("implied"), captions("stated"); !reflect.DeepEqual(got, want) {
		t.Errorf("captions = %q, want %q", got, want)
	}

	gangplan(t, exitOK, words(command+"--replays 1 --out implied")...)
	if _, err := os.Stat("implied/gang/brief.json"); err == nil || reflect.DeepEqual(captions("implied"), captions("stated")) {
		t.Error("the replays of an earlier brief outlast their run")
	}

	write(t, "implied/gang/brief.json", "my notes")
	gangplan(t, exitOK, words(command+"-o brief --out implied")...)
	if textOf(t, "implied/gang/brief.json") != "my notes" || captions("implied") == nil {
		t.Error("a file of the user is replaced, or keeps the deck from being drawn")
	}
}

func TestTheDeckOfADumpHasTheAnswerOfItsBriefAndCitesOnlyDrawnRows(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dump, err := filepath.Abs("../../../internal/importer/slurm/testdata/24.11/campus")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	brief, _ := gangplan(t, exitOK, "run", dump, "-o", "brief", "--out", "runs")

	pages, err := pagesOf(t, plots.ReviewKind, "runs")
	if err != nil {
		t.Fatal(err)
	}
	chart := pages[1]
	if headline := headlineOfPage(reportedPage(t, "runs")); !strings.Contains(brief, "> "+answer.SentencesOf(headline)[0]) {
		t.Errorf("headline = %q, want the headline of\n%s", headline, brief)
	}
	if rows := chart.Panels[0].Bars.Categories; len(rows) != 2 || strings.Contains(chart.Caption, "could move to") {
		t.Errorf("rows = %q and caption = %q, want two of Slurm, and no other scheduler cited", rows, chart.Caption)
	}
}

func TestAPlotWarnsOfLettersThatItCannotShow(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	gangplan(t, exitOK, words("run log.csv --nodes 2x8 --policy kueue -o json --out runs")...)

	for flags, want := range map[string]bool{"--title 语音 -o a.pdf": true, "--title 语音 -o a.svg": false, "-o b.pdf": false} {
		if _, stderr := gangplan(t, exitOK, words("plot runs "+flags)...); strings.Contains(stderr, "语") != want {
			t.Errorf("plot %s: stderr = %q, want a warning: %t", flags, stderr, want)
		}
	}
}

func TestSeveralFoldersOfOneLogMakeOneDeck(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := writeQueuedDays(t)
	gangplan(t, exitOK, words("plan "+strings.Replace(site, "--replays 1", "", 1)+"--set demand=1.5 --target p95<=1h --out plan")...)
	for folder, axis := range map[string]string{"failures": "mtbf=none,20d", "cap": "maxTime=none,90d", "same": "maxTime=none,90d"} {
		gangplan(t, exitOK, words("sweep "+site+"--plots=false --vary "+axis+" --out "+folder)...)
	}
	titles := func(folders ...string) (own, further []string) {
		for _, s := range slidesOf(t, folders...) {
			if s.Kind == deck.FurtherSlide {
				further = append(further, s.Title)
			} else {
				own = append(own, s.Title)
			}
		}
		return own, further
	}

	own, further := titles("failures", "plan", "plan/")
	if ofPlan, _ := titles("plan"); !slices.Equal(own, ofPlan) || len(further) != 1 {
		t.Errorf("the deck has %q and %q, want the plan's slides and the sweep's chart", own, further)
	}
	if _, repeated := titles("cap", "same"); repeated != nil {
		t.Errorf("an equal sweep adds the slides %q", repeated)
	}

	first, _ := gangplan(t, exitOK, words("report plan failures cap -o -")...)
	if again, _ := gangplan(t, exitOK, words("report plan failures cap -o -")...); again != first {
		t.Error("equal results give other bytes")
	}

	writeBusyTeam(t)
	gangplan(t, exitOK, words("run "+site+"--steps=false --out other")...)
	expectCommand(t, "report plan other -o -", exitUsage, "other has the log log.csv with 50 jobs")
}

func TestTheChangesOfASweepRepeatItsRecommendedCell(t *testing.T) {
	if testing.Short() {
		t.Skip("makes a search for changes")
	}
	line := "sweep " + inFolderWithSample(t) + " --policy kueue --replays 2 --vary nodes=12,14 --target p95<=6h --plots=false --out sizes"
	s := answerOf[sweep.Sweep](t, line)
	changes := strings.Join(s.Recommendation.Changes, ",")

	for i, cell := range s.Cells {
		got := answerOf[struct{ Runs []metrics.Run }](t, "run -f sizes/cells/"+cell.ID+" --steps=false --changes "+changes).Runs[0]
		if want := s.RecommendedRuns[i].Runs[0]; got.Digest != want.Digest || got.Digest == cell.Digest {
			t.Errorf("%v after %s has the digest %s, want %s", cell.Values, changes, got.Digest, want.Digest)
		}
	}
	larger := answerOf[answered](t, "run -f sizes/cells/"+s.Cells[1].ID+" --steps=false --changes "+changes).Answer
	if slices.ContainsFunc(larger.Rows, func(row answer.Row) bool { return strings.Contains(row.Name, answer.BaseLabel(false)) }) {
		t.Errorf("rows = %+v, of which one calls a larger cluster today's", larger.Rows)
	}
	expectCommand(t, "run -f sizes/cells/"+s.Cells[0].ID+" --changes packign", exitUsage, "packing")
}

func TestAResultStoresTheLookBackOfTraceInspect(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const site = "log.csv --nodes 4x8 --quotas a=8,b=24 --price 2 "
	t.Chdir(t.TempDir())
	write(t, "log.csv", `queue,gpus,submit,start,end
a,8,2026-01-25 00:00:00,2026-01-26 00:00:00,2026-02-03 00:00:00
b,16,2026-01-28 00:00:00,2026-01-28 00:00:00,2026-01-29 00:00:00
a,8,2026-02-02 00:00:00,2026-02-03 00:00:00,2026-02-04 00:00:00
`)
	want := answerOf[struct {
		Rows []lookback.Row `json:"look_back"`
	}](t, "trace inspect "+site+"--by month").Rows
	if len(want) != 6 || want[0].GPUHours != 8*6*24 {
		t.Fatalf("look back = %+v, want two teams and the unused rest in two months", want)
	}

	for command, path := range map[string]string{
		"run --set demand=2":                   "gang/summary.json",
		"sweep --vary nodes=4,5 --plots=false": "sweep.json",
		"plan":                                 "plan.json",
	} {
		folder := t.TempDir()
		either(t, words(command+" "+site+"--policy kueue --out "+folder)...)
		var stored struct {
			LookBack lookback.Stored `json:"look_back"`
		}
		if err := json.Unmarshal([]byte(contentOf(t, filepath.Join(folder, path))), &stored); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(stored.LookBack.Months, want) {
			t.Errorf("%s stores %+v, want %+v", command, stored.LookBack.Months, want)
		}
	}
	expectCommand(t, "trace inspect log.csv -o csv", exitUsage, "--by month")
	expectCommand(t, "trace inspect log.csv --by year", exitUsage, "month, week")
}

// The look back should take at most one and a half times as long as the summary.
func BenchmarkLookBack(b *testing.B) {
	var log strings.Builder
	log.WriteString("queue,gpus,submit_seconds,recorded_wait_seconds,duration_seconds\n")
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 1_000_000 {
		fmt.Fprintf(&log, "team%d,%d,%d,%d,%d\n", r.IntN(30), 1<<r.IntN(5), 30*i, r.IntN(7200), 1+r.IntN(86400))
	}
	path := filepath.Join(b.TempDir(), "jobs.csv")
	if err := os.WriteFile(path, []byte(log.String()), 0o600); err != nil {
		b.Fatal(err)
	}

	for name, flags := range map[string][]string{"summary": nil, "months": {"--by", "month"}} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				mustExecute(b, append([]string{"trace", "inspect", path}, flags...))
			}
		})
	}
}
