package metrics

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// A RecordedCause is one for which the jobs of a log waited although the cluster had GPUs for them.
type RecordedCause string

// The causes, with the names that they have in an audit.
const (
	WaitedForLimits  RecordedCause = "limits"
	WaitedForOutages RecordedCause = "outages"
	WaitedWithRoom   RecordedCause = "held"
)

var recordedCauses = map[RecordedCause]struct{ words, remedy, briefRemedy string }{
	WaitedForLimits:  {"for quota or another limit", "check the limits of users and queues", "review the limits behind"},
	WaitedForOutages: {"for outages", "look at maintenance and outages", "avoid the outages behind"},
	WaitedWithRoom:   {"while GPUs were free", "look for limits, reservations or drained nodes", "see why GPUs were free in"},
}

// Words follow "waiting".
func (c RecordedCause) Words() string { return recordedCauses[c].words }

// RecordedWaiting sums up the audit of a log. Shares are of all waiting, and the rest is of unclear cause.
type RecordedWaiting struct {
	NodesShare float64       `json:"nodes_share"`
	QuotaShare float64       `json:"quota_share,omitempty"` // at the quotas that the replay has
	OtherShare float64       `json:"other_share"`           // at limits, in outages or while GPUs were free, which no replay has
	OtherCause RecordedCause `json:"other_cause"`           // the largest of those
	CauseShare float64       `json:"cause_share,omitempty"` // of OtherCause

	Detail *CauseDetail `json:"detail,omitempty"` // of OtherCause
	// ReplayP95Seconds is the wait without any such cause. It is nil if unknown.
	ReplayP95Seconds *float64 `json:"replay_p95_seconds,omitempty"`

	InOrder bool   `json:"in_order,omitempty"` // hardly any job started before an earlier one
	Peaks   *Peaks `json:"peaks,omitempty"`    // nil unless the jobs mainly waited at quotas that the replay lacks
}

// Peaks are the most GPUs that each group of a log has used.
type Peaks struct {
	Kind  string   `json:"kind"`  // "partition", "queue", "account" or "namespace"
	Pairs []string `json:"pairs"` // as NAME=GPUS
}

// Flag returns them as the value of --quotas.
func (p *Peaks) Flag() string { return strings.Join(p.Pairs, ",") }

// IsMostlyForNodes reports whether over half of the waiting was. w may be nil.
func (w *RecordedWaiting) IsMostlyForNodes() bool { return w != nil && w.NodesShare > 0.5 }

// RivalsNodes reports whether OtherCause has more than their share, or than a quarter, of some waiting that IsUnclear.
// Less suffices for a few jobs or a daily rule, which cost nothing to look up.
func (w *RecordedWaiting) RivalsNodes() bool {
	return w.CauseShare > min(w.NodesShare, 0.25) || w.Detail.FewJobs() != nil || w.Detail.HasDailyStart()
}

// NodesLead reports whether they are the largest known lever.
func (w *RecordedWaiting) NodesLead() bool {
	return w.IsMostlyForNodes() || !w.RivalsNodes() && w.NodesShare > w.QuotaShare
}

// DwarfsNodes reports whether OtherCause has over twice their share, or most of the waiting.
func (w *RecordedWaiting) DwarfsNodes() bool { return w.CauseShare > min(2*w.NodesShare, 0.5) }

// IsHeldByDailyRule reports whether the log has a DailyStart, and other causes outweigh nodes and quotas. That suffices, as a rule costs
// nothing to change. w may be nil.
func (w *RecordedWaiting) IsHeldByDailyRule() bool {
	return w != nil && w.Detail.HasDailyStart() && w.OtherShare > w.NodesShare+w.QuotaShare
}

// CauseWords follow "waiting", for the part that has CauseShare.
func (w *RecordedWaiting) CauseWords() string {
	switch {
	case w.Detail.HasDailyStart():
		return "for that"
	case w.Detail.ShowsHolds():
		return "while jobs were held"
	}
	return w.OtherCause.Words()
}

// IsAtLimits reports whether the jobs mainly waited at limits that the replay lacks. w may be nil.
func (w *RecordedWaiting) IsAtLimits() bool {
	return w != nil && w.OtherCause == WaitedForLimits && w.CauseShare > 0.5
}

// IsAtStatedQuotas reports whether over half of the waiting was at those that the replay has. w may be nil.
func (w *RecordedWaiting) IsAtStatedQuotas() bool { return w != nil && w.QuotaShare > 0.5 }

// IsAtQuotas is IsAtLimits for those of queues or accounts.
func (w *RecordedWaiting) IsAtQuotas() bool {
	return w.IsAtLimits() && w.Detail != nil && w.Detail.Limit.IsQuota()
}

