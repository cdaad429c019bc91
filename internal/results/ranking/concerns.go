package ranking

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A concern is something that matters more than the verdict on the rows, and so takes its place in the headline.

type concern int

const (
	noConcern   concern = iota
	missedWaits         // the replay lacks most of the recorded waiting, or its main cause
	noRealWaits         // packing only shortens waits, and the log has none
	oneBurst            // it has most of the real waiting
	tooFewGPUs          // the cluster is overloaded even with the recommendation
)

// concern returns the first that applies.
func (s *Steps) concern() concern {
	facts := s.facts()
	switch {
	case LacksRealCause(facts.RecordedWaiting, facts.MissedWaitSeconds, s.All[0].amount("wait.mean_seconds")), s.mayLackQuotas():
		return missedWaits
	case facts.HardlyWaited && s.Recommended.isNegligible(s.Recommended.amount(metrics.WorkDelay)): // otherwise the log is of a larger cluster
		return noRealWaits
	case s.StaysOverloaded():
		return tooFewGPUs
	case facts.Burst != nil && !s.NeedsChange():
		return oneBurst
	}
	return noConcern
}

// LeadsWithChange reports whether the Headline recommends one.
func (s *Steps) LeadsWithChange() bool { return s.NeedsChange() && s.concern() == noConcern }

// mayLackQuotas reports whether one pool gives under half of a mean wait that the site has stated, while the log has several queues.
func (s *Steps) mayLackQuotas() bool {
	const tenMinutes = 600
	facts := s.facts()
	isFarTooShort := facts.MissedWaitSeconds > max(tenMinutes, 2*s.All[0].amount("wait.mean_seconds"))
	return facts.PoolsQueues && facts.RecordedWaiting == nil && !s.IsConditional() && isFarTooShort
}

// LacksRealCause reports whether a replay that matches poorly has under a fifth of the recorded mean wait, both in seconds, or lacks
// the main cause of that waiting. That no change helps then says little about the real scheduler. waiting may be nil.
func LacksRealCause(waiting *metrics.RecordedWaiting, recorded, simulated float64) bool {
	const share, tenMinutes, halfHour = 0.2, 600, 1800
	if waiting != nil && waiting.Detail != nil && recorded < tenMinutes && waiting.Detail.P95Seconds < halfHour { // nobody looks into such waits
		return false
	}
	return simulated < share*recorded || waiting != nil && waiting.InOrder || waiting.LeadingOrRest() != nil
}

// MissesRecordedWaits reports whether the Headline is about real waiting that the replay lacks.
func (s *Steps) MissesRecordedWaits() bool { return s.concern() == missedWaits }

// MissedWaiting returns the real waiting if the Headline is about that, and otherwise nil.
func (s *Steps) MissedWaiting() *metrics.RecordedWaiting {
	if !s.MissesRecordedWaits() {
		return nil
	}
	return s.facts().RecordedWaiting
}

// RecordedPeaks returns those at which the groups of the log waited, if the Headline is about them. Otherwise it is nil.
func (s *Steps) RecordedPeaks() *metrics.Peaks {
	if waiting := s.MissedWaiting(); waiting != nil {
		return waiting.Peaks
	}
	return nil
}

func (s *Steps) concernClause() string {
	switch s.concern() {
	case missedWaits:
		return s.missedWaitsClause()
	case noRealWaits:
		return "change nothing: the real jobs hardly waited, as if pods were packed already"
	case oneBurst:
		return BurstRemedy(s.facts().Burst)
	}
	return "more GPUs are the largest lever, as the cluster is overloaded: " + delaysClause(s.Recommendation.Before)
}

// BurstRemedy is an imperative clause that keeps a site from buying nodes for one day of one user.
func BurstRemedy(b *metrics.RecordedBurst) string {
	jobs, share := text.Count(b.Jobs, "job"), " had "+text.Number(100*b.Share, 0)+"% of the real waiting"
	if b.Limit == nil {
		return "do not buy nodes for one burst: " + jobs + " of user " + b.User + share + ", and the others' p95 wait was " + tableprint.Rounded(b.OthersP95Seconds)
	}
	return "limit user " + b.User + " to " + text.Trimmed(b.Limit.GPUs, 3) + " GPUs: their burst of " + jobs + share +
		". The others' p95 wait would be " + fromTo(b.OthersP95Seconds, b.Limit.OthersP95Seconds) + ", and the burst would take longer"
}

