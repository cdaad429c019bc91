package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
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

// panelsOf returns those of all pages that plot would write for some cells.
func panelsOf(t *testing.T, kind, folder string, where ...string) (panels []figure.Panel) {
	t.Helper()
	found, err := plots.Find(kind)
	if err != nil {
		t.Fatal(err)
	}
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(io.Discard)

	pages, err := (&plotFlags{options: plots.Options{Where: where}}).draw(cmd, found, []string{folder})
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range pages {
		panels = append(panels, page.Panels...)
	}
	return panels
}

func demandsIn(panels []figure.Panel) (stacks []*figure.Stack) {
	for _, p := range panels {
		if p.Stack != nil {
			stacks = append(stacks, p.Stack)
		}
	}
	return stacks
}

// teamWaitsIn returns the bars of the first panel of times that has the teams' names, or follows the one with them.
func teamWaitsIn(panels []figure.Panel) [][]float64 {
	at := slices.IndexFunc(panels, func(p figure.Panel) bool { return p.Bars != nil && strings.HasPrefix(p.Bars.Categories[0]+" ", "a ") })
	if at < 0 {
		return nil
	}
	if panels[at].X.Scale != figure.Seconds {
		at++
	}
	return lists.Map(panels[at].Bars.Layers, func(l figure.Layer) []float64 { return l.Values })
}

func TestTheTeamsAndTheDemandAreThoseOfTodayAndOfTheHeadline(t *testing.T) {
	const quotas = "--nodes 4x8 --quotas a=8,b=24 --policy kueue "
	t.Chdir(t.TempDir())
	writeBusyTeam(t)

	for name, c := range map[string]struct {
		flags string
		cells []string // today's first
	}{
		"choice": {quotas + "--vary borrowing=off,on --vary demand=1,2 --vary nodes=4,5",
			[]string{"borrowing=off demand=1 nodes=4", "borrowing=on demand=1 nodes=4"}},
		"what-if": {quotas + "--vary demand=1,1.5,2", []string{"demand=1", "demand=2"}},
		"size":    {"--nodes 2x8 --quotas none --policy kueue --vary nodes=2,3,5,6 --target p95<=10m", []string{"nodes=2", "nodes=5"}},
		"kept":    {"--nodes 3x8 --quotas none --policy kueue --vary nodes=3,4,5 --target p95<=12h", []string{"nodes=3"}},
	} {
		gangplan(t, exitOK, words("sweep log.csv --replays 1 --steps=false --plots=false --out "+name+" "+c.flags)...)

		var demands []*figure.Stack
		var waits [][]float64
		for _, cell := range c.cells {
			demands = append(demands, demandsIn(panelsOf(t, "demand", name, strings.Fields(cell)...))...)
			waits = append(waits, teamWaitsIn(panelsOf(t, "tenants", name, strings.Fields(cell)...))...)
		}

		deck := panelsOf(t, plots.ReviewKind, name)
		if got := demandsIn(deck); !reflect.DeepEqual(got, demands) {
			t.Errorf("%s: the %d panels of the demand are not those of %q", name, len(got), c.cells)
		}
		if got := teamWaitsIn(deck); len(got) != len(c.cells) || !reflect.DeepEqual(got, waits) {
			t.Errorf("%s: the teams wait %v, want %v as in %q", name, got, waits, c.cells)
		}
	}
}

func TestTheDemandOfTheRecommendedChangesStandsBesideTodays(t *testing.T) {
	const site = " docs/guides/month.csv --nodes 3x4x8 --quotas llm=48,vision=32,speech=16 --policy kueue --replays 1 -o brief --out "
	if testing.Short() {
		t.Skip("makes two searches for changes")
	}
	t.Chdir(scratchCheckout(t))

	for folder, command := range map[string]string{"steps": "run", "sizes": "sweep --vary nodes=12,14 --target p95<=6h --plots=false"} {
		gangplan(t, exitOK, words(command+site+folder)...)
		waiting := lists.Map(demandsIn(panelsOf(t, plots.ReviewKind, folder)), func(s *figure.Stack) float64 {
			return lists.Sum(s.Layers[len(s.Layers)-1].Values) / float64(len(s.Edges)-1)
		})
		if len(waiting) != 2 || waiting[1] > waiting[0]/2 {
			t.Errorf("%s: jobs wait for %v GPUs, want today's and then far fewer", folder, waiting)
		}
	}
}

