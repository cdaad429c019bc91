package size

import (
	"fmt"
	"sync"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
)

// runs counts the runs of all searches of a question, and bounds how many go on at once.
type runs struct {
	slots chan struct{} // holds a value for each run in progress

	perValue int // runs of one value, with its seeds and replays

	mu    sync.Mutex
	begun int
}

// newRuns takes the scenario of any value.
func newRuns(q *Question, s *scenario.Scenario) *runs {
	return &runs{slots: make(chan struct{}, study.Slots(q.Parallel)), perValue: max(1, len(q.Seeds)) * max(1, s.Replays)}
}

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
