package site

import (
	"context"
	"sync"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/record"
)

// factsBeforeCut settles the site on the jobs that a backtest does not score, so that nothing is fitted to the others.
func (r *reading) factsBeforeCut(ctx context.Context, stated Facts) (Facts, error) {
	if !r.infersFromStarts() {
		return stated, nil
	}
	window := file.Or(r.given.Workload.Trace.Window, file.Window{})
	end := window.From + file.Duration(backtest.CutOf(r.log.Config))

	early := *r
	early.starts = map[limits]chosenStart{}
	early.pools = sync.OnceValues(early.findPools)
	var invalid error
	early.given, invalid = record.With(r.given, "workload.trace.window.to", end.String())
	if invalid == nil {
		early.log, invalid = r.root.ResolveAsIs(early.given)
	}
	if invalid != nil { // the backtest says that the log is too short
		return stated, nil
	}

	today, err := early.settleToday(ctx, stated)
	if err != nil {
		return stated, err
	}
	return today.facts, nil
}
