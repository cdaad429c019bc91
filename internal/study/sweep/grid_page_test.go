package sweep

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

type studyAxis struct {
	name   string
	values []string
}

// drawnJobs returns a list of gangs that keeps two nodes busy.
func drawnJobs(random *rand.Rand) string {
	var jobs []string
	for i := range 16 {
		jobs = append(jobs, fmt.Sprintf("{id: j%d, submit: %dm, duration: %dm, pods: %d, gpusPerPod: 4}", i, 40*i, 20+random.IntN(120), 1+random.IntN(4)))
	}
	return "[" + strings.Join(jobs, ", ") + "]"
}

// sweepOfJobs simulates some jobs on two nodes. target may be "".
func sweepOfJobs(t *testing.T, jobs string, axes []studyAxis, target string) *Sweep {
	t.Helper()
	matrix := lists.Map(axes, func(a studyAxis) string { return a.name + ": [" + strings.Join(a.values, ", ") + "]" })
	return sweepForTargets(t, fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, keep: summary, matrix: {%s},
  scenario: {cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang], prices: {gpuHour: {default: 2}}, workload: {jobs: %s}}}`,
		strings.Join(matrix, ", "), jobs), strings.Fields(target))
}

func TestDrawnSweepsNameTheSameCellsInAnyOrderAndHaveEqualFiguresInEveryFormat(t *testing.T) {
	sizes := studyAxis{"nodes", []string{"2", "3", "4"}}
	others := []studyAxis{
		{"policy", []string{"gang", "per-pod"}}, {"scale.demand", []string{"1", "1.5"}},
		{"timing.start.median", []string{"0s", "10m"}}, {"ties", []string{"first", "random"}},
	}
	draws := uint64(12)
	if testing.Short() {
		draws = 3
	}
	for seed := range draws {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			jobs := drawnJobs(random)
			axes := append(shuffled(random, others)[:1+seed%3], sizes)
			target := ""
			if seed%2 == 0 {
				target = fmt.Sprintf("p95<=%dm", 15+random.IntN(60))
			}

			var named [][]string
			for range 2 {
				drawn := lists.Map(shuffled(random, axes), func(a studyAxis) studyAxis { return studyAxis{a.name, shuffled(random, a.values)} })
				s := sweepOfJobs(t, jobs, drawn, target)
				r := s.Review(s.AllCells())
				page := r.PageGrid(nil)
				named = append(named, namedCells(r))

				checkBriefAgainstPage(t, r, page)
				checkCSVAgainstPage(t, s, page)
				if target != "" {
					checkTargetAgainstCells(t, r)
					checkTargetAgainstPage(t, r, page)
				}
			}
			if diff := cmp.Diff(named[0], named[1]); diff != "" {
				t.Errorf("another order names other cells:\n%s", diff)
			}
		})
	}
}

// checkBriefAgainstPage finds each cell of the brief's grid by its labels.
func checkBriefAgainstPage(t *testing.T, r *Review, page *PageGrid) {
	t.Helper()
	onPage := map[string]answer.GridCell{}
	for i, c := range page.Cells {
		labels := map[string]string{}
		for a, axis := range page.Axes {
			labels[axis.Title] = axis.Labels[c.At[a]]
		}
		onPage[fmt.Sprint(labels)] = answer.GridCell{Text: page.Figures[0].Texts[i], IsToday: c.IsToday, Marks: c.Marks}
	}

	grid, inBrief := briefing{r}.gridOfBrief(), map[string]answer.GridCell{}
	for _, row := range grid.Rows {
		for column, cell := range row.Cells {
			labels := map[string]string{grid.ColumnAxis: grid.Columns[column]}
			for a, title := range grid.RowAxes {
				labels[title] = row.Labels[a]
			}
			inBrief[fmt.Sprint(labels)] = cell
		}
	}
	if diff := cmp.Diff(inBrief, onPage); diff != "" {
		t.Errorf("the page differs from the brief:\n%s", diff)
	}
}

// checkCSVAgainstPage finds the rows of each cell by the folders that its commands name.
func checkCSVAgainstPage(t *testing.T, s *Sweep, page *PageGrid) {
	t.Helper()
	var written bytes.Buffer
	if err := s.write(&written, "csv"); err != nil {
		t.Fatal(err)
	}
	rows, err := csv.NewReader(&written).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	column, delays := slices.Index(rows[0], "mean_work_delay_seconds"), figureNamed(page, WorkDelay.Heading)
	for i, c := range page.Cells {
		var seconds []float64
		for _, id := range c.IDs {
			row := lists.Find(rows, func(row *[]string) bool { return slices.Contains(*row, id) })
			ofSeed, err := strconv.ParseFloat((*row)[column], 64)
			if err != nil {
				t.Fatal(err)
			}
			seconds = append(seconds, ofSeed)
		}
		if want := WorkDelay.Format(stats.Mean(seconds)); delays.Texts[i] != want {
			t.Errorf("%s has a work delay of %s on the page, and %s in the CSV", c.Name, delays.Texts[i], want)
		}
	}
}

// checkTargetAgainstPage requires that a cell shows a figure within the target if, and only if, the verdicts take it to meet that.
func checkTargetAgainstPage(t *testing.T, r *Review, page *PageGrid) {
	t.Helper()
	for i, s := range r.Setups {
		if seemsToMeet := page.Figures[0].Values[i] <= r.targets[0].Value; seemsToMeet != s.meetsTargets() {
			t.Errorf("%s reads %s, but whether it meets the target is %v", s.Name, page.Figures[0].Texts[i], s.meetsTargets())
		}
	}
}

func figureNamed(page *PageGrid, name string) *PageFigure {
	return lists.Find(page.Figures, func(f *PageFigure) bool { return f.Name == name })
}

func TestAPageHasEverySeedOfACellAndOnlyFiguresThatDiffer(t *testing.T) {
	axes := []studyAxis{
		{"policy", []string{"gang", "per-pod"}}, {"timing.start.median", []string{"5m", "10m"}},
		{"timing.start.p99", []string{"1h"}}, {"seed", []string{"1", "2", "3"}},
	}
	s := sweepOfJobs(t, drawnJobs(rand.New(rand.NewPCG(1, 0))), axes, "")
	further := lists.Map([]string{metrics.WorkDelay, "makespan_seconds"}, func(name string) *metrics.Metric {
		metric, _ := metrics.Lookup(name)
		return metric
	})
	page := s.Review(s.AllCells()).PageGrid(further)

	checkCSVAgainstPage(t, s, page)
	if got := lists.Map(page.Cells, func(c PageCell) int { return len(c.IDs) }); !slices.Equal(got, []int{3, 3, 3, 3}) {
		t.Errorf("the cells have %v folders, want one for each seed", got)
	}
	if !slices.ContainsFunc(figureNamed(page, WorkDelay.Heading).Ranges, func(span string) bool { return span != "" }) {
		t.Error("no cell has the range of its seeds")
	}
	if cost := figureNamed(page, monthlyCost.Heading); cost != nil {
		t.Errorf("cost = %+v, want none, since it is equal in all cells", cost)
	}
	if figureNamed(page, "makespan_seconds") == nil || figureNamed(page, metrics.WorkDelay) != nil {
		t.Error("the further figures must be those that the brief lacks")
	}
}

func TestOnlyTheCaveatsOfACellItselfAreOnThePage(t *testing.T) {
	axes := []studyAxis{{"policy", []string{"gang", "per-pod"}}, {"nodes", []string{"1", "2"}}}
	s := sweepOfJobs(t, "[{id: small, duration: 1h, gpus: 1}, {id: wide, submit: 2h, duration: 1h, pods: 2, gpusPerPod: 8}]", axes, "")
	r := s.Review(s.AllCells())

	for i, c := range r.PageGrid(nil).Cells {
		if isTooSmall := r.Setups[i].gpus() < 16; isTooSmall != (c.Caveats != nil) {
			t.Errorf("%s has the caveats %q", c.Name, c.Caveats)
		}
	}
}

func TestEveryRowOfTheStepsHasACommand(t *testing.T) {
	s := storedSweep(t, spreadPods, "nodes=2,3")
	page := s.Review(s.AllCells()).PageGrid(nil)

	var ids []string
	for _, c := range page.Cells {
		if len(c.IDs) != 1 {
			t.Errorf("%s has the folders %q, want one", c.Name, c.IDs)
		}
		if slices.Equal(c.Flags, []string{"--steps=false"}) {
			ids = append(ids, c.IDs...)
		}
	}
	want := lists.Map(s.Cells, func(c Cell) string { return c.ID })
	if !slices.Equal(slices.Sorted(slices.Values(ids)), slices.Sorted(slices.Values(want))) || len(page.Cells) <= len(want) {
		t.Errorf("%d setups repeat the folders %q as they are, want each of %q once, and further steps", len(page.Cells), ids, want)
	}
}
