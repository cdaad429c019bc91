package audit

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file finds the users, jobs and days of the largest cause other than nodes.

// largestOther returns that cause with its part.
func (c Causes) largestOther() (metrics.RecordedCause, float64) {
	switch part := max(c.UnstatedLimits(), c.Outages+c.backlog, c.Held); part {
	case c.Held:
		return metrics.WaitedWithRoom, part
	case c.UnstatedLimits():
		return metrics.WaitedForLimits, part
	default:
		return metrics.WaitedForOutages, part
	}
}

// detail returns nil if the cause has under a tenth of the waiting.
func (a *Audit) detail(s *sweep) *metrics.CauseDetail {
	cause, share := a.Waiting.largestOther()
	ofWholeLog := a.ceilingOfWholeLog(s)
	daily := a.dailyStart(s)
	if a.StatesOrder || daily != nil && cause != metrics.WaitedWithRoom && 3*daily.Share < 2*share { // at similar shares, the rule is easier to change
		daily = nil
	}
	if share < 0.1 && ofWholeLog == nil && daily == nil {
		return nil
	}

	d := &metrics.CauseDetail{P95Seconds: a.p95(func(*Job) bool { return true })}
	switch {
	case ofWholeLog != nil:
		d.Held = a.describeHeld(s)
		d.Held.Ceiling = ofWholeLog
	case daily != nil:
		d.Held = s.longestHeld()
		d.Held.Daily = daily
	case cause == metrics.WaitedForOutages:
		d.Outages = a.describeOutages(s)
	case cause == metrics.WaitedForLimits:
		d.Limit = a.heaviestLimit(s)
	default:
		d.Held = a.describeHeld(s)
	}
	d.RestP95Seconds = a.p95Without(d, s)
	return d
}

// p95Without is the wait in seconds of the measured jobs, each less its waiting for what a detail names.
func (a *Audit) p95Without(d *metrics.CauseDetail, s *sweep) float64 {
	if recovery := d.Recovery(); recovery != nil {
		return recovery.P95SinceSeconds
	}

	var outages []Outage
	if d.Outages != nil {
		outages = s.withDrains(s.sureOutages())
	}

	var atReservation func(time float64) float64
	if d.HasReservation() {
		atReservation = s.clockOfReservation(d.Held.Reserved)
	}

	var rest []float64
	for i, j := range a.measuredJobs() {
		wait, named := a.waits[i], 0.0
		switch {
		case d.Outages != nil:
			during := lists.Sum(lists.Map(outages, func(o Outage) float64 { return max(0, min(o.To, j.Start)-max(o.From, j.Submit)) }))
			named = min(wait.sum(), max(wait.Outages, during)+wait.backlog)
		case d.Limit != nil && d.Limit.Holds(j.nameAs(d.Limit.Kind)):
			named = wait.LimitsAlone()
		case d.Limit != nil:
		case d.Held.Ceiling != nil: // the nodes were missing for the jobs without room too
			named = wait.sum() - wait.Limits - wait.Outages
		case d.Held.Reserved != nil:
			named = min(wait.Held+wait.Unclear, atReservation(j.Start)-atReservation(j.Submit))
		case d.Held.SlowStart != nil:
			named = min(wait.sum(), d.Held.SlowStart.P95Seconds)
		case d.Held.Daily != nil && !s.dailyHour.releases(&j):
		case d.Held.User == "" || d.Held.User == j.User:
			named = wait.Held + wait.Unclear
		}
		rest = append(rest, wait.sum()-named)
	}
	return p95Of(rest)
}

// p95 is the wait of some measured jobs in seconds, or 0 if there are none.
func (a *Audit) p95(selects func(*Job) bool) float64 {
	var waits []float64
	for i := range a.log.Jobs {
		if j := &a.log.Jobs[i]; !j.Unmeasured && selects(j) {
			waits = append(waits, j.Start-j.Submit)
		}
	}
	return p95Of(waits)
}

// p95Of rounds to whole seconds.
func p95Of(waits []float64) float64 {
	var sample stats.Sample
	for _, wait := range waits {
		sample.Add(int64(math.Round(wait)))
	}
	seconds, _ := sample.Quantile(95)
	return float64(seconds)
}

// P95Since is the recorded wait of the jobs that were submitted after a time. Both are in seconds.
func (a *Audit) P95Since(from float64) float64 {
	return a.p95(func(j *Job) bool { return j.Submit > from })
}

// P95Until is P95Since for the other jobs.
func (a *Audit) P95Until(to float64) float64 {
	return a.p95(func(j *Job) bool { return j.Submit <= to })
}

// dayOf counts from 1.
func dayOf(seconds float64) int { return 1 + int(seconds/(24*3600)) }

// dateOf returns "" unless the log has dates.
func (a *Audit) dateOf(seconds float64) string {
	if a.log.Origin.IsZero() {
		return ""
	}
	return a.log.Origin.Add(time.Duration(seconds) * time.Second).Format(time.DateOnly)
}

