package size

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// An unfitJob does not fit the idle cluster or the whole quota of its queue.
type unfitJob struct {
	position  int
	id, queue string
	gpus      float64
	ranInLog  bool
	isOutlier bool // see outliersAmong
}

// unfitJobsOf returns the jobs at some positions of a run of a scenario.
func unfitJobsOf(r *sim.Result, own *scenario.Scenario, positions []int) []unfitJob {
	outliers := outliersAmong(r, own, positions)
	return lists.Map(positions, func(j int) unfitJob {
		job := r.Config.Job(j)
		_, ranInLog := record.Start(&job)
		_, isOutlier := slices.BinarySearch(outliers, j)
		return unfitJob{j, job.ID, r.Config.Queues[r.Row(j).Queue].Name, float64(r.Row(j).GPUs) / topology.Milli, ranInLog, isOutlier}
	})
}

// Jobs of a log that exceed the whole cluster count as demand from outlierShare of the work. If they ask for more than
// farLarger times its GPUs, they must also keep the further ones leastUse as busy as the other jobs keep today's.
const outlierShare, farLarger, leastUse = 0.01, 1.5, 0.1

// outliersAmong returns the jobs of a log that ask for more GPUs than the whole cluster has, and have too little work for
// the further GPUs. Such a row is usually a mistyped request, and one of them could otherwise triple the cluster. A job
// that the user adds to the log is meant as it is.
func outliersAmong(r *sim.Result, own *scenario.Scenario, positions []int) []int {
	if own.TraceFormat == "" || len(positions) == 0 {
		return nil
	}
	added, capacity := own.AddedJobs(), r.Config.Cluster.Capacity()[topology.GPU]
	tooLarge := lists.Filter(positions, func(j int) bool { return r.Row(j).GPUs > capacity && (added == nil || !added[j]) })

	var all float64
	workOfSize := map[int64]float64{}
	for j, row := range r.Rows() {
		if row.Abandoned { // its duration is a guess
			continue
		}
		work := float64(float64(row.GPUs) * float64(row.Work))
		all += work
		if _, isTooLarge := slices.BinarySearch(tooLarge, j); isTooLarge {
			workOfSize[row.GPUs] += work
		}
	}

	// Go up through the sizes, so that a mistyped request neither rides on real jobs nor counts against them.
	justified, theirs := capacity, 0.0
	for _, gpus := range slices.Sorted(maps.Keys(workOfSize)) {
		theirs += workOfSize[gpus]
		enough := outlierShare * all
		if float64(gpus) > farLarger*float64(capacity) {
			growth := float64(gpus-justified) / float64(max(1, capacity))
			enough = max(enough, leastUse*growth*(all-theirs))
		}
		if theirs >= enough {
			justified, theirs = gpus, 0
		}
	}
	return lists.Filter(tooLarge, func(j int) bool { return r.Row(j).GPUs > justified })
}

// settleFit sets bestFit in a search that chooses its own range. It takes further runs only if some job never fits today.
func (s *search) settleFit() error {
	q, at := s.q, s.q.todaysPosition()
	if !q.Bisect || at < 0 || q.AllowNeverFits {
		return nil
	}
	if err := s.visit(at); err != nil {
		return err
	}

	today, largest := s.points[at], s.largestPurchase()
	best := &Point{Seeds: slices.Clone(today.Seeds)}
	for _, way := range q.waysToGrow(today, largest-q.todaysNodes) {
		if best.count(func(seed *Seed) bool { return len(seed.Undone.NeverFit) > 0 }) == 0 {
			break
		}
		p, err := s.aside(way, largest)
		if err != nil {
			return err
		}
		best.dropUnfit(func(seed int, j unfitJob) bool {
			isDemand := !q.reallyFits(j) && !j.isOutlier
			return isDemand && p.Seeds[seed].fits(j.position)
		})
	}

	s.bestFit = best
	s.markEligible()
	return nil
}

// reallyFits reports whether the log shows a job running on today's cluster. If it never fits in the simulation, the
// stated quotas or nodes are wrong, and that is no reason to buy.
func (q *Question) reallyFits(j unfitJob) bool {
	return j.ranInLog && q.difference.Allows(record.ForFit)
}

