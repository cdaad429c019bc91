package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
)

func (p *Setup) at(axis int) int { return p.Cells[0].At[axis] }

// A pointGrid has some cells of a sweep before they are judged. A point is the setup of those that differ only in their seed.
type pointGrid struct {
	*Sweep
	points  []*Setup
	varying []int // the axes with several values among the points, except the seed
	inert   []int // of these, the settings on which no run depends

	listed *Review // of all policies; nil unless the grid is ofAdvisedPolicy
}

func (s *Sweep) newPointGrid(cells []*Cell) *pointGrid {
	g := &pointGrid{Sweep: s}
	for a := range s.Axes {
		varies := slices.ContainsFunc(cells, func(c *Cell) bool { return c.At[a] != cells[0].At[a] })
		if varies && !s.Axes[a].Sets(SeedPath) {
			g.varying = append(g.varying, a)
		}
	}
	for _, row := range RowsOf(cells, s.seedAxis()) {
		p := &Setup{Candidate: ranking.Candidate{Runs: lists.Map(row, s.runOf)}, Cells: row}
		p.Name = cmp.Or(WrittenName(s.Axes, row[0].Values, g.varying), row[0].Policy)
		p.Setting = WrittenName(s.Axes, row[0].Values, g.except(g.policyAxis()))
		g.points = append(g.points, p)
	}
	g.findOrigins()
	g.inert = g.inertAxes()
	return g
}

// Run returns the cell's summary, without the metrics of its groups that no ranking reads. It shares
// the cell's metrics, which differ from the stored ones only in idle GPU-hours after the run's end.
// An index can be shown without its cells, and then the run has only what the index holds.
func (c *Cell) Run() *metrics.Run {
	if c.outline == nil {
		c.outline = &metrics.Run{Policy: c.Policy, Seed: c.Seed, Digest: c.Digest, EndSeconds: c.EndSeconds}
		stored, err := rundir.Open(c.Dir)
		c.lacksSummary = err != nil
		if err == nil {
			c.KeepRun(stored.Summary.Run)
		}
	}
	run := *c.outline
	run.Metrics = c.Metrics
	return &run
}

// KeepRun stores the summary that Run returns, without the parts that are too large to keep for every cell of a sweep.
func (c *Cell) KeepRun(run metrics.Run) {
	run.Metrics = nil
	run.Means = nil
	ranking.TrimGroups(&run)
	c.outline = &run
}

// WrittenName gives a cell's values on some of the axes, as in "gang", "hosts=2" or "gang/hosts=2/load=1". It has no commas,
// because sentences list such names.
func WrittenName(axes []Axis, values []string, some []int) string {
	var parts []string
	for _, a := range some {
		if axes[a].Sets(PolicyPath) {
			parts = slices.Insert(parts, 0, values[a])
		} else {
			parts = append(parts, axes[a].Name+"="+values[a])
		}
	}
	return strings.Join(parts, "/")
}

// policyAxis returns the axis of the policies if it varies, or -1.
func (g *pointGrid) policyAxis() int {
	for _, a := range g.varying {
		if g.Axes[a].Sets(PolicyPath) {
			return a
		}
	}
	return -1
}

// except returns the varying axes without one.
func (g *pointGrid) except(axis int) []int {
	return slices.DeleteFunc(slices.Clone(g.varying), func(a int) bool { return a == axis })
}

// along groups the points that differ only on one axis.
func (g *pointGrid) along(axis int) (lines [][]*Setup) {
	others := g.except(axis)
	return lists.GroupBy(g.points, func(p *Setup) string { return fmt.Sprint(lists.Map(others, p.at)) })
}

// byJobs groups the points that got the same jobs. Only those can be compared.
func (g *pointGrid) byJobs() (groups [][]*Setup) {
	points := slices.Concat(g.along(g.policyAxis())...)
	for _, positions := range ranking.ByJobs(candidates(points)) {
		groups = append(groups, lists.Map(positions, func(i int) *Setup { return points[i] }))
	}
	return groups
}

// findOrigins gives each point the origin that compare and report find for its first cell.
func (g *pointGrid) findOrigins() {
	mayChangeJobs := func(path string) bool {
		return ranking.ChangesLoad(path) || ranking.HoldsLoad(path) || strings.HasPrefix(path, "workload")
	}
	jobsVary := slices.ContainsFunc(g.varying, func(a int) bool { return slices.ContainsFunc(g.Axes[a].Paths, mayChangeJobs) })
	for setting, policies := range g.along(g.policyAxis()) {
		for _, p := range policies {
			dir := p.Cells[0].Dir
			m, err := rundir.ReadManifest(dir)
			switch {
			case err != nil: // an index can be shown without its cells
				p.Origin = ranking.Origin{Scenario: strconv.Itoa(setting), Load: g.labelledLoad(p)}
			case jobsVary:
				p.Origin = study.OriginOf(&rundir.Run{Dir: dir, Manifest: *m})
			default:
				p.Origin = study.OriginInManifest(m)
			}
		}
	}
}

// labelledLoad takes the labels of a point for the values of their fields, so each named value is another load.
func (g *pointGrid) labelledLoad(p *Setup) ranking.Load {
	load := ranking.Load{}
	for _, a := range g.varying {
		for _, path := range g.Axes[a].Paths {
			load.Set(path, p.Cells[0].Values[a])
		}
	}
	return load
}

func candidates(points []*Setup) []ranking.Candidate {
	return lists.Map(points, func(p *Setup) ranking.Candidate { return p.Candidate })
}

func (p *Setup) gpus() int {
	gpus, _ := p.Cells[0].Metrics.Get("gpus.capacity")
	return int(math.Round(gpus))
}
