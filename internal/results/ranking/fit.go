package ranking

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file says how much of today's work fits after a change. A replay submits the same jobs whatever happens to them, but a
// real team uses most of what it has. So a cut costs it work rather than waiting, and it may fill a raise.

const (
	leastUnfit = 0.01 // a smaller share of work counts as fitting
	busyShare  = 0.8  // of its quota; a team that uses more may fill further GPUs too
)

// A fit sets the use of GPUs before a change against the GPUs after it.
type fit struct {
	// shortfalls has the whole cluster first, and then the teams and the shared queues that lose most GPUs.
	shortfalls []answer.Shortfall
	shares     map[string]float64 // of each team's work that no longer fits
	mayFill    []busyTeam         // in the order of their names
	givesMore  bool               // some queue has a higher quota or may borrow more, or a limit of Slurm is higher
}

// A busyTeam has used a share of its quota on average, since its first job.
type busyTeam struct {
	name  string
	share float64
}

// fitOf returns nil if a side has not measured its room.
func fitOf(before, after *Candidate) *fit {
	if len(before.Runs) == 0 || len(after.Runs) == 0 || before.Runs[0].Room == nil || after.Runs[0].Room == nil {
		return nil
	}
	was, is := supplyOf(before), supplyOf(after)
	f := &fit{shares: map[string]float64{}}
	if log := after.Runs[0].Log; was.Uses == nil || is.Uses == nil || log != nil && log.Period != nil && log.Period.IsShort {
		return f
	}
	f.mayFill = busyTeamsWithMore(was, is)
	f.givesMore = is.GPUs > was.GPUs || slices.ContainsFunc(was.Quotas, func(q metrics.QuotaRoom) bool { return is.hasMoreThan(q) }) ||
		slices.ContainsFunc(was.Limits, is.raises)

	// 1. Divide the GPUs of each side among today's use. Only what the change takes away counts.
	uses := usesToFit(was.Uses, is.Uses)
	had, has := was.divide(uses), is.divide(uses)
	var cluster tallyOfFit
	ofTeam, ofQueue := map[string]*tallyOfFit{}, map[string]*tallyOfFit{}
	for i, u := range uses {
		for _, t := range []*tallyOfFit{&cluster, tallyIn(ofTeam, u.Team), tallyIn(ofQueue, u.Queue)} {
			t.used, t.had, t.has = t.used+u.GPUs, t.had+had[i], t.has+has[i]
		}
	}
	for _, u := range is.Uses {
		for _, t := range []*tallyOfFit{&cluster, tallyIn(ofTeam, u.Team), tallyIn(ofQueue, u.Queue)} {
			t.replayed += u.GPUs
		}
	}

	// 2. The cluster itself may be too small.
	cluster.had, cluster.has = min(cluster.used, was.GPUs), min(cluster.used, is.GPUs)
	if cluster.share() > 0 {
		f.shortfalls = append(f.shortfalls, cluster.shortfall(answer.OfCluster, ""))
	}

	// 3. A team is short if its own quota is too small, even on today's nodes. If several teams share too small a queue or
	// cluster, the scheduler decides whose work is left, so only that queue or cluster is known to be short.
	is.GPUs = max(is.GPUs, was.GPUs)
	byQuota := is.divide(uses)
	_, boundBy := is.withinLimits(uses)
	var parts []answer.Shortfall
	for i, u := range uses {
		team, queue := ofTeam[u.Team], ofQueue[u.Queue]
		f.shares[u.Team] = team.share()
		if had[i]-byQuota[i] < leastUnfit*u.GPUs || u.GPUs == 0 {
			continue
		}

		// What is too small is the queue, or else a limit of Slurm.
		shared, isWithin := queue.shortfall(answer.OfQueue, u.Queue), func(other metrics.TeamUse) bool { return other.Queue == u.Queue }
		if limit := boundBy[i]; limit != nil {
			shared, isWithin = shortfallOfLimit(limit, uses, is.Uses, had, has), limit.Covers
		}
		isShared := u.Team == "" || slices.ContainsFunc(uses, func(other metrics.TeamUse) bool { return other.Team != u.Team && isWithin(other) })
		switch {
		case isShared && shared.Share > 0:
			parts = append(parts, shared)
		case !isShared && team.share() > 0:
			parts = append(parts, team.shortfall(answer.OfTeam, u.Team))
		}
	}
	slices.SortStableFunc(parts, func(a, b answer.Shortfall) int { return cmp.Compare(b.UsedGPUs-b.GPUs, a.UsedGPUs-a.GPUs) })
	f.shortfalls = append(f.shortfalls, lists.Distinct(parts)...)
	return f
}

