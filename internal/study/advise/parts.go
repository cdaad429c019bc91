package advise

import (
	"slices"
	"sort"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
)

const (
	// fewestJobs is the least number of jobs in each part of a workload that can be cut.
	fewestJobs = 30
	// replays is the number of replays that confirm a change.
	replays = 5
)

// A split cuts the measured period of a workload in two. Times are in ns. The first part is submitted
// before cut, and the held-out part from then on.
type split struct {
	from, cut, to  int64
	first, heldOut int // jobs
}

// splitOf cuts at 60 % of the period or, if that leaves a part too few jobs, at 60 % of the jobs.
// It returns false if the workload is too short for that, or is one batch.
func splitOf(c *sim.Config) (split, bool) {
	var submits []int64
	var durations float64
	for j := range c.NumJobs() {
		job := c.Job(j)
		if !job.Carried && scenario.IsMeasured(c, job.Submit) {
			submits = append(submits, job.Submit)
			durations += float64(job.Work())
		}
	}
	n := len(submits)
	if n < 2*fewestJobs || scenario.IsBatch(float64(submits[n-1]-submits[0]), durations/float64(n)) {
		return split{first: n}, false
	}
	s := split{from: submits[0], to: submits[n-1]}
	for _, cut := range []int64{s.from + (s.to-s.from)/10*6, submits[n*6/10]} {
		s.cut = cut
		s.first, _ = slices.BinarySearch(submits, cut)
		s.heldOut = n - s.first
		if min(s.first, s.heldOut) >= fewestJobs && cut < s.to {
			return s, true
		}
	}
	return split{first: n}, false
}

// A part makes the scenario that one stage of the search runs.
type part func(s *scenario.Scenario) *scenario.Scenario

// whole is the part of a workload that cannot be cut.
func whole(s *scenario.Scenario) *scenario.Scenario {
	own := *s
	own.Replays = 1
	return &own
}

// firstPart leaves out the held-out jobs, so that they cannot affect the choice.
func (p split) firstPart(s *scenario.Scenario) *scenario.Scenario {
	own, c := whole(s), *s.Config
	n := sort.Search(c.NumJobs(), func(j int) bool { return c.Job(j).Submit >= p.cut })
	c.Source = firstJobs{c.Source, n}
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
	n int
}

// Len implements sim.JobSource.
func (f firstJobs) Len() int { return f.n }