func (a *Audit) describeOutages(s *sweep) *metrics.RecordedOutages {
	// Short jobs that run in a drain divide it, so outages with less between them are one.
	const apart = 12 * 3600
	described := &metrics.RecordedOutages{}
	var begin, length, longest float64
	outages := s.withDrains(s.sureOutages())
	for i, o := range outages {
		if i == 0 || o.From-outages[i-1].To >= apart {
			described.Count++
			begin, length = o.From, 0
		}
		length += o.To - o.From
		described.Seconds += o.To - o.From
		if length > longest {
			longest, described.LongestDay = length, dayOf(begin-s.first)
			described.LongestDate = a.dateOf(begin)
		}
	}
	return described
}

// withDrains lets each of some outages begin with its drain.
func (s *sweep) withDrains(outages []Outage) []Outage {
	var lastEnd float64
	return lists.Map(outages, func(o Outage) Outage {
		o.From, lastEnd = max(s.drainBefore(o.From), lastEnd), o.To
		return o
	})
}

// drainBefore returns the time from which jobs waited and others ended, but none started until an outage began. Both are in seconds.
func (s *sweep) drainBefore(outage float64) float64 {
	lastStart, waitsFrom := s.first, outage
	for _, j := range s.jobs {
		if j.Start <= outage {
			lastStart = max(lastStart, j.Start)
		} else {
			waitsFrom = min(waitsFrom, j.Submit)
		}
	}

	firstEnd := outage
	for _, j := range s.jobs {
		if j.End > lastStart {
			firstEnd = min(firstEnd, j.End)
		}
	}
	return max(firstEnd, waitsFrom)
}

// sureOutages leaves out those at the ends of the log, unless it has no other. The log lacks the jobs that ran in its first days
// and were submitted earlier, and those that came after its last submission, so the cluster can seem idle there. Earlier jobs
// do not explain an outage that outlasts those days by another.
func (s *sweep) sureOutages() []Outage {
	const day = 24 * 3600
	settled := max(s.first+day, s.seenFrom)
	sure := lists.Filter(s.outages, func(o Outage) bool { return (o.From >= settled || o.To > settled+day) && o.From < s.last })
	if len(sure) == 0 {
		return s.outages
	}
	return sure
}

// heaviestLimit joins the groups with the same peak, since one rule of a site often limits every user.
func (a *Audit) heaviestLimit(s *sweep) *metrics.RecordedLimit {
	type bound struct {
		kind metrics.LimitKind
		usage
	}
	var bounds []bound
	seconds, groups := map[bound]float64{}, map[bound][]*group{}
	add := func(b bound, g *group) {
		if groups[b] == nil {
			bounds = append(bounds, b)
		}
		seconds[b] += g.limited - g.atQuota
		groups[b] = append(groups[b], g)
	}

	heaviestFirst := func(a, b *group) int { return cmp.Compare(b.limited, a.limited) }
	for _, g := range slices.SortedStableFunc(slices.Values(s.groups), heaviestFirst) {
		if g.limitsGPUs {
			add(bound{g.kind, usage{gpus: g.peak.gpus}}, g)
		}
		if g.limitsJobs {
			add(bound{g.kind, usage{jobs: g.peak.jobs}}, g)
		}
	}

	b := slices.MaxFunc(bounds, func(a, b bound) int { return cmp.Compare(seconds[a], seconds[b]) })
	limitOf := func(b bound) metrics.RecordedLimit {
		names := lists.Map(groups[b], func(g *group) string { return g.name })
		return metrics.RecordedLimit{Kind: b.kind, Names: names, GPUs: float64(b.gpus) / topology.Milli, Jobs: b.jobs}
	}
	limit := new(limitOf(b))

	// Jobs of one size reach both peaks at once.
	first := groups[b][0]
	if ofJobs := (bound{b.kind, usage{jobs: first.peak.jobs}}); seconds[ofJobs] == seconds[b] {
		limit.Jobs = first.peak.jobs
	}

	limit.OfArrays = limit.Kind == metrics.OfUser && limit.Jobs > 0 && s.limitsOnlyArrays()

	// Each queue has a quota of its own, as each array has its limit, and lifting one leaves the waiting at the others.
	var atLimits float64
	for _, g := range s.groups {
		atLimits += g.limited - g.atQuota
	}
	for _, other := range bounds {
		isFurther := other != b && other.kind == b.kind && 10*seconds[other] > atLimits
		isAlike := limit.IsQuota() && other.gpus > 0 || limit.OfArrays && other.jobs > 0 && other.jobs != limit.Jobs
		if isFurther && isAlike {
			limit.Further = append(limit.Further, limitOf(other))
		}
	}

	if first.kind == metrics.OfUser && limit.Further == nil && 2*first.limited > seconds[b] {
		isOther := func(j *Job) bool { return j.User != first.name }
		limit.OthersP95Seconds = new(a.p95(isOther))
	}
	return limit
}

// arrayTask matches the IDs that Slurm and PBS give to the tasks of a job array.
var arrayTask = regexp.MustCompile(`^\d+(_\d+|\[\d+\])`)

// limitsOnlyArrays reports whether such tasks had nearly all waiting at limits. A limit of the site would reach other jobs too.
func (s *sweep) limitsOnlyArrays() bool {
	var all, ofTasks float64
	for _, j := range s.jobs {
		all += j.waited.Limits
		if j.waited.Limits > 0 && arrayTask.MatchString(j.ID) {
			ofTasks += j.waited.Limits
		}
	}
	return ofTasks > 0.99*all
}
