package record

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file finds the times before which the jobs of a log say little about today's cluster. Teams submit less when they
// get less room, and more when they get more.

// LeastAfterBreak is the ns of jobs that must follow a Break for a decision to rest on them alone. With five days, half of the
// decisions on made-up sites were wrong.
const LeastAfterBreak = 12 * demand.Day

// A rise of demand makes a Break within these bounds.
const (
	leastRise      = 0.05           // a team's own, as a share of all demand
	leastAfterRise = 3 * demand.Day // the ns of jobs that follow it
	shortRise      = 1.5            // the factor if those are under LeastAfterBreak, since working days have more jobs than the average day
)

// A Break is such a time.
type Break struct {
	From    file.Moment
	Time    int64  // of From, in ns
	Because string // a clause

	Change *LastingChange // nil unless the scenario dates its cause
	IsRise bool           // of demand, which makes the earlier jobs too few however short the later time is
}

// Breaks returns those of a scenario with its whole log, the earliest first. changes are its LastingChanges.
func Breaks(was *scenario.Scenario, changes []LastingChange) (breaks []Break) {
	if !was.Config.HasRecordedWaits() {
		return nil
	}
	jobs, uses := PeriodOf(was), recordedUsesOf(was, func(j *workloads.Job) bool { return j.Duration < workloads.MaxTime })
	all := func() []demand.Step { return slices.Concat(slices.Collect(maps.Values(uses))...) }
	const nearby = 2 * demand.Day // a stated date that follows this soon is the more exact one
	add := func(at int64, cause *LastingChange, because string) {
		isRise := cause != nil && cause.after > cause.before
		switch {
		case at <= jobs.First:
		case cause != nil && at <= cause.Time && cause.Time <= at+nearby:
			breaks = append(breaks, Break{cause.at, cause.Time, because, cause, isRise})
		default:
			at = nextMidnight(at, was.Start)
			breaks = append(breaks, Break{file.MomentAt(at, was.Start), at, because, cause, isRise})
		}
	}
	lastCutOf := func(queue string, today int64) (cut *LastingChange) {
		for i, c := range changes {
			if c.Queue == queue && c.before > max(c.after, today) {
				cut = &changes[i]
			}
		}
		return cut
	}

	// 1. The log held more GPUs than today's nodes have. Those nodes existed until their last job ended.
	const ofNodes = "the earlier jobs used more GPUs than today's cluster has"
	add(was.ExceedsClusterUntil(), nil, ofNodes)
	capacity := was.Config.Cluster.Capacity()[topology.GPU]
	for _, c := range changes {
		if c.Queue == "" {
			capacity = c.after
		}
	}
	if cut := lastCutOf("", capacity); cut != nil {
		if excess, isClear := workload.ExcessOverNodes(all(), capacity); isClear {
			add(excess.End, cut, ofNodes)
		}
	}

	// 2. A queue that cannot borrow held more than today's quota. Only the start of a job counts, since a cut stops no running job.
	for _, q := range was.Config.Queues {
		quota := quotas.GPUsOf(&q)
		isSetByEvent := slices.ContainsFunc(was.Parsed().Events, func(e file.Event) bool { return e.Quota != nil && e.Queue == q.Name })
		if mayBorrow := q.Cohort != "" && !quotas.CannotBorrow(&q); mayBorrow || isSetByEvent || quota >= capacity {
			continue
		}
		if excess := demand.ExcessOf(uses[q.Name], quota); excess.Above > leastExcess*excess.All {
			cut, because := lastCutOf(q.Name, quota), "teams submit less after a cut"
			if cut == nil || cut.Time > excess.LastStart+nearby {
				because = fmt.Sprintf("%s used more than today's quota of %s GPUs before then, and %s", text.OneLine(q.Name), gpusIn(quota), because)
			}
			add(excess.LastStart, cut, because)
		}
	}

	// 3. A team has filled its raised quota, or the jobs have filled delivered nodes, because they clearly ask for more since then.
	for i, c := range changes {
		wasTakenBack := slices.ContainsFunc(changes[i+1:], func(later LastingChange) bool { return later.Queue == c.Queue && later.after < c.after })
		if c.after <= c.before || wasTakenBack || c.Time+leastAfterRise > jobs.Last {
			continue
		}
		steps, whose := uses[c.Queue], "the demand of "+text.OneLine(c.Queue)
		if c.Queue == "" {
			steps, whose = all(), "demand"
		}
		if demand.ExcessOf(steps, c.before).LastStart < c.Time {
			continue
		}

		own, others, backlogEnd := jobsAround(c, was)
		shift := jobs.ShiftAt(c.Time, own)
		mayBeWeekdays := c.Time+LeastAfterBreak > jobs.Last && shift.Recent < shortRise*shift.Earlier
		if !shift.Rises() || !shift.IsClear() || mayBeWeekdays || shift.Rise() < leastRise*(shift.Recent+jobs.ShiftAt(c.Time, others).Recent) {
			continue
		}
		from := c.Time
		if nextMidnight(backlogEnd, was.Start)+LeastAfterBreak <= jobs.Last { // today's cluster would not have that backlog
			from = max(from, backlogEnd)
		}
		add(from, &changes[i], fmt.Sprintf("%s rose from a mean of %s GPUs to %s after that change", whose, text.Number(shift.Earlier, 0), text.Number(shift.Recent, 0)))
	}

	slices.SortStableFunc(breaks, func(a, b Break) int { return cmp.Compare(a.Time, b.Time) })
	return breaks
}

// jobsAround divides the measured jobs into those that a change concerns and the others. backlogEnd is the ns at which the last of
// the former started that was submitted before the change.
func jobsAround(c LastingChange, s *scenario.Scenario) (own, others []demand.Job, backlogEnd int64) {
	ownerOf := ownersIn(s.Config)
	var j workloads.Job // one for all jobs, since ownerOf moves it to the heap
	for i := range s.Config.NumJobs() {
		j = s.Config.Job(i)
		switch {
		case !isInWeeks(s, &j):
		case c.Queue != "" && ownerOf(&j) != c.Queue:
			others = append(others, demand.JobOf(&j))
		default:
			own = append(own, demand.JobOf(&j))
			if j.Submit < c.Time && j.HasRecordedWait() {
				backlogEnd = max(backlogEnd, j.Submit+j.RecordedQueueWait())
			}
		}
	}
	return own, others, backlogEnd
}

// nextMidnight returns the first one from some ns on. start is the date of time 0, or zero.
func nextMidnight(at int64, start time.Time) int64 {
	if start.IsZero() {
		return (at + demand.Day - 1) / demand.Day * demand.Day
	}
	year, month, day := start.Add(time.Duration(at - 1)).Date()
	return int64(time.Date(year, month, day+1, 0, 0, 0, 0, start.Location()).Sub(start))
}

// MayChooseJobs reports whether gangplan may leave out the jobs before a break. It may not if the user has chosen the jobs, or if the
// scenario has other limits than the recorded cluster on purpose. Services that began during a log have their own rules.
func MayChooseJobs(was *scenario.Scenario) bool {
	f := was.Parsed()
	hasServices := slices.ContainsFunc(f.Cluster.Nodes, func(n file.Node) bool { return n.HasServices })
	isResized := was.Record.Match != nil && was.Record.Match.Nodes != was.Nodes()
	return leavesPeriodOpen(f) && !f.Workload.Period.IsStated() && DifferenceOf(f).Allows(advised|scaled) && !hasServices && !isResized
}
