package audit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Part is one of the Causes, with the words that follow "waiting".
type Part struct {
	Words string
	Value float64
}

// Parts lists the causes in a fixed order.
func (c Causes) Parts() []Part {
	return []Part{{"for nodes", c.Nodes}, {metrics.WaitedForLimits.Words(), c.Limits}, {metrics.WaitedForOutages.Words(), c.Outages},
		{metrics.WaitedWithRoom.Words(), c.Held}, {"of unclear cause", c.Unclear}}
}

// HasWaiting reports whether the log has waits, and some job did wait.
func (s Summary) HasWaiting() bool { return s.Waiting != nil && s.Waiting.sum() > 0 }

// Recorded returns nil unless some job of the log waited.
func (s Summary) Recorded() *metrics.RecordedWaiting {
	if !s.HasWaiting() {
		return nil
	}

	w := *s.Waiting
	w.backlog, w.atQuota = s.BacklogShare, s.QuotaShare                       // a stored summary has only those
	if s.HadCeiling() || s.WasFragmented() || s.Detail.LiftedLimit() != nil { // a held job had waited for the same cause before
		w.Held += w.Unclear
	}
	if s.HadDrainedNodes() {
		w.Held += s.Detail.Held.Ceiling.BacklogShare
		w.Nodes -= s.Detail.Held.Ceiling.BacklogShare
	}
	if s.HadUnusedNodes() { // no job has waited on the whole cluster
		w.Held, w.Nodes = w.Held+w.Nodes-w.backlog, w.backlog
	}
	recorded := &metrics.RecordedWaiting{NodesShare: w.Nodes - w.backlog, QuotaShare: w.atQuota, OtherShare: w.UnstatedLimits() + w.Outages + w.backlog + w.Held, InOrder: s.InOrder && !s.StatesOrder}
	recorded.OtherCause, recorded.CauseShare = w.largestOther()
	if s.Detail.HasDailyStart() { // which has some of the unclear waiting
		share := s.Detail.Held.Daily.Share
		recorded.OtherShare += max(0, share-w.Held)
		recorded.OtherCause, recorded.CauseShare = metrics.WaitedWithRoom, share
	}
	recorded.Detail = s.Detail
	return recorded
}

// Shares names the causes with a tenth of the waiting or more.
func (s Summary) Shares() string {
	switch {
	case s.Waiting == nil:
		return "Only a log with start times can show why jobs waited."
	case !s.HasWaiting():
		return "No job of the log waited."
	}
	shares := *s.Waiting
	shares.Nodes -= s.BacklogShare
	backlog := Part{"for the backlog after outages", s.BacklogShare}
	if min(backlog.Value, shares.Outages) < 0.1 { // a headline gives their sum, which no named part must contradict
		shares.Outages += backlog.Value
		backlog.Value = 0
	}
	named := s.takeNamedPart(&shares)
	parts := append(shares.Parts(), backlog, named)
	switch forNodes := &parts[0]; {
	case s.InOrder:
		forNodes.Words += " or behind a job that lacked them"
	case s.HadUnusedNodes():
		forNodes.Words += " although some never ran a job"
	}
	slices.SortStableFunc(parts, func(a, b Part) int { return cmp.Compare(b.Value, a.Value) })
	sentence := fmt.Sprintf("%.0f%% of the real waiting was %s", 100*parts[0].Value, parts[0].Words)
	for _, p := range parts[1:] {
		if p.Value >= 0.1 {
			sentence += fmt.Sprintf(", %.0f%% %s", 100*p.Value, p.Words)
		}
	}
	return sentence + "."
}

// takeNamedPart moves the waiting that a headline gives to the cause of Detail out of some shares, so that the two agree.
func (s Summary) takeNamedPart(shares *Causes) Part {
	take := func(from *float64, most float64) float64 {
		taken := min(*from, most)
		*from -= taken
		return taken
	}

	switch {
	case s.HadDrainedNodes():
		backlog := take(&shares.Nodes, s.Detail.Held.Ceiling.BacklogShare)
		return Part{"on days with unused GPUs or in their backlog", take(&shares.Held, 1) + take(&shares.Unclear, 1) + backlog}
	case s.WasFragmented():
		return Part{metrics.WaitedWithRoom.Words(), take(&shares.Held, 1) + take(&shares.Unclear, 1)}
	case s.Detail.LiftedLimit() != nil:
		return Part{"beside free GPUs, as at the earlier limit", take(&shares.Held, 1) + take(&shares.Unclear, 1)}
	case s.Detail.HasDailyStart():
		part := s.Detail.Held.Daily.Share / (shares.Held + shares.Unclear)
		return Part{"for a daily rule", take(&shares.Held, part*shares.Held) + take(&shares.Unclear, part*shares.Unclear)}
	case s.Detail.ShowsHolds():
		return Part{"while jobs seemed held", take(&shares.Held, 1)}
	}
	return Part{}
}

// Explanation is Shares with a question about the heaviest limit.
func (s Summary) Explanation() string {
	if len(s.EvidentLimits) == 0 {
		return s.Shares()
	}
	return s.Shares() + " " + s.EvidentLimits[0].question()
}

func (l Limit) question() string {
	who := string(l.owner().kind) + " " + l.owner().name
	var bounds []string
	if l.GPUs != nil {
		bounds = append(bounds, fmt.Sprintf("%g GPUs", *l.GPUs))
	}
	if l.Jobs != nil {
		bounds = append(bounds, text.Count(int(*l.Jobs), "running job"))
	}
	return "Is " + who + " limited to " + strings.Join(bounds, " or ") + "?"
}

// String gives both ends, or one if they round alike.
func (r Range) String() string {
	return strings.Join(slices.Compact([]string{tableprint.Rounded(r.Low), tableprint.Rounded(r.High)}), " to ")
}
