package size

import (
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// runs counts the runs of all searches of a question, and bounds how many go on at once.
type runs struct {
	slots chan struct{} // holds a value for each run in progress

	perValue int          // runs of one value, with its seeds and replays
	mostRuns int          // at once, up to which the searches speculate
	searches atomic.Int32 // in progress

	mu    sync.Mutex
	begun int
}

// newRuns takes the scenario of any value.
func newRuns(q *Question, s *scenario.Scenario) *runs {
	n := study.Slots(q.Parallel)
	r := &runs{slots: make(chan struct{}, n), perValue: max(1, len(q.Seeds)) * max(1, s.Replays)}
	r.mostRuns = min(study.CoresToFill(q.Parallel), study.RunsThatFit(s.Config)/2) // each holds a scenario too
	return r
}

// valuesAtOnce returns how many values one search may evaluate at a time if it speculates.
func (r *runs) valuesAtOnce() int { return r.mostRuns / int(r.searches.Load()) / r.perValue }

// plan adds n runs. It fails if all runs together pass their limit.
func (r *runs) plan(n int64) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := limits.Runs.Check(int64(r.begun) + n); err != nil {
		return fmt.Errorf("--vary and --seeds make %w", err)
	}
	r.begun += int(n)
	return nil
}

// do waits for a slot and calls run.
func (r *runs) do(run func() error) error {
	r.slots <- struct{}{}
	defer func() { <-r.slots }()
	return run()
}
