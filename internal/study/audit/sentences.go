package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Part is one of the Causes, with the words that follow "waiting".
type Part struct {
	Words string
	Value float64
}

// Parts lists the causes in a fixed order.
func (c Causes) Parts() []Part {
	return []Part{{"for lack of nodes", c.Nodes}, {"for quota or another limit", c.Limits}, {"for outages", c.Outages},
		{"while GPUs were free", c.Held}, {"of unclear cause", c.Unclear}}
}

// HasWaiting reports whether the log has waits, and some job did wait.
func (s Summary) HasWaiting() bool { return s.Waiting != nil && s.Waiting.sum() > 0 }

// Cause returns the largest named one of some kinds, or nil.
func (s Summary) Cause(kinds ...metrics.CauseKind) *metrics.Cause {
	return lists.Find(s.Recorded().Named(), func(c *metrics.Cause) bool { return c.Is(kinds...) })
}

// Recorded returns nil unless some job of the log waited.
func (s Summary) Recorded() *metrics.RecordedWaiting {
	if !s.HasWaiting() {
		return nil
	}

	w := &metrics.RecordedWaiting{
		NodesShare:     s.Waiting.Nodes,
		QuotaShare:     s.QuotaShare,
		UserLimitShare: s.UserLimitShare,
		Causes:         s.Causes,
		Unexplained:    s.Unexplained,
		Detail:         s.Detail,
		InOrder:        s.InOrder && !s.StatesOrder,
		LacksUsers:     s.LacksUsers,
	}

	// The backlog of outages counts with them, unless they are too small to be named.
	limits := max(0, s.Waiting.Limits-s.QuotaShare-s.UserLimitShare)
	outages := s.Waiting.Outages
	if s.Causes == nil || slices.ContainsFunc(s.Causes, func(c metrics.Cause) bool { return c.Kind == metrics.CauseOutage }) {
		outages += s.BacklogShare
		w.NodesShare -= s.BacklogShare
	}
	w.OtherShare = limits + outages + s.Waiting.Held

	w.CauseShare = max(limits, outages, s.Waiting.Held)
	switch d := s.Detail; {
	case d != nil && d.Held != nil, d == nil && w.CauseShare == s.Waiting.Held:
		w.OtherCause = metrics.WaitedWithRoom
	case d != nil && d.Limit != nil, d == nil && w.CauseShare == limits:
		w.OtherCause = metrics.WaitedForLimits
	default:
		w.OtherCause = metrics.WaitedForOutages
	}
	if len(s.Causes) > 0 {
		w.CauseShare = s.Causes[0].Share
	}
	return w
}

// Shares divides the waiting in one sentence, which leaves out the parts below a tenth.
func (s Summary) Shares() string {
	switch {
	case s.Waiting == nil:
		return "Only a log with start times can show why jobs waited."
	case !s.HasWaiting():
		return "No job of the log waited."
	}

	parts := s.parts()
	slices.SortStableFunc(parts, func(a, b Part) int { return cmp.Compare(b.Value, a.Value) })
	sentence := fmt.Sprintf("%.0f%% of the real waiting was %s", 100*parts[0].Value, parts[0].Words)
	for _, p := range parts[1:] {
		if p.Value >= 0.1 {
			sentence += fmt.Sprintf(", %.0f%% %s", 100*p.Value, p.Words)
		}
	}
	if s.FirstDays.HaveMost() {
		sentence = "After the first " + tableprint.Rounded(s.FirstDays.Seconds) + ", " + sentence
	}
	return sentence + "."
}

// SharesOfWholeLog is Shares for a place after a sentence on a part of the log, whose period a reader would else carry over.
func (s Summary) SharesOfWholeLog() string {
	namesItsPeriod := !s.HasWaiting() || s.FirstDays.HaveMost()
	if namesItsPeriod {
		return s.Shares()
	}
	return "Over the whole log, " + s.Shares()
}

func (s Summary) parts() []Part {
	w := s.Recorded()
	parts := []Part{{"for lack of nodes", w.NodesShare}, {"at quotas", w.QuotaShare}, {metrics.AtUserLimit, w.UserLimitShare}}
	if s.InOrder {
		parts[0].Words += " or behind a job that lacked them"
	}

	for _, c := range s.Causes {
		parts = append(parts, Part{c.Words(), c.Share})
	}
	if c := s.Unexplained; c != nil {
		parts = append(parts, Part{c.Words(), c.Share})
	}

	if s.Causes == nil {
		return slices.Concat(parts[:1], s.Waiting.Parts()[1:], []Part{{"for the backlog after outages", s.BacklogShare}})
	}
	return parts
}

// String gives both ends, or one if they round alike.
func (r Range) String() string {
	return strings.Join(slices.Compact([]string{tableprint.Rounded(r.Low), tableprint.Rounded(r.High)}), " to ")
}

// Value returns the range as a sentence quotes it.
func (r Range) Value() answer.Value { return answer.TimeRange(r.Low, r.High) }
