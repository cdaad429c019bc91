package advise

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// replays is the number of replays that confirm a change.
const replays = 5

// A split cuts the measured period of a workload in two. Times are in ns. The first part is submitted
// before cut, and the held-out part from then on.
type split struct {
	from, cut, to  int64
	first, heldOut int // jobs
}

// splitOf returns false if the workload is too short to be cut, or is one batch.
func splitOf(c *sim.Config) (split, bool) {
	jobs := scenario.MeasuredJobs(c)
	p := demand.Cut(jobs, demand.JobsPerPart)
	work := demand.WorkOf(slices.Values(jobs), demand.Arrivals{First: p.From, Last: p.To}, 0)
	if min(p.First, p.HeldOut) < demand.JobsPerPart || p.Cut == p.To || work.IsBatch() {
		return split{first: len(jobs)}, false
	}
	return split{from: p.From, cut: p.Cut, to: p.To, first: p.First, heldOut: p.HeldOut}, true
}

// A part makes the scenario that one stage of the search runs.
type part func(s *scenario.Scenario) *scenario.Scenario

// whole is the part of a workload that cannot be cut.
func whole(s *scenario.Scenario) *scenario.Scenario {
	own := *s
	own.Replays = 1
	return &own
}

// wholeReplayed is the whole workload, with the replays of a confirmation or as many as its comparison has needed.
func (a *Answer) wholeReplayed(s *scenario.Scenario) *scenario.Scenario {
	own := *s
	own.Replays = max(replays, a.neededReplays)
	return &own
}

// firstPart leaves out the held-out jobs, so that they cannot affect the choice.
func (p split) firstPart(s *scenario.Scenario) *scenario.Scenario {
	own, c := whole(s), *s.Config
	n := sort.Search(c.NumJobs(), func(j int) bool { return c.Job(j).Submit >= p.cut })
	c.Source = firstJobs{c.Source, s.Config, n}
	c.Actions = slices.DeleteFunc(slices.Clone(c.Actions), func(a sim.Action) bool { return int(a.Job) >= n })
	c.Window = sim.Window{Kind: sim.WindowFixed, From: p.from, To: p.cut}
	own.Config = &c
	return own
}

// heldOutPart runs all jobs, so that the held-out ones meet the backlog that they really met.
func (p split) heldOutPart(s *scenario.Scenario) *scenario.Scenario {
	own, c := *s, *s.Config
	c.Window = sim.Window{Kind: sim.WindowFixed, From: p.cut, To: p.to}
	own.Config, own.Replays = &c, replays
	return &own
}

// firstJobs is a sim.JobSource with the first n jobs of another.
type firstJobs struct {
	sim.JobSource
	of *sim.Config
	n  int
}

// Len implements sim.JobSource.
func (f firstJobs) Len() int { return f.n }

// Conditions spares the engine a copy of every job.
func (f firstJobs) Conditions(i int) *workloads.Conditions { return f.of.Conditions(i) }

// StableID likewise.
func (f firstJobs) StableID(i int) uint64 { return f.of.StableID(i) }

// isFirstPart reports whether firstPart has made a scenario.
func isFirstPart(s *scenario.Scenario) bool {
	_, is := s.Config.Source.(firstJobs)
	return is
}
