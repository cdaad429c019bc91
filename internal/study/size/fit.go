package size

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// An unfitJob does not fit the idle cluster or the whole quota of its queue.
type unfitJob struct {
	jobShape
	id, queue string
	gpus      float64
	ranInLog  bool
	isOutlier bool // see outliersAmong
}

// Jobs with the same jobShape fit the same clusters. Unlike an ID, it also knows a job under another seed or demand.
type jobShape struct {
	queue, pods string
	isAdded     bool // to the log, by the user
}

// unfitJobsOf returns the jobs at some positions of a run of a scenario.
func unfitJobsOf(r *sim.Result, own *scenario.Scenario, positions []int) []unfitJob {
	outliers, added := outliersAmong(r, own, positions), own.AddedJobs()
	return lists.Map(positions, func(j int) unfitJob {
		job := r.Config.Job(j)
		_, ranInLog := record.Start(&job)
		_, isOutlier := slices.BinarySearch(outliers, j)
		shape := jobShape{job.Queue, tableprint.MustMarshal(job.PodSets), added != nil && added[j]}
		return unfitJob{shape, job.ID, r.Config.Queues[r.Row(j).Queue].Name, float64(r.Row(j).GPUs) / topology.Milli, ranInLog, isOutlier}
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

// settleFit finds the jobs that never fit today, and for which no node is bought. It takes further runs only if there are any.
func (s *search) settleFit() error {
	q := s.q
	if !q.buysNodes() || q.AllowNeverFits {
		return nil
	}
	today, err := s.pointAt(q.todaysNodes)
	if err != nil {
		return err
	}

	// 1. A job that really ran needs no purchase, and an outlier gets none.
	excused := map[jobShape]bool{}
	for _, j := range today.unfitJobs() {
		excused[j.jobShape] = excused[j.jobShape] || j.isOutlier || q.reallyFits(j)
	}
	unfit := lists.Filter(today.unfitJobs(), func(j unfitJob) bool { return !excused[j.jobShape] })

	// 2. Nor does a job that fits the largest cluster in no way.
	largest := s.largestPurchase()
	for _, way := range q.waysToGrow(today, largest-q.todaysNodes) {
		if len(unfit) == 0 {
			break
		}
		p, err := s.aside(way, largest)
		if err != nil {
			return err
		}
		stillUnfit := map[jobShape]bool{}
		for _, j := range p.unfitJobs() {
			stillUnfit[j.jobShape] = true
		}
		unfit = lists.Filter(unfit, func(j unfitJob) bool { return stillUnfit[j.jobShape] })
	}
	for _, j := range unfit {
		excused[j.jobShape] = true
	}

	s.excused = excused
	s.judgeAll()
	return nil
}

// jobsLeftOut returns those that never fit at a point, and that settleFit has not excused.
func (s *search) jobsLeftOut(p *Point) []unfitJob {
	return lists.Filter(p.unfitJobs(), func(j unfitJob) bool { return !s.excused[j.jobShape] })
}

// reallyFits reports whether the log shows a job running on today's cluster. If it never fits in the simulation, the
// stated quotas or nodes are wrong, and that is no reason to buy.
func (q *Question) reallyFits(j unfitJob) bool {
	return j.ranInLog && q.difference.Allows(record.ForFit)
}

// largestPurchase returns the most nodes that the range has and the record supports.
func (s *search) largestPurchase() int {
	last := s.q.lastNodes()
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
		for _, queue := range queuesOf(today.unfitJobs()) {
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

// unfitJobs returns the jobs that never fit at p under some seed.
func (p *Point) unfitJobs() (jobs []unfitJob) {
	for k := range p.Seeds {
		jobs = append(jobs, p.Seeds[k].unfit...)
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
