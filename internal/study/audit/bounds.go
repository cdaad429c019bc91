package audit

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/topology"
)

// This file tells the limits of a site from the other peaks at which jobs waited.

// limitRow returns the row that explains the waiting at the heaviest limit of one kind of group.
func limitRow(kind metrics.LimitKind) func(*inquiry) *finding {
	return func(q *inquiry) *finding {
		limit := q.heaviestLimit(q.sweep, kind)
		if limit == nil {
			return nil
		}

		hasLimit := func(g *group) bool {
			isRaised := len(limit.Names) > 1 && limit.Excepts(g.name) && g.bound != usage{}
			return g.kind == kind && (limit.Holds(g.name) || isRaised || limit.IsQuota() && g.bound.gpus > 0)
		}
		explains := func(j *job, open Causes) Causes { return j.atPeaksOf(hasLimit, open) }
		return &finding{evidence: metrics.CauseDetail{Limit: limit}, explains: explains}
	}
}

// atPeaksOf returns the part of a job's open seconds that was at the evident limit of its first group that matches.
func (j *job) atPeaksOf(matches func(*group) bool, open Causes) (part Causes) {
	at := slices.IndexFunc(j.groups, matches)
	if at < 0 || open.UnstatedLimits() == 0 {
		return part
	}

	part.Limits = open.UnstatedLimits()
	if seen := j.waited.sum(); seen > 0 {
		part.Limits = min(part.Limits, j.atLimitOf[at]*waitOf(j.Job)/seen)
	}
	part.whileFull = open.whileFull * part.Limits / open.UnstatedLimits()
	return part
}

// findBounds gives each group those of its evident limits that the log does not refute.
func (s *sweep) findBounds() {
	users := lists.Filter(s.groups, func(g *group) bool { return g.kind == metrics.OfUser })
	var leastOfUser usage
	if at := len(users) - refutingUsers; at >= 0 {
		leastOfUser.gpus = slices.Sorted(slices.Values(lists.Map(users, func(g *group) int64 { return g.peak.gpus })))[at]
		leastOfUser.jobs = slices.Sorted(slices.Values(lists.Map(users, func(g *group) int64 { return g.peak.jobs })))[at]
	}

	// However many users exceed a peak, they do not refute a limit that far more have reached.
	s.commonLimit = commonLimitOf(users, s.lastingPeak)
	leastOfUser.gpus, leastOfUser.jobs = cmp.Or(s.commonLimit.gpus, leastOfUser.gpus), cmp.Or(s.commonLimit.jobs, leastOfUser.jobs)

	keepsToCommon := s.keepsTo(func(*group) int64 { return s.commonLimit.gpus })
	for _, g := range s.groups {
		var least usage
		if g.kind == metrics.OfUser {
			least = leastOfUser
			if keepsToCommon(g) {
				g.ceiling, g.stated = min(g.ceiling, s.commonLimit.gpus), min(g.stated, s.commonLimit.gpus)
			}
			g.adoptCommonLimit(s.commonLimit)
		}
		if g.limitsGPUs && g.peak.gpus >= least.gpus {
			g.bound.gpus = g.peak.gpus
		}
		if g.limitsJobs && g.peak.jobs >= least.jobs {
			g.bound.jobs = g.peak.jobs
		}
	}
}

// heaviestLimit joins the groups with the same peak, since one rule of a site often limits every user. It returns nil
// if no group of the kind has a bound.
func (a *Audit) heaviestLimit(s *sweep, kind metrics.LimitKind) *metrics.RecordedLimit {
	type bound struct {
		kind metrics.LimitKind
		usage
	}
	var bounds []bound
	seconds, groups := map[bound]float64{}, map[bound][]*group{}
	add := func(b bound, g *group) {
		// The waiting at a raised limit counts for the common one, which is so named first.
		own, common := b, s.commonLimit
		switch {
		case kind != metrics.OfUser:
		case b.gpus > 0 && common.gpus > 0:
			b.gpus = common.gpus
		case b.jobs > 0 && common.jobs > 0:
			b.jobs = common.jobs
		}

		seconds[b] += g.limited - g.atQuota
		if b == own {
			bounds = lists.AppendNew(bounds, b)
			groups[b] = append(groups[b], g)
		}
	}

	heaviestFirst := func(a, b *group) int { return cmp.Compare(b.limited, a.limited) }
	for _, g := range slices.SortedStableFunc(slices.Values(s.groups), heaviestFirst) {
		if g.kind == kind && g.bound.gpus > 0 {
			add(bound{g.kind, usage{gpus: g.peak.gpus}}, g)
		}
		if g.kind == kind && g.bound.jobs > 0 {
			add(bound{g.kind, usage{jobs: g.peak.jobs}}, g)
		}
	}
	if bounds == nil {
		return nil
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

	if kind == metrics.OfUser {
		limit.Exceptions = s.exceptionsTo(b.usage)
	}
	limit.OfArrays = limit.Kind == metrics.OfUser && limit.Jobs > 0 && s.limitsOnlyArrays()

	// Each queue has a quota of its own, as each array has its limit, and lifting one leaves the waiting at the others.
	var atLimits float64
	for _, g := range s.groups {
		atLimits += g.limited - g.atQuota
	}
	for _, other := range bounds {
		isFurther := other != b && 10*seconds[other] > atLimits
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
