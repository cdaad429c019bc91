package audit

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file names the causes of the waiting that was neither for nodes nor at a stated quota.

const (
	leastShare    = 0.2              // of all waiting, from which a cause is named
	refutingUsers = 3                // who exceed a user's peak, and so show that the site has no such limit
	schedulerLag  = 3 * 60           // seconds from an end to the start that it allows
	shortestLevel = 2 * secondsOfDay // for which the use must stay low to suggest fewer nodes
)

// table has the hypotheses. Those with the more specific evidence come first. A new row needs a real log that shows its cause.
// None is for dependencies: whatever holds a batch back, its jobs start as others of their user end.
var table = []struct {
	kind metrics.CauseKind
	test func(*inquiry) *finding // nil if the log refutes the hypothesis
}{
	{metrics.CauseLimit, limitRow(metrics.OfUser)},
	{metrics.CauseLimit, limitRow(metrics.OfQueue)},
	{metrics.CauseLimit, limitRow(metrics.OfAccount)},
	{metrics.CauseLimit, limitRow(metrics.OfQOS)},
	{metrics.CauseDailyRule, (*inquiry).dailyRule},
	{metrics.CauseOutage, (*inquiry).outage},
	{metrics.CauseSlowStart, (*inquiry).slowStartUp},
	{metrics.CauseFewerNodes, (*inquiry).fewerNodes},
	{metrics.CauseLiftedLimit, (*inquiry).formerLimit},
	{metrics.CauseReservation, (*inquiry).reservation},
	{metrics.CausePartOfNode, (*inquiry).partOfNode},
	{metrics.CauseHungGangs, (*inquiry).hungGangs},
	{metrics.CauseStrictOrder, (*inquiry).strictOrder},
}

// An inquiry applies the table to one log.
type inquiry struct {
	*Audit
	sweep *sweep
	jobs  []*job   // the measured ones
	open  []Causes // of each of those, the seconds that no cause has explained yet
	all   float64  // seconds of waiting
}

// A finding is a hypothesis that the log does not refute.
type finding struct {
	evidence metrics.CauseDetail
	explains func(j *job, open Causes) Causes // returns a part of open

	isSuspicion bool      // see suspicions.go
	absences    []Absence // that the finding takes for granted
}

// isStated reports whether the absences that a site has stated have at least half of the GPU time of those of a finding.
// The match of the replay shows whether they are too small.
func (f *finding) isStated(stated []Absence) bool {
	var missing, covered float64
	for _, found := range f.absences {
		missing += float64(float64(found.GPUs) * (found.To - found.From))
		for _, s := range stated {
			covered += float64(float64(min(s.GPUs, found.GPUs)) * max(0, min(s.To, found.To)-max(s.From, found.From)))
		}
	}
	return covered > 0 && 2*covered >= missing
}

// findCauses sets Causes, Unexplained and Detail, and reports whether a cause is only a suspicion. It names none such unless it may suspect.
func (a *Audit) findCauses(s *sweep, maySuspect bool) (suspects bool) {
	a.Causes, a.Detail = []metrics.Cause{}, nil
	q := newInquiry(a, s)
	if q.all == 0 {
		return false
	}

	// 1. Each row may explain the seconds that the causes above it have left, so a second counts once.
	for _, row := range table {
		if row.kind != metrics.CauseLimit && a.mayEndAtQuotas(s) {
			a.isPartial = true
			break
		}

		found := row.test(q)
		if found == nil || found.isSuspicion && !maySuspect {
			continue
		}

		// A limit for users hides much of the waiting at a quota, which decides the waits once that limit is raised.
		share, least := q.shareOf(found.explains), leastShare
		if found.evidence.Limit.IsQuota() {
			least *= max(0.5, 1-a.UserLimitShare)
		}
		if share < least {
			continue
		}

		suspects = suspects || found.isSuspicion
		explained := make([]Causes, len(q.jobs))
		for i, j := range q.jobs {
			explained[i] = found.explains(j, q.open[i])
			q.open[i].add(explained[i], -1)
		}
		found.evidence.IsStated = found.isStated(a.log.StatedAbsences)
		a.Causes = append(a.Causes, metrics.NewCause(row.kind, min(1, share), q.withWaits(found.evidence, explained)))
	}
	slices.SortStableFunc(a.Causes, func(x, y metrics.Cause) int { return cmp.Compare(y.Share, x.Share) })

	if a.isPartial {
		return
	}

	// 2. The rest is unexplained, and gets only some jobs to look up.
	a.Unexplained = q.unexplained()

	switch {
	case len(a.Causes) > 0:
		a.Detail = &a.Causes[0].Evidence
	case a.Unexplained != nil && a.Unexplained.Share >= leastShare:
		a.Detail = &a.Unexplained.Evidence
	}
	return suspects
}

// mayEndAtQuotas reports whether the caller needs no causes beyond the limits that have been named. The other rows cannot change
// those limits, unless they decide whether the log begins behind a backlog.
func (a *Audit) mayEndAtQuotas(s *sweep) bool {
	isQuota := func(c metrics.Cause) bool { return c.Evidence.Limit.IsQuota() }
	return a.log.endsAtQuotas && slices.ContainsFunc(a.Causes, isQuota) && a.earlierBacklog(s) == 0
}

func newInquiry(a *Audit, s *sweep) *inquiry {
	q := &inquiry{Audit: a, sweep: s, open: slices.Clone(a.waits), all: lists.Sum(lists.Map(a.waits, Causes.sum))}
	for i := range s.jobs {
		if !s.jobs[i].Unmeasured {
			q.jobs = append(q.jobs, &s.jobs[i])
		}
	}
	if a.StatesOrder {
		for i := range q.open {
			q.open[i].countRoomAsNodes()
		}
	}
	return q
}

// shareOf returns the part of all waiting that a finding.explains takes from the open seconds.
func (q *inquiry) shareOf(explains func(*job, Causes) Causes) float64 {
	var seconds float64
	for i, j := range q.jobs {
		seconds += explains(j, q.open[i]).sum()
	}
	return seconds / q.all
}

// isTooSmall reports whether a cause that explains at most some waiting would stay unnamed. A row asks this before it gathers
// costly evidence, such as another audit.
func (q *inquiry) isTooSmall(explains func(*job, Causes) Causes) bool {
	return q.shareOf(explains) < leastShare
}

// withWaits adds the p95 wait to some evidence, with and without the explained seconds of each job.
func (q *inquiry) withWaits(evidence metrics.CauseDetail, explained []Causes) metrics.CauseDetail {
	rest := make([]float64, len(q.waits))
	for i, wait := range q.waits {
		rest[i] = wait.sum() - explained[i].sum() + explained[i].whileFull
	}
	evidence.P95Seconds = q.P95()
	evidence.RestP95Seconds = p95Of(rest)

	if recovery := evidence.Recovery(); recovery != nil {
		evidence.RestP95Seconds = recovery.P95SinceSeconds
	}
	return evidence
}

// allWithRoom is the finding.explains of a cause that reaches every job.
func allWithRoom(_ *job, open Causes) Causes { return Causes{Held: open.Held} }

// withRoomBetween is that of a cause which lasted from one time to another.
func withRoomBetween(begin, end float64) func(*job, Causes) Causes {
	return func(j *job, open Causes) Causes {
		overlap := max(0, min(end, j.Start)-max(begin, j.Submit))
		return Causes{Held: min(open.Held, overlap)}
	}
}