// A tallyOfFit has the GPUs of a team, a queue or the cluster.
type tallyOfFit struct {
	used     float64 // today
	had, has float64 // the part of used for which there is room before and after the change
	replayed float64 // in use after the change
}

func tallyIn(tallies map[string]*tallyOfFit, name string) *tallyOfFit {
	if tallies[name] == nil {
		tallies[name] = &tallyOfFit{}
	}
	return tallies[name]
}

// share returns the part of the use that no longer fits. It is 0 if the replay does as much work as before, because the
// scheduler then has GPUs that the quotas do not show.
func (t *tallyOfFit) share() float64 {
	least := leastUnfit * t.used
	if t.used == 0 || t.had-t.has < least || t.used-t.replayed < least/2 {
		return 0
	}
	return 1 - t.has/t.used
}

func (t *tallyOfFit) shortfall(of answer.ShortfallKind, name string) answer.Shortfall {
	return answer.Shortfall{Of: of, Name: name, UsedGPUs: t.used, GPUs: t.has, Share: t.share()}
}

// usesToFit returns today's use in the queues that the teams have after a change. A team that then submits less work needs
// fewer GPUs. More work does not count, because nobody has seen it run.
func usesToFit(before, after []metrics.TeamUse) (uses []metrics.TeamUse) {
	sum := func(some []metrics.TeamUse) (all metrics.TeamUse) {
		for _, u := range some {
			all.GPUs, all.SubmittedGPUHours = all.GPUs+u.GPUs, all.SubmittedGPUHours+u.SubmittedGPUHours
		}
		return all
	}
	part := func(some, all float64) float64 {
		if some >= all {
			return 1
		}
		return some / all
	}

	for _, is := range lists.GroupBy(after, func(u metrics.TeamUse) string { return u.Team }) {
		was := lists.Filter(before, func(u metrics.TeamUse) bool { return u.Team == is[0].Team })
		keepsQueues := slices.EqualFunc(was, is, func(a, b metrics.TeamUse) bool { return a.Queue == b.Queue && a.Class == b.Class })
		allBefore, allAfter := sum(was), sum(is)
		for i, u := range is {
			if keepsQueues {
				u.GPUs = was[i].GPUs * part(u.SubmittedGPUHours, was[i].SubmittedGPUHours)
			} else {
				u.GPUs = allBefore.GPUs * u.SubmittedGPUHours / max(allBefore.SubmittedGPUHours, allAfter.SubmittedGPUHours, math.SmallestNonzeroFloat64)
			}
			uses = append(uses, u)
		}
	}
	return uses
}

// A supply is the room of a candidate, with only the quotas that its policy keeps.
type supply struct {
	metrics.Room
	borrowsAnyGPU bool
}

func supplyOf(c *Candidate) supply {
	s := supply{*c.Runs[0].Room, c.setup().BorrowsAnyGPU}
	s.Quotas = lists.Filter(s.Quotas, func(q metrics.QuotaRoom) bool {
		standsForCluster := q.GPUs >= s.GPUs && q.Cohort == ""
		return !standsForCluster && !c.setup().IgnoresQuotas() && !c.setup().LiftsQuotas
	})
	if c.setup().IgnoresSlurmLimits() {
		s.Limits = nil
	}
	return s
}

// quotaOf returns nil for a queue that does not limit GPUs.
func (s supply) quotaOf(queue string) *metrics.QuotaRoom {
	return lists.Find(s.Quotas, func(q *metrics.QuotaRoom) bool { return q.Queue == queue && queue != "" })
}

