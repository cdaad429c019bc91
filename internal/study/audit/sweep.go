package audit

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

const (
	longHold   = 30 * 60 // seconds on end, after which a job may have been held all along
	numPeriods = 56      // half days in four weeks
)

type job struct {
	*Job
	groups []*group
	model  *model // nil if it accepts several

	hold // see adoptHolds

	hasRoom       bool // it is not blocked in the current stretch
	waited        Causes
	heldFor       float64  // seconds on end
	forWholeNodes float64  // the part of waited.Held in which smaller jobs may have left it no whole nodes
	forOwnNode    float64  // the part in which it had no node, if each running job had its own
	mayLackNode   bool     // when it was last held, it needed most of a node, and each may have been in use
	forNodes      []charge // the parts of waited.Nodes
}

// A model has the milli-GPU of the running jobs that accept no other, and those beyond which such a job is blocked.
type model struct{ used, full int64 }

func fullAt(gpus int64) int64 { return (9*gpus/topology.Milli + 9) / 10 * topology.Milli }

// A charge is the seconds that a job waited in one period.
type charge struct {
	period  int
	seconds float64
}

// An event changes the running jobs by 1 or -1. With 0, its job begins to wait.
type event struct {
	time    float64
	job     *job
	running int64
}

// byTime puts an end before a start at the same time.
func byTime(a, b event) int {
	return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.running, b.running))
}

// A stretch is a time in which no job arrives, starts or ends.
type stretch struct {
	from, to float64
	used     int64   // milli-GPU
	waiting  int     // jobs
	held     float64 // seconds of all jobs
}

// A sweep visits the stretches of a log in order.
type sweep struct {
	jobs        []job
	events      []event
	lasting     []event // see lastingEvents
	groups      []*group
	cluster     group
	outages     []Outage
	gpus        int64   // milli-GPU of the cluster
	perNode     int64   // milli-GPU, or 0
	full        int64   // milli-GPU beyond which a job is blocked
	lastingPeak int64   // milli-GPU in use; see findPeaks
	first, last float64 // submission
	seenFrom    float64 // before this time, jobs that the log lacks may have had the GPUs

	usualQueue      float64   // the mean number of waiting jobs
	chainedUser     string    // see adoptChains
	hasDependencies bool      // see adoptDependencies
	countsNodes     bool      // see adoptWholeNodes
	reservedFor     holder    // see adoptReservation
	dailyHour       dailyHour // of a metrics.DailyStart

	waiting   []*job  // by their start
	spread    int64   // milli-GPU of the nodes in use, if no two running jobs shared one
	lostWork  float64 // milli-GPU x seconds, in the outages since which the queue has been longer than usual
	byPeriod  [numPeriods]Causes
	stretches []stretch
}

func newSweep(log Log) *sweep {
	s := &sweep{jobs: make([]job, len(log.Jobs)), events: make([]event, 0, 3*len(log.Jobs)), outages: log.Outages, first: math.Inf(1)}
	s.gpus, s.perNode, s.full = log.GPUs, log.PerNode, fullAt(log.GPUs)
	models := map[string]*model{}
	for name, gpus := range log.ByModel {
		models[name] = &model{full: fullAt(gpus)}
	}
	var waited float64
	for i := range s.jobs {
		j := &s.jobs[i]
		j.Job, j.model = &log.Jobs[i], models[log.Jobs[i].Model]
		s.first, s.last = min(s.first, j.Submit), max(s.last, j.Submit)
		s.events = append(s.events, event{j.Submit, j, 0}, event{j.Start, j, 1}, event{j.End, j, -1})
		waited += j.Start - j.Submit
	}
	s.usualQueue = waited / max(1, s.last-s.first)
	slices.SortFunc(s.events, byTime)
	s.groupBy(metrics.OfUser)
	s.groupBy(metrics.OfQueue)
	s.groupBy(metrics.OfAccount)
	s.groupBy(metrics.OfQOS)
	s.lasting = s.lastingEvents()
	s.findPeaks()

	busyUntil := s.last
	for _, e := range s.events { // finds the peak of the cluster, and leaves nothing in use
		if 10*s.cluster.used.gpus > log.GPUs {
			busyUntil = max(busyUntil, e.time)
		}
		s.use(e)
	}
	s.seenFrom = s.first
	if log.LacksEarlierJobs {
		s.seenFrom += unseenStart(s.last-s.first, busyUntil-s.last)
	}
	return s
}

