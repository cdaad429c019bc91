package metrics

import (
	"fmt"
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

// RecordedWaiting sums up the audit of a log. Shares are of all waiting, and the rest is of unclear cause.
type RecordedWaiting struct {
	NodesShare     float64       `json:"nodes_share"`
	QuotaShare     float64       `json:"quota_share,omitempty"`      // at the quotas that the replay has
	UserLimitShare float64       `json:"user_limit_share,omitempty"` // at the limits for users that the replay has
	OtherShare     float64       `json:"other_share"`                // at limits, in outages or while GPUs were free, which no replay has
	OtherCause     RecordedCause `json:"other_cause"`                // the largest of those
	CauseShare     float64       `json:"cause_share,omitempty"`      // of OtherCause

	Causes      []Cause `json:"causes,omitzero"` // read them through Named
	Unexplained *Cause  `json:"unexplained,omitempty"`

	Detail *CauseDetail `json:"detail,omitempty"` // of OtherCause
	// ReplayP95Seconds is the wait without any such cause. It is nil if unknown.
	ReplayP95Seconds *float64 `json:"replay_p95_seconds,omitempty"`

	InOrder    bool   `json:"in_order,omitempty"`    // hardly any job started before an earlier one
	LacksUsers bool   `json:"lacks_users,omitempty"` // no job names one, so nobody has looked for their limits
	Peaks      *Peaks `json:"peaks,omitempty"`       // nil unless the jobs mainly waited at quotas that the replay lacks
}

// Peaks are the most GPUs that each group of a log has used. A group that did not wait there also has a share of the GPUs
// that all peaks leave.
type Peaks struct {
	Kind  string   `json:"kind"`  // "partition", "queue", "account" or "namespace"
	Pairs []string `json:"pairs"` // as NAME=GPUS; a lowered quota as NAME=GPUS,NAME=GPUS@DATE

	WaitedAt []string `json:"waited_at,omitempty"` // today's quotas at which jobs waited; nil if not measured

	Lowered []LoweredQuota `json:"lowered,omitempty"`
}

// A LoweredQuota is one that seems to have fallen within a log.
type LoweredQuota struct {
	Name        string  `json:"name"`
	EarlierGPUs float64 `json:"earlier_gpus"`
	GPUs        float64 `json:"gpus"`
	Day         string  `json:"day"` // a date, or as in "day 15"
}

// Clause words the quota as a guess.
func (q LoweredQuota) Clause() string {
	return fmt.Sprintf("the quota of %s seems to have fallen from %s GPUs to %s on %s", q.Name, text.Trimmed(q.EarlierGPUs, 3), text.Trimmed(q.GPUs, 3), q.Day)
}

// Flag returns them as the value of --quotas.
func (p *Peaks) Flag() string { return strings.Join(p.Pairs, ",") }

// Named returns the causes, the largest first. w may be nil.
func (w *RecordedWaiting) Named() []Cause {
	if w == nil {
		return nil
	}
	return w.Causes
}

// Leading returns the largest cause if it has more of the waiting than nodes have, and than stated quotas or limits. Otherwise it
// is nil, as it is if the replay has that cause. w may be nil.
func (w *RecordedWaiting) Leading() *Cause {
	named := w.Named()
	if len(named) == 0 || !w.leads(&named[0]) {
		return nil
	}
	if isInReplay := named[0].Evidence.IsStated || named[0].Kind == CauseStrictOrder && !w.InOrder; isInReplay {
		return nil
	}
	return &named[0]
}

// LeadingOrRest is Leading for a replay that lacks much of the waiting. The unexplained rest can then lead too.
func (w *RecordedWaiting) LeadingOrRest() *Cause {
	if leading := w.Leading(); leading != nil || w == nil {
		return leading
	}

	rest := w.Unexplained
	if rest == nil || !w.leads(rest) {
		return nil
	}
	return rest
}

func (w *RecordedWaiting) leads(c *Cause) bool {
	return c.Share > max(w.NodesShare, w.QuotaShare, w.UserLimitShare)
}

// IsMostlyForNodes reports whether over half of the waiting was. w may be nil.
func (w *RecordedWaiting) IsMostlyForNodes() bool { return w != nil && w.NodesShare > 0.5 }

// IsAtStatedQuotas reports whether over half of the waiting was at those that the replay has. w may be nil.
func (w *RecordedWaiting) IsAtStatedQuotas() bool { return w != nil && w.QuotaShare > 0.5 }

// IsAtUserLimit reports whether the limits for users that the replay has caused a fifth of the waiting, and more than nodes or quotas.
// w may be nil.
func (w *RecordedWaiting) IsAtUserLimit() bool {
	return w != nil && w.UserLimitShare >= 0.2 && w.UserLimitShare > max(w.NodesShare, w.QuotaShare)
}

// AtUserLimit follows "of the waiting was", for the UserLimitShare.
const AtUserLimit = "at the limit for each user"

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
