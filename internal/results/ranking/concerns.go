package ranking

import (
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
	return simulated < share*recorded || waiting.Remedy() != ""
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

	return RealCause(waiting, s.facts().MissedWaitSeconds, s.All[0].amount("wait.mean_seconds")) + s.ifPacked()
}

// ifPacked continues a clause on the p95 wait of the replay, if packing halves that. The cause hides whether the site packs already.
func (s *Steps) ifPacked() string {
	const p95 = "wait.p95_seconds"
	waiting := s.facts().RecordedWaiting
	hasPacking := len(s.All) > 1 && s.All[1].Step() == metrics.PackingStep
	if !hasPacking || !citesReplay(waiting) || waiting.InOrder || waiting.ProtectingLimit() != nil {
		return ""
	}
	row := s.All[1]
	if s.IsConditional() && len(s.All) > 2 && s.All[2].amount(p95) < row.amount(p95) { // the site may admit whole gangs too
		row = s.All[2]
	}
	if spread, packed := s.All[0].amount(p95), row.amount(p95); packed > spread || !DifferTwofold(packed, spread) {
		return ""
	}
	if waiting.Detail.Limit.IsQuota() { // the row lacks the other quotas too
		return ", or " + rounded(row, p95) + " with no quotas and packed pods"
	}
	return ", or " + rounded(row, p95) + " if pods are packed"
}

// citesReplay reports whether other causes than nodes have most of some waiting, or a daily rule leads, and the replay has a clearly shorter p95 wait.
func citesReplay(w *metrics.RecordedWaiting) bool {
	if w.Detail.Recovery() != nil || w.Detail.FewJobs() != nil { // those have figures of their own
		return false
	}
	isMainCause := w.OtherShare > 0.5 || w.IsHeldByDailyRule()
	return w.Detail != nil && isMainCause && w.ReplayP95Seconds != nil && *w.ReplayP95Seconds < clearShare*w.Detail.P95Seconds
}

// p95WithoutCause words RecordedWaiting.P95WithoutCause.
func p95WithoutCause(w *metrics.RecordedWaiting) string {
	low, high := w.P95WithoutCause()
	if !FarApart(low, high) {
		return "about " + tableprint.Rounded(high)
	}
	return text.Span([]float64{low, high}, tableprint.Rounded)
}

// P95Left words the p95 wait without the cause of some waiting's Detail, as OtherCause does if it has that figure. The replay lacks the
// lesser causes too, so it cannot lower the figure for one of those. The result is "" if the wait may not fall.
func P95Left(w *metrics.RecordedWaiting) string {
	_, left := w.P95WithoutCause()
	if few := w.Detail.FewJobs(); few != nil {
		left = few.OthersP95Seconds
	} else if recovery := w.Detail.Recovery(); recovery != nil {
		left = recovery.P95SinceSeconds
	}

	switch {
	case citesReplay(w):
		return p95WithoutCause(w)
	case left >= w.Detail.P95Seconds, w.Detail.Limit != nil: // the jobs that a limit has held would delay the others
		return ""
	}
	return "about " + tableprint.Rounded(left)
}

// RealCause is an imperative clause on the waiting of a log that a replay lacks. The two mean waits are in seconds.
func RealCause(waiting *metrics.RecordedWaiting, recorded, simulated float64) string {
	switch {
	case waiting.InOrder:
		return waiting.Remedy() + ": none in the log did, and the mean wait falls from " + tableprint.Rounded(recorded) + " to " + tableprint.Rounded(simulated)
	case waiting.IsAtStatedQuotas():
		return "check the quotas, which may be smaller than stated: " + text.Number(100*waiting.QuotaShare, 0) + "% of the real waiting was at them"
	case waiting.IsMostlyForNodes():
		return "look at the size of the cluster first: " + realShareOfNodes(waiting) + " for lack of nodes"
	}
	return OtherCause(waiting)
}

