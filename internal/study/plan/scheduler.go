package plan

import (
	"context"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file serves a log whose scheduler nobody has named, and whose waits kube-scheduler has. The sizes for the assumed
// batch scheduler are far off at such a site, since more nodes there also cure the waiting that spread pods cause.

// LeadsWithKubeScheduler reports whether that fits the log better than the assumed scheduler, under which today misses the target.
func (p *Plan) LeadsWithKubeScheduler() bool {
	return p.steps != nil && p.Kind != Keep && p.steps.fitting != nil
}

// tryFewestWithSpreading serves a plan whose table has fewer nodes than today's. A log with room fits any scheduler, so one run
// shows whether that size also holds for one that spreads pods. If not, it says so.
func (s *steps) tryFewestWithSpreading(ctx context.Context, p *Plan) error {
	canShrink := p.Kind == Keep && p.Nodes.AsIs != nil && *p.Nodes.AsIs < p.Nodes.Today
	if !canShrink || !p.Input.PolicyAssumed || !s.LogAlone || advise.HasQuotas(s.today) {
		return nil
	}
	spreading, err := record.With(s.site.Base, "policies", "["+advise.KubeScheduler+"]")
	if err != nil {
		return err
	}
	found, err := s.size(ctx, spreading, sizingOthers, only(*p.Nodes.AsIs))
	if err != nil {
		return err
	}

	if point := found.at(*p.Nodes.AsIs); point != nil && !point.Met {
		p.withSpreading = append(p.withSpreading, fmt.Sprintf("The fewest nodes are for backfill. Under kube-scheduler, %s miss the target, with a %s of %s.",
			text.Count(point.Nodes(), "node"), metrics.Title(p.Metric), tableprint.RoundedWait(valueOf(point.Metrics, p.Metric))))
	}
	return nil
}