// largestPurchase returns the most nodes that the range has and the record supports.
func (s *search) largestPurchase() int {
	last := s.q.nodesAt(len(s.points) - 1)
	return min(last, cmp.Or(s.mostNodes, last))
}

// waysToGrow returns the searches in which some further nodes make most room for a large job: they are added in
// proportion, or all for one queue whose jobs never fit today, or all of one kind.
func (q *Question) waysToGrow(today *Point, nodes int) []*Question {
	if nodes <= 0 {
		return nil
	}
	ways := []*Question{q}

	if q.hasSeparateQueues() {
		for _, queue := range queuesOf(today.unfitJobs(nil)) {
			if quotaOf(q.given, queue) > 0 {
				ways = append(ways, q.raising(slices.Repeat([]string{queue}, nodes)))
			}
		}
	}

	if q.byKind && len(q.kinds) > 1 {
		for kind := range q.kinds {
			ways = append(ways, q.adding([]int{kind}))
		}
	}
	return ways
}

func queuesOf(jobs []unfitJob) []string {
	return lists.Distinct(lists.Map(jobs, func(j unfitJob) string { return j.queue }))
}

func idsOf(jobs []unfitJob) []string {
	return lists.Distinct(lists.Map(jobs, func(j unfitJob) string { return j.id }))
}

// fits reports whether the job at a position is known to fit. One that the run ends too early to submit is not.
func (seed *Seed) fits(job int) bool {
	_, neverFits := slices.BinarySearch(seed.Undone.NeverFit, job)
	return !neverFits && job < seed.Undone.Arrived
}

// dropUnfit takes some jobs off those that never fit at p. It changes no list that p shares with another point.
func (p *Point) dropUnfit(drops func(seed int, j unfitJob) bool) {
	for k := range p.Seeds {
		seed := &p.Seeds[k]
		seed.unfit = lists.Filter(seed.unfit, func(j unfitJob) bool { return !drops(k, j) })
		seed.Undone.NeverFit = lists.Map(seed.unfit, func(j unfitJob) int { return j.position })
	}
}

// unfitJobs returns the jobs that never fit at p under some seed, and that fit at another point unless that is nil.
func (p *Point) unfitJobs(butFitAt *Point) (jobs []unfitJob) {
	for k, seed := range p.Seeds {
		for _, j := range seed.unfit {
			if butFitAt == nil || butFitAt.Seeds[k].fits(j.position) {
				jobs = append(jobs, j)
			}
		}
	}
	return jobs
}

// fitsFewerThan reports whether, under some seed, jobs never fit at p that fit at another point.
// A job that the other run ends too early to submit is not known to fit there.
func (p *Point) fitsFewerThan(other *Point) bool {
	if other == nil {
		return false
	}
	for k := range p.Seeds {
		theirs := other.counterpart(p, k)
		if theirs == nil {
			continue
		}
		inBoth, _ := slices.BinarySearch(p.Seeds[k].Undone.NeverFit, theirs.Undone.Arrived)
		if inBoth > len(theirs.Undone.NeverFit) {
			return true
		}
	}
	return false
}

// oversized is the jobs that never fit today, if fewer nodes would do without them.
type oversized struct {
	ids          []string
	toBuyWithout int
}

// findOversized repeats the purchase of a question as if jobs that never fit did not count. It returns nil unless that
// takes fewer nodes.
func (s *search) findOversized(asked *Question, f *PolicyResult) (*oversized, error) {
	if s.bestFit == nil || !f.Today.point.Excluded || asked.rents {
		return nil, nil
	}
	lenient := *asked
	lenient.AllowNeverFits = true
	lenient.OnlyPurchase = true
	lenient.Headroom, lenient.Growth = 0, 0

	var without PolicyResult
	_, err := newSearch(s.ctx, &lenient, s.runs, s.label, s.need).buy(&without)
	if err != nil || without.Choice == nil {
		return nil, err
	}

	nodes := without.Choice.point.Nodes()
	if f.Choice != nil && f.Choice.point.Nodes() <= nodes {
		return nil, nil
	}
	return &oversized{idsOf(f.Today.point.unfitJobs(s.bestFit)), nodes - asked.todaysNodes}, nil
}