// unseenStart returns the seconds at the start of a log that show no cause, given those from its first submission to its last, and
// those for which its jobs then still use a tenth of the cluster. The jobs from before the log stayed about as long.
func unseenStart(period, overhang float64) float64 {
	const day = 24 * 3600
	if period < 6*day || overhang <= 2*day {
		return 0
	}
	return min(overhang, period/3)
}

func (s *sweep) use(e event) {
	s.cluster.used.add(e)
	s.cluster.peak.raiseTo(s.cluster.used)
	s.spread += e.running * s.onWholeNodes(e.job)
	if m := e.job.model; m != nil {
		m.used += e.running * e.job.GPUs
	}
	for _, g := range e.job.groups {
		g.used.add(e)
	}
}

// onWholeNodes returns the milli-GPU of the nodes that a job needs, or 0 if the nodes differ.
func (s *sweep) onWholeNodes(j *job) int64 {
	if s.perNode == 0 {
		return 0
	}
	return (j.GPUs + s.perNode - 1) / s.perNode * s.perNode
}

// edge returns the time at which a period begins.
func (s *sweep) edge(period int) float64 {
	return s.last - (s.last-s.first)*float64(numPeriods-period)/numPeriods
}

// run gives a cause to all waiting from seenFrom to the last submission.
func (s *sweep) run() {
	for i := range s.jobs {
		s.jobs[i] = job{Job: s.jobs[i].Job, groups: s.jobs[i].groups, model: s.jobs[i].model, hold: s.jobs[i].hold}
	}
	s.byPeriod, s.lostWork = [numPeriods]Causes{}, 0
	s.stretches = slices.Grow(s.stretches[:0], len(s.events)+numPeriods)

	now, period, outages := s.first, 0, s.outages
	for _, e := range s.events {
		for now < min(e.time, s.last) {
			for s.edge(period+1) <= now {
				period++
			}
			for len(outages) > 0 && outages[0].To <= now {
				s.lostWork += float64((outages[0].To - outages[0].From) * float64(s.gpus))
				outages = outages[1:]
			}
			if now < s.seenFrom || float64(len(s.waiting)) <= s.usualQueue {
				s.lostWork = 0
			}
			to := min(e.time, s.edge(period+1))
			s.stretches = append(s.stretches, stretch{from: now, to: to, used: s.cluster.used.gpus, waiting: len(s.waiting)})
			s.explain(now, to, period, outages)
			now = to
		}
		s.use(e)
		if e.running == 0 {
			at, _ := slices.BinarySearchFunc(s.waiting, e.job, func(a, b *job) int { return cmp.Compare(a.Start, b.Start) })
			s.waiting = slices.Insert(s.waiting, at, e.job)
		}
		for len(s.waiting) > 0 && s.waiting[0].Start <= e.time {
			s.waiting = s.waiting[1:]
		}
	}
}

func (s *sweep) allWaiting() Causes {
	var all Causes
	for _, j := range s.jobs {
		all.add(j.waited, 1)
	}
	return all
}

// mayLackNodes reports whether a job would have too few nodes, if no two running jobs shared one.
func (s *sweep) mayLackNodes(j *job) bool { return s.spread+s.onWholeNodes(j) > s.gpus }

func (s *sweep) isBlocked(j *job) bool {
	if s.countsNodes && j.GPUs >= s.perNode && s.mayLackNodes(j) {
		return true
	}

	used := s.cluster.used.gpus
	isModelFull := j.model != nil && j.model.used > 0 && j.model.used+j.GPUs > j.model.full
	return isModelFull || used > 0 && used+j.GPUs > s.full
}