// OtherCause is an imperative clause on the largest cause of real waiting that more nodes do not remove, with what is at stake.
func OtherCause(waiting *metrics.RecordedWaiting) string {
	if l := waiting.ProtectingLimit(); l != nil {
		return protectingLimitClause(waiting, l)
	}

	stake := "only " + realShareOfNodes(waiting) + " clearly for lack of nodes"
	switch d := waiting.Detail; {
	case d.Recovery() != nil:
		stake = "the real p95 wait fell from " + tableprint.Rounded(d.Recovery().P95BeforeSeconds) + " to " + tableprint.Rounded(d.RestP95Seconds)
	case d.FewJobs() != nil:
		stake = "just " + text.Count(d.FewJobs().Jobs, "job") + " had " + text.Number(100*d.FewJobs().Share, 0) + "% of the real waiting, and " +
			text.Number(100*waiting.NodesShare, 0) + "% was for nodes"
	case citesReplay(waiting):
		stake = "without that cause, the p95 wait of " + tableprint.Rounded(d.P95Seconds) + " would be " + p95WithoutCause(waiting)
	case d != nil:
		stake = text.Number(100*waiting.CauseShare, 0) + "% of the real waiting was " + waiting.CauseWords() + ", and " + text.Number(100*waiting.NodesShare, 0) + "% for nodes"
	case waiting.NodesShare < 0.005:
		stake = "none of the real waiting was clearly for lack of nodes"
	}
	return waiting.OtherRemedy() + ": " + stake
}

// protectingLimitClause never advises to remove a limit that holds back one heavy user. If the limit also causes the p95 wait, a
// higher one can spare most of that before the others notice it.
func protectingLimitClause(waiting *metrics.RecordedWaiting, l *metrics.RecordedLimit) string {
	risk := tableprint.Rounded(*l.OthersP95Seconds) + " could rise towards " + tableprint.Rounded(*waiting.ReplayP95Seconds)
	if !citesReplay(waiting) {
		return "keep the limit of " + l.Bound() + ", which mainly holds back user " + l.Names[0] + ": without it, the others' p95 wait of " + risk
	}
	if r := l.Raised; r != nil {
		return "raise the limit at which user " + l.Names[0] + " waits from " + text.Trimmed(l.GPUs, 3) + " to " + text.Trimmed(r.GPUs, 3) + " GPUs: the p95 wait of " +
			tableprint.Rounded(waiting.Detail.P95Seconds) + " would be about " + tableprint.Rounded(r.P95Seconds) + ", and that of the other users " + fromTo(*l.OthersP95Seconds, r.OthersP95Seconds)
	}
	return "raise the limit of " + l.Bound() + " in steps, and do not remove it: user " + l.Names[0] + " waits at it, which causes the p95 wait of " +
		tableprint.Rounded(waiting.Detail.P95Seconds) + ", but without it the others' " + risk
}

// fromTo continues a clause on what a wait would be. The waits are in seconds.
func fromTo(before, after float64) string {
	if tableprint.Rounded(before) == tableprint.Rounded(after) {
		return "still " + tableprint.Rounded(before)
	}
	return tableprint.Rounded(after) + " instead of " + tableprint.Rounded(before)
}

// BeforeBuying is a sentence for an answer on sizes, if the log matches poorly and its jobs did not mainly wait for nodes. Otherwise it is "".
func (s *Steps) BeforeBuying() string {
	waiting := s.facts().RecordedWaiting
	if !waiting.IsUnclear() || s.MissesRecordedWaits() {
		return ""
	}
	return text.Sentence(BeforeYou("buy", waiting))
}

// BeforeYou is UnclearCause as what to do before an action. It has no such opening if it says to keep some limit.
func BeforeYou(action string, waiting *metrics.RecordedWaiting) string {
	if waiting.ProtectingLimit() != nil {
		return OtherCause(waiting)
	}
	return "before you " + action + ", " + UnclearCause(waiting)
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
		case (waiting.HasPlainCause() || waiting.Detail.IsFragmented() || waiting.IsHeldByDailyRule()) && strings.Contains(figures, " wait "):
			return n.WithShort("The replay lacks that cause: %s", strings.Replace(figures, "its ", "the real ", 1))
		}
		return n
	})
}

// UnclearCause is an imperative clause on real waiting that has no main cause.
func UnclearCause(waiting *metrics.RecordedWaiting) string {
	if waiting.Detail != nil || waiting.Remedy() != "" || waiting.CauseShare > waiting.NodesShare {
		return OtherCause(waiting)
	}
	return "find out why jobs waited: only " + realShareOfNodes(waiting) + " clearly for lack of nodes"
}

func realShareOfNodes(waiting *metrics.RecordedWaiting) string {
	return text.Number(100*waiting.NodesShare, 0) + "% of the real waiting was"
}
