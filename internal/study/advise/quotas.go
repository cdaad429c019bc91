package advise

import (
	"context"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/model/volcanohalt"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// This file has the change that gives the owned GPUs without a quota to the queues. quotagap.Of says which quotas rise.

// helpfulGap returns the gap of today's quotas, or nil unless closing it shortens the waits without any other change. Together
// with another change, higher quotas can gain by chance, and they give away GPUs that the site may keep for a reason.
func (q *Question) helpfulGap(ctx context.Context, today *levers.Setup) (*quotagap.Gap, error) {
	gap := quotagap.Of(today.Scenario)
	if gap == nil || gap.Raises == nil {
		return nil, nil
	}
	if slices.Contains(q.Forbid, metrics.QuotasChange) { // the answer then says that it was ruled out
		return gap, nil
	}

	raised, err := today.With(q.resolve, levers.SettingsOf(gap.Pairs()))
	if err != nil {
		return nil, err
	}
	before, err := q.measure(ctx, today.Scenario, 1)
	if err != nil {
		return nil, err
	}
	after, err := q.measure(ctx, raised.Scenario, 1)
	if err != nil || !quotagap.RaiseHelps(before.delays(), after.delays()) {
		return nil, err
	}
	return gap, nil
}

// refuseHalt returns the refusal of a change after which Volcano may start no job, and otherwise nil.
func refuseHalt(before, after *levers.Setup) error {
	halt := quotagap.AddedHalt(before.Scenario, after.Scenario)
	if halt == nil {
		return nil
	}
	return levers.Refusal(fmt.Sprintf("%s would stop all scheduling, as the %s of the queue %q would exceed that of %q",
		volcanohalt.Releases, halt.Field, halt.Queue, halt.Parent))
}