// explain divides one stretch for each waiting job. outages are those that have not ended.
func (s *sweep) explain(from, to float64, period int, outages []Outage) {
	s.lookAhead()
	nextBlocked := math.Inf(1)
	if at := slices.IndexFunc(s.waiting, func(j *job) bool { return !j.hasRoom && j.limitedBy() == nil }); at >= 0 {
		nextBlocked = s.waiting[at].Start
	}
	ofBacklog := s.backlogShare()
	for _, j := range s.waiting {
		if j.Unmeasured {
			continue
		}
		if from < s.seenFrom {
			s.byPeriod[period].Unclear += to - from
			continue
		}
		if g := j.limitedBy(); g != nil {
			limited := Causes{Limits: to - from}
			if g.hasPeakAt(j.Quota) {
				limited.atQuota = limited.Limits
			}
			if !j.hasRoom {
				limited.whileFull = limited.UnstatedLimits()
			}
			g.limited += limited.Limits
			g.atQuota += limited.atQuota
			s.charge(j, period, limited)
			continue
		}

		// As time passes, the job's requested time reaches the start of a blocked job, or the next outage.
		requested := max(j.Requested, j.End-j.Start)
		outageFrom := to
		if len(outages) > 0 && (outages[0].From <= from || j.Start >= outages[0].To) {
			outageFrom = min(to, max(from, outages[0].From-requested))
		}
		nodesFrom := outageFrom
		switch {
		case j.heldFrom <= from && from < j.heldUntil:
		case !j.hasRoom:
			nodesFrom = from
		case nextBlocked <= j.Start:
			nodesFrom = min(outageFrom, max(from, nextBlocked-requested))
		}
		forNodes := outageFrom - nodesFrom
		s.charge(j, period, Causes{Held: nodesFrom - from, Nodes: forNodes, Outages: to - outageFrom, backlog: forNodes * ofBacklog})
	}
}

// backlogShare is the part of the queue that outages have left. They add no more work to it than the cluster could have done in them.
func (s *sweep) backlogShare() float64 {
	if s.lostWork == 0 {
		return 0
	}
	var work float64
	for _, j := range s.waiting {
		work += float64(float64(j.GPUs) * (j.End - j.Start))
	}
	return s.lostWork / max(s.lostWork, work)
}

// charge adds the seconds of a stretch, of which the held ones come first.
func (s *sweep) charge(j *job, period int, seconds Causes) {
	for _, g := range j.groups {
		g.hold(j, seconds.Held)
	}
	lacksNodes := s.mayLackNodes(j)
	if lacksNodes && j.GPUs >= s.perNode {
		j.forWholeNodes += seconds.Held
	}
	if seconds.Held > 0 {
		j.mayLackNode = lacksNodes && 2*j.GPUs > s.perNode
	}
	if lacksNodes && s.spread <= s.gpus {
		j.forOwnNode += seconds.Held
	}
	s.stretches[len(s.stretches)-1].held += seconds.Held

	j.heldFor += seconds.Held
	if mayHaveBegunEarlier := j.leastWait == 0; j.heldFor >= longHold && mayHaveBegunEarlier {
		for _, c := range j.forNodes {
			s.byPeriod[c.period].add(Causes{Nodes: -1, Unclear: 1}, c.seconds)
		}
		j.waited.Unclear += j.waited.Nodes
		j.waited.Nodes, j.waited.backlog, j.forNodes = 0, 0, j.forNodes[:0]
	}
	if seconds.sum() > seconds.Held {
		j.heldFor = 0
	}
	j.waited.add(seconds, 1)
	s.byPeriod[period].add(seconds, 1)
	if n := len(j.forNodes); n == 0 || j.forNodes[n-1].period != period {
		j.forNodes = append(j.forNodes, charge{period: period})
	}
	j.forNodes[len(j.forNodes)-1].seconds += seconds.Nodes
}

func (s *sweep) periods() (list []Period) {
	if s.last == s.first {
		return nil
	}
	for i, seconds := range s.byPeriod {
		p := Period{From: max(0, s.edge(i)-s.first), To: s.edge(i+1) - s.first}
		seconds.Nodes = max(0, seconds.Nodes) // rounding can leave less
		p.Jobs.add(seconds, numPeriods/(s.last-s.first))
		list = append(list, p)
	}
	return list
}