func TestTheDeckOfARunHasTheReplaysOfItsBrief(t *testing.T) {
	const command = "run log.csv --nodes 2x8 --policy kueue --set demand=1.5 "
	t.Chdir(t.TempDir())
	writeBusyTeam(t)
	table := func(folder string) *figure.Table {
		pages, err := pagesOf(t, plots.ReviewKind, folder)
		if err != nil {
			t.Fatal(err)
		}
		return pages[slices.IndexFunc(pages, func(c *figure.Chart) bool { return c.Table != nil })].Table
	}

	gangplan(t, exitOK, words(command+"-o json --replays 5 --out stated")...)
	gangplan(t, exitOK, words(command+"-o brief --out implied")...)
	if got, want := table("implied"), table("stated"); !reflect.DeepEqual(got, want) {
		t.Errorf("last page = %v, want %v", got, want)
	}

	gangplan(t, exitOK, words(command+"--replays 1 --out implied")...)
	if _, err := os.Stat("implied/gang/brief.json"); err == nil || reflect.DeepEqual(table("implied"), table("stated")) {
		t.Error("the replays of an earlier brief outlast their run")
	}

	write(t, "implied/gang/brief.json", "my notes")
	gangplan(t, exitOK, words(command+"-o brief --out implied")...)
	if textOf(t, "implied/gang/brief.json") != "my notes" || table("implied") == nil {
		t.Error("a file of the user is replaced, or keeps the deck from being drawn")
	}
}

func TestTheDeckOfADumpHasTheAnswerOfItsBriefAndCitesOnlyDrawnRows(t *testing.T) {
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
	first := pages[0]
	if !strings.Contains(brief, "> "+first.Title) {
		t.Errorf("title = %q, want the headline of\n%s", first.Title, brief)
	}
	if rows := first.Panels[0].Bars.Categories; len(rows) != 2 || strings.Contains(first.Caption, "could move to") {
		t.Errorf("rows = %q and caption = %q, want two of Slurm, and no other scheduler cited", rows, first.Caption)
	}
}

func TestAPlotWarnsOfLettersThatItCannotShow(t *testing.T) {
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
	site := writeQueuedDays(t)
	gangplan(t, exitOK, words("plan "+strings.Replace(site, "--replays 1", "", 1)+"--set demand=1.5 --target p95<=1h --out plan")...)
	for folder, axis := range map[string]string{"failures": "mtbf=none,20d", "cap": "maxTime=none,90d", "same": "maxTime=none,90d"} {
		gangplan(t, exitOK, words("sweep "+site+"--plots=false --vary "+axis+" --out "+folder)...)
	}
	deck := func(folders ...string) (pages []*figure.Chart, slides int) {
		pages, err := pagesOf(t, plots.ReviewKind, folders...)
		if err != nil {
			t.Fatal(err)
		}
		return pages, len(lists.Filter(pages, func(c *figure.Chart) bool { return c.Table == nil }))
	}

	pages, slides := deck("plan", "failures", "plan/")
	labels := lists.Distinct(lists.Map(pages[0].Table.Notes, func(n figure.Note) string { return n.Label }))
	if !slices.Equal(labels, []string{"plan", "", "failures"}) || len(pages) != slides+2 {
		t.Errorf("%d pages with %d slides begin with %q, want the decisions, the slides and one page of caveats", len(pages), slides, labels)
	}
	_, ofPlan := deck("plan")
	_, ofSweep := deck("failures")
	if slides != ofPlan+ofSweep {
		t.Errorf("%d slides, want the %d of the plan and the %d of the sweep", slides, ofPlan, ofSweep)
	}
	texts := lists.Map(pages[len(pages)-1].Table.Notes, func(n figure.Note) string { return n.Text })
	if len(lists.Distinct(texts)) != len(texts) {
		t.Errorf("the last page repeats itself: %q", texts)
	}

	_, alone := deck("cap")
	if _, twice := deck("cap", "same"); twice >= 2*alone {
		t.Errorf("two equal sweeps have %d slides, and one has %d", twice, alone)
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
	expectCommand(t, "run -f sizes/cells/"+s.Cells[0].ID+" --changes packign", exitUsage, "packing")
}