// HasPlainCause reports whether the jobs mainly waited at limits, in outages, for their own predecessors, for CPUs or memory, for a SlowStart, beside a
// Reservation or below a Ceiling. No fault of a scheduler looks like those. w may be nil.
func (w *RecordedWaiting) HasPlainCause() bool {
	if w == nil {
		return false
	}
	isForOutages := w.OtherCause == WaitedForOutages && w.CauseShare > 0.5
	isHeld := (w.Detail.RanInTurn() || w.Detail.HasSlowStart() || w.Detail.HasReservation()) && w.CauseShare > 0.5
	return w.IsAtLimits() || isForOutages || isHeld || w.Detail.HasCeiling() || w.Detail.NamesResource() || w.Detail.HasEnded()
}

// IsUnclear reports whether nodes and stated quotas explain at most half of the waiting. w may be nil.
func (w *RecordedWaiting) IsUnclear() bool { return w != nil && w.NodesShare+w.QuotaShare <= 0.5 }

// Remedy is an imperative clause on what to do before any purchase, for a log whose waits a replay lacks. It is "" unless its jobs
// started in strict order, it IsHeldByDailyRule, it has a LiftedLimit, or over half of their waiting had a cause that more nodes do not remove, and the
// largest of those outweighs nodes and reaches the p95 wait. w may be nil.
func (w *RecordedWaiting) Remedy() string {
	switch {
	case w == nil:
		return ""
	case w.InOrder:
		return "let jobs pass a blocked one, as backfill and BestEffortFIFO do"
	case w.IsHeldByDailyRule(), w.Detail.LiftedLimit() != nil:
		return w.OtherRemedy()
	case w.OtherShare > 0.5 && (w.Detail == nil || w.CauseShare > w.NodesShare) && !w.delaysFewJobs():
		return w.OtherRemedy()
	}
	return ""
}

// delaysFewJobs reports whether jobs waited with room or for outages, but two thirds of the p95 wait may stay without that. Those were few then.
func (w *RecordedWaiting) delaysFewJobs() bool {
	if w.Detail == nil || w.Detail.Limit != nil || w.Detail.HasCeiling() || w.Detail.HasSlowStart() || w.ReplayP95Seconds == nil {
		return false
	}
	_, rest := w.P95WithoutCause()
	if w.Detail.NamesResource() { // the replay keeps the large requests
		rest = w.Detail.RestP95Seconds
	}
	return 3*rest > 2*w.Detail.P95Seconds
}

// ProtectingLimit returns the limit of Detail if one user mainly waits at it, and the replay without it has a clearly
// longer p95 wait than the others had. Otherwise it is nil.
func (w *RecordedWaiting) ProtectingLimit() *RecordedLimit {
	if w.Detail == nil || w.Detail.Limit == nil || w.Detail.Limit.OthersP95Seconds == nil || w.ReplayP95Seconds == nil {
		return nil
	}
	if !w.Detail.Limit.HarmsOthers(*w.ReplayP95Seconds) {
		return nil
	}
	return w.Detail.Limit
}

// HarmsOthers reports whether a p95 wait in seconds is clearly longer than OthersP95Seconds, which must not be nil.
func (l *RecordedLimit) HarmsOthers(p95 float64) bool {
	const clearly, halfHour = 1.5, 1800
	return p95 >= float64(clearly**l.OthersP95Seconds)+halfHour
}

// P95WithoutCause returns the range of the p95 wait, in seconds, once OtherCause is gone. The replay lacks every cause but nodes,
// so it is the low end. The high end keeps the recorded waiting for all other causes. Detail and ReplayP95Seconds must not be nil.
func (w *RecordedWaiting) P95WithoutCause() (low, high float64) {
	replay, rest := *w.ReplayP95Seconds, w.Detail.RestP95Seconds
	lacksOtherQuotas := w.Detail.Limit.IsQuota() && rest > 0 // which protect this queue
	keepsRequests := w.Detail.NamesResource()                // and with them a part of the cause
	if lacksOtherQuotas || keepsRequests {
		return min(replay, rest), max(replay, rest)
	}
	return replay, max(replay, rest)
}

// OtherRemedy is an imperative clause on OtherCause.
func (w *RecordedWaiting) OtherRemedy() string {
	if w.Detail == nil { // earlier releases stored none
		return recordedCauses[w.OtherCause].remedy
	}
	return w.Detail.remedy()
}

// BriefRemedy is a short imperative clause on OtherCause, with its share.
func (w *RecordedWaiting) BriefRemedy() string {
	action, share := recordedCauses[w.OtherCause].briefRemedy, w.CauseShare
	switch few := w.Detail.FewJobs(); {
	case w.ProtectingLimit() != nil:
		action = "accept the limit behind"
	case few != nil:
		action, share = "look for holds on the "+text.Count(few.Jobs, "job")+" with", few.Share
	case w.Detail.HasDailyStart():
		action = "review the daily rule behind"
	case w.Detail.ShowsHolds():
		action = "look for dependencies behind"
	}
	return action + " " + text.Number(100*share, 0) + "% of the waiting"
}