// divide returns the GPUs that each use gets, within the limits of Slurm. Every queue gets its quota first. Those that can borrow
// then share the GPUs that the others leave unused, in proportion to what each still lacks.
func (s supply) divide(uses []metrics.TeamUse) []float64 {
	uses, _ = s.withinLimits(uses)
	type claim struct{ wanted, own, borrowed float64 }
	claims := map[string]*claim{}
	var all []*claim
	for _, u := range uses {
		if claims[u.Queue] == nil {
			claims[u.Queue] = &claim{}
			all = append(all, claims[u.Queue])
		}
		c := claims[u.Queue]
		c.wanted += u.GPUs
		c.own = c.wanted
	}

	// 1. Each queue uses its own quota, and then lends or asks for the difference.
	spare, asked := map[string]float64{}, map[string]float64{} // by cohort
	for _, q := range s.Quotas {
		c := cmp.Or(claims[q.Queue], &claim{})
		c.own = min(c.wanted, q.GPUs)
		if q.CanBorrow() {
			c.borrowed = atMost(c.wanted-c.own, q.BorrowingLimit)
		}
		spare[q.Cohort] += atMost(q.GPUs-c.own, q.LendingLimit)
		asked[q.Cohort] += c.borrowed
	}

	// 2. Kueue lends only the quotas of a cohort, whereas the other schedulers lend any free GPU.
	for _, q := range s.Quotas {
		if c := claims[q.Queue]; c != nil && !s.borrowsAnyGPU && asked[q.Cohort] > spare[q.Cohort] {
			c.borrowed *= spare[q.Cohort] / asked[q.Cohort]
		}
	}

	// 3. The nodes may have fewer GPUs than the quotas.
	var own, borrowed float64
	for _, c := range all {
		own, borrowed = own+c.own, borrowed+c.borrowed
	}
	ofOwn, ofBorrowed := 1.0, 1.0
	if own > s.GPUs {
		ofOwn, ofBorrowed = s.GPUs/own, 0
	} else if own+borrowed > s.GPUs {
		ofBorrowed = (s.GPUs - own) / borrowed
	}
	return lists.Map(uses, func(u metrics.TeamUse) float64 {
		if u.GPUs == 0 {
			return 0
		}
		c := claims[u.Queue]
		return u.GPUs / c.wanted * (float64(ofOwn*c.own) + float64(ofBorrowed*c.borrowed))
	})
}

// atMost accepts a nil limit.
func atMost(gpus float64, limit *float64) float64 {
	if limit == nil {
		return gpus
	}
	return min(gpus, *limit)
}

// hasMoreThan reports whether the queue of an earlier quota now has a higher quota or none, or may borrow more.
func (s supply) hasMoreThan(was metrics.QuotaRoom) bool {
	is := s.quotaOf(was.Queue)
	if is == nil {
		return was.Queue != "" && was.GPUs < s.GPUs
	}
	reach := func(q metrics.QuotaRoom) float64 {
		if !q.CanBorrow() {
			return q.GPUs
		}
		return q.GPUs + atMost(math.Inf(1), q.BorrowingLimit)
	}
	return reach(*is) > reach(was) || reach(*is) == reach(was) && is.GPUs > was.GPUs
}

// busyTeamsWithMore returns the teams that use most of the quota of some queue before a change, and get more in that queue.
func busyTeamsWithMore(was, is supply) (teams []busyTeam) {
	for _, uses := range lists.GroupBy(was.Uses, func(u metrics.TeamUse) string { return u.Team }) {
		var used, quota float64
		for _, inQueue := range lists.GroupBy(uses, func(u metrics.TeamUse) string { return u.Queue }) {
			if q := was.quotaOf(inQueue[0].Queue); q != nil && is.hasMoreThan(*q) {
				used, quota = used+gpusSinceFirstJob(inQueue), quota+q.GPUs
			}
		}
		for _, limit := range was.Limits {
			if own := gpusSinceFirstJob(lists.Filter(uses, limit.Covers)); used <= busyShare*quota && own > busyShare*limit.GPUs && is.raises(limit) {
				used, quota = own, limit.GPUs
			}
		}
		if uses[0].Team != "" && quota > 0 && used > busyShare*quota {
			teams = append(teams, busyTeam{uses[0].Team, used / quota})
		}
	}
	return teams
}

// gpusSinceFirstJob is gpusOf for a team that may have begun within the window. A short burst at its end shows no lasting use.
func gpusSinceFirstJob(uses []metrics.TeamUse) float64 {
	late := 0.75
	for _, u := range uses {
		late = min(late, u.LateShare)
	}
	return gpusOf(uses) / (1 - late)
}

// isShort reports whether a team's own quota is too small for its work. f may be nil.
func (f *fit) isShort(team string) bool {
	return f != nil && slices.ContainsFunc(f.shortfalls, func(s answer.Shortfall) bool { return s.Of == answer.OfTeam && s.Name == team })
}

// UnfitGPUs returns the most GPUs of today's mean use that a team, a queue or the cluster lacks after a change, or 0.
func UnfitGPUs(today, after *Candidate) (most float64) {
	if f := fitOf(today, after); f != nil {
		for _, s := range f.shortfalls {
			most = max(most, s.UsedGPUs-s.GPUs)
		}
	}
	return most
}

// GivesMoreGPUs reports whether a change adds nodes, raises a quota, or lets a queue borrow more.
func GivesMoreGPUs(today, after *Candidate) bool {
	f := fitOf(today, after)
	return f != nil && f.givesMore
}