// missedWaitsClause says what the log itself shows, since the replay lacks most of its waiting.
func (s *Steps) missedWaitsClause() string {
	waiting := s.facts().RecordedWaiting
	if s.mayLackQuotas() {
		return "first give the limits of the queues with --quotas: as one pool, they would wait " + rounded(s.All[0], "wait.mean_seconds") +
			" on average, and the real mean was " + tableprint.Rounded(s.facts().MissedWaitSeconds)
	}
	if waiting == nil {
		return "the real waits have a cause that this replay lacks, such as limits or fewer nodes: here, " + lateBy(metrics.WorkDelay, s.All[0])
	}

	return RealCause(waiting, s.facts().MissedWaitSeconds, s.All[0].amount("wait.mean_seconds"))
}

// RealCause is an imperative clause on the waiting of a log that a replay lacks. The two mean waits are in seconds.
func RealCause(waiting *metrics.RecordedWaiting, recorded, simulated float64) string {
	switch {
	case waiting.InOrder:
		return metrics.LetJobsPass + ": none in the log did, and the mean wait falls from " + tableprint.Rounded(recorded) + " to " + tableprint.Rounded(simulated)
	case waiting.IsAtStatedQuotas():
		return "check the quotas, which may be smaller than stated: " + text.Number(100*waiting.QuotaShare, 0) + "% of the real waiting was at them"
	case waiting.IsMostlyForNodes():
		return "look at the size of the cluster first: " + realShareOfNodes(waiting) + " for lack of nodes"
	}
	return OtherCause(waiting)
}

// OtherCause is the CauseClause of what leads some waiting, or else of its largest cause.
func OtherCause(waiting *metrics.RecordedWaiting) string {
	if cause := waiting.LeadingOrRest(); cause != nil {
		return CauseClause(waiting, cause)
	}
	if named := waiting.Named(); len(named) > 0 {
		return CauseClause(waiting, &named[0])
	}
	return realShareOfNodes(waiting) + " for lack of nodes, and no other cause stands out"
}

// CauseClause states a cause of some waiting. It adds a warning if that is a limit which holds back one heavy user.
func CauseClause(waiting *metrics.RecordedWaiting, cause *metrics.Cause) string {
	l := waiting.ProtectingLimit()
	switch {
	case l == nil || !cause.Is(metrics.CauseLimit):
		return cause.Clause()
	case l.Raised != nil:
		return fmt.Sprintf("%s. At %s GPUs, the p95 wait of %s would be about %s, and that of the other users %s", cause.Clause(), text.Trimmed(l.Raised.GPUs, 3),
			tableprint.Rounded(cause.Evidence.P95Seconds), tableprint.Rounded(l.Raised.P95Seconds), fromTo(*l.OthersP95Seconds, l.Raised.OthersP95Seconds))
	}
	return fmt.Sprintf("%s. Do not remove the limit: the other users' p95 wait of %s could rise towards %s", cause.Clause(),
		tableprint.Rounded(*l.OthersP95Seconds), tableprint.Rounded(*waiting.ReplayP95Seconds))
}

// fromTo continues a clause on what a wait would be. The waits are in seconds.
func fromTo(before, after float64) string {
	if tableprint.Rounded(before) == tableprint.Rounded(after) {
		return "still " + tableprint.Rounded(before)
	}
	return tableprint.Rounded(after) + " instead of " + tableprint.Rounded(before)
}

// WithExplainedMatch returns the findings of a brief that leads with some waiting, which may be nil. If the log shows its cause,
// a poor match is its consequence, and must not read as a doubt about it.
func WithExplainedMatch(findings notice.Findings, waiting *metrics.RecordedWaiting) notice.Findings {
	return lists.Map(findings, func(n notice.Note) notice.Note {
		_, figures, _ := strings.Cut(n.Brief(), ": ")
		switch {
		case n.Code != notice.PoorMatch || waiting == nil:
		case waiting.InOrder: // the headline has the figures
			return n.WithShort("The replay already lets jobs pass, so it shows the waits after that change.")
		case waiting.Leading() != nil && strings.Contains(figures, " wait "):
			return n.WithShort("The replay lacks that cause: %s", strings.Replace(figures, "its ", "the real ", 1))
		}
		return n
	})
}

func realShareOfNodes(waiting *metrics.RecordedWaiting) string {
	return text.Number(100*waiting.NodesShare, 0) + "% of the real waiting was"
}
