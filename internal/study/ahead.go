package study

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// Ahead computes results on spare cores before a search knows that it needs them. It drops their
// errors: a search that does need such a result computes it again, and fails as it would have without
// Ahead. The zero value is ready for use by one goroutine.
type Ahead[K comparable, V any] struct {
	started map[K]*speculation[V]
	all     sync.WaitGroup // also those that were stopped
}

// A speculation is one computation, and its context.
type speculation[V any] struct {
	context.Context

	stopped atomic.Bool
	done    chan struct{}
	result  V // result and err are set before done is closed
	err     error
}

// Err implements context.Context. As in Each, Done is not closed.
func (s *speculation[V]) Err() error {
	if s.stopped.Load() {
		return context.Canceled
	}
	return s.Context.Err()
}

// Start begins to compute the result for a key, unless Has(key). Its trials should be Optional.
func (a *Ahead[K, V]) Start(ctx context.Context, key K, compute func(ctx context.Context) (V, error)) {
	if a.Has(key) {
		return
	}
	if a.started == nil {
		a.started = map[K]*speculation[V]{}
	}
	s := &speculation[V]{Context: ctx, done: make(chan struct{})}
	a.started[key] = s
	a.all.Go(func() {
		defer close(s.done)
		s.result, s.err = compute(s)
	})
}

// Has reports whether a key was started, and neither taken nor stopped since.
func (a *Ahead[K, V]) Has(key K) bool { return a.started[key] != nil }

// IsDone reports whether the computation for a key has ended, so that Take would not wait.
func (a *Ahead[K, V]) IsDone(key K) bool {
	if !a.Has(key) {
		return false
	}
	select {
	case <-a.started[key].done:
		return true
	default:
		return false
	}
}

// Running counts the computations in progress that were not stopped.
func (a *Ahead[K, V]) Running() (n int) {
	for key := range a.started {
		if !a.IsDone(key) {
			n++
		}
	}
	return n
}

// Take waits for the result for a key. It returns false if that was not started, or has failed.
func (a *Ahead[K, V]) Take(key K) (result V, ok bool) {
	s := a.started[key]
	if s == nil {
		return result, false
	}
	delete(a.started, key)
	<-s.done
	return s.result, s.err == nil
}

// StopExcept cancels the computations in progress, except those for some keys.
func (a *Ahead[K, V]) StopExcept(keys ...K) {
	for key, s := range a.started {
		if !a.IsDone(key) && !slices.Contains(keys, key) {
			s.stopped.Store(true)
			delete(a.started, key)
		}
	}
}

// Close cancels all computations, and returns once they have ended.
func (a *Ahead[K, V]) Close() {
	a.StopExcept()
	a.all.Wait()
}

// CoresToFill returns how many runs may go on at once if some are for Ahead, given Options.Parallel.
// It is 0 on up to two cores, which have little to gain from work that may be wasted.
func CoresToFill(parallel int) int {
	if cores := Slots(parallel); cores > 2 {
		return cores
	}
	return 0
}
