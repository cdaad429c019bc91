package study

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/sim"
)

// InternalError reports a run that violated an invariant or panicked. It indicates a bug, never bad
// input; the command exits with 3.
type InternalError struct {
	Label  string
	Seed   uint64
	Digest sim.Digest // of the transitions so far; 0 if it is not known
	Time   int64      // virtual ns; the last transition's if the exact time is not known
	What   string
	Stack  []byte

	// Source is the file and line of a user's policy that has caused the error, or "" if the bug is gangplan's.
	Source string
	Call   string // the hook that was running, with its job; may be ""
}

// Error includes the policy, seed and time needed to reproduce the failure.
func (b *InternalError) Error() string {
	if b.Source != "" {
		at := tableprint.Duration(time.Duration(b.Time).Seconds())
		return fmt.Sprintf("%s: policy %s failed%s, %s into the run with seed %d: %s", b.Source, b.Label, b.Call, at, b.Seed, b.What)
	}
	return fmt.Sprintf("policy %s, seed %d, at %d ns, digest %016x: %s", b.Label, b.Seed, b.Time, uint64(b.Digest), b.What)
}

// newInternalError must be called during the panic, so that it captures the faulting stack.
func newInternalError(label string, seed uint64, t *recorder, panicked any) *InternalError {
	b := &InternalError{Label: label, Seed: seed, Time: t.last.Time, What: fmt.Sprint(panicked), Stack: debug.Stack()}
	var running extension.Call
	if t.view != nil {
		b.Time = t.view.Now()
		running = extension.LogOf(*t.view).Running
	}
	b.Source = extension.Blame(panicked, running)
	if running.Code != nil && running.Job >= 0 {
		b.Call = fmt.Sprintf(" in %s for job %s", running.Name, t.view.Job(running.Job).ID)
	}

	var invariant *sim.InvariantError
	if err, ok := panicked.(error); ok && errors.As(err, &invariant) {
		b.Digest, b.Time, b.What = invariant.Digest, invariant.Time, invariant.What
		return b
	}
	if t.keep {
		b.Digest = DigestOf(t.all)
	}
	return b
}

// Guard calls f, which runs a simulation without Run, and converts a panic to an *InternalError.
func Guard(label string, seed uint64, f func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = newInternalError(label, seed, &recorder{}, p)
		}
	}()
	return f()
}
