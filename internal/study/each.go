package study

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
)

// Each calls f for 0 to n-1 on at most min(parallel, GOMAXPROCS) goroutines; 0 means GOMAXPROCS.
// Each call must write only its own index. Each returns the error of the lowest failing index.
// Later calls are skipped, or cancelled through their context's Err (Done is not closed).
func Each(ctx context.Context, n, parallel int, f func(ctx context.Context, i int) error) error {
	failures := make([]error, n)
	var next, failed atomic.Int64
	failed.Store(int64(n))
	var workers sync.WaitGroup
	for range min(n, Slots(parallel)) {
		workers.Go(func() {
			for i := next.Add(1) - 1; i < failed.Load(); i = next.Add(1) - 1 {
				own := &taskContext{ctx, i, &failed}
				if failures[i] = own.Err(); failures[i] == nil {
					failures[i] = f(own, int(i))
				}
				if failures[i] != nil {
					storeMin(&failed, i)
				}
			}
		})
	}
	workers.Wait()
	if first := failed.Load(); first < int64(n) {
		return failures[first]
	}
	return nil
}

// Slots returns how many runs go on at once, given Options.Parallel.
func Slots(parallel int) int {
	n := runtime.GOMAXPROCS(0)
	if parallel > 0 {
		n = min(n, parallel)
	}
	return n
}

func storeMin(n *atomic.Int64, i int64) {
	for old := n.Load(); i < old; old = n.Load() {
		if n.CompareAndSwap(old, i) {
			return
		}
	}
}

// taskContext is cancelled with its parent, or when a task with a lower index fails.
type taskContext struct {
	context.Context
	i      int64
	failed *atomic.Int64
}

// Err implements context.Context.
func (t *taskContext) Err() error {
	if err := t.Context.Err(); err != nil {
		return err
	}
	if t.failed.Load() < t.i {
		return context.Canceled
	}
	return nil
}

type slotsKey struct{}

// WithSlots returns a context in which at most Slots(parallel) simulations go on at once. Each of several concurrent tasks
// may then start all its runs, and so take the cores that the others leave.
func WithSlots(ctx context.Context, parallel int) context.Context {
	return context.WithValue(ctx, slotsKey{}, make(chan struct{}, Slots(parallel)))
}

// takeSlot waits until a simulation may begin. Its holder must not wait for one that has yet to begin.
func takeSlot(ctx context.Context) (release func()) {
	slots, isBounded := ctx.Value(slotsKey{}).(chan struct{})
	if !isBounded {
		return func() {}
	}
	slots <- struct{}{}
	return func() { <-slots }
}
