package size

import (
	"fmt"
	"runtime"
	"sync"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// runs counts the runs of all searches of a question, and bounds how many go on at once.
type runs struct {
	slots    chan struct{} // holds a value for each run in progress
	progress func(done float64, begun int)

	mu    sync.Mutex
	begun int
	done  float64
}

func newRuns(q *Question) *runs {
	n := runtime.GOMAXPROCS(0)
	if q.Parallel > 0 {
		n = min(n, q.Parallel)
	}
	return &runs{slots: make(chan struct{}, n), progress: q.Progress}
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

// do waits for a slot and calls run, with a function that receives the share of it that is done.
func (r *runs) do(run func(progress func(share float64)) error) error {
	r.slots <- struct{}{}
	defer func() { <-r.slots }()
	reported := 0.0
	return run(func(share float64) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.done += share - reported
		reported = share
		if r.progress != nil {
			r.progress(r.done, r.begun)
		}
	})
}
