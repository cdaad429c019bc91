package metrics

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
)

// LastingLoopSeconds is the length above which a loop of evictions is lasting. gangplan recommends no setup with such a loop.
const LastingLoopSeconds = 3600

// NotableLoopSeconds is the length from which a headline names a loop. A busy site has many shorter ones, which its delays show.
const NotableLoopSeconds = 300

// A Loop is the longest time for which jobs stood still because they were evicted again and again; see sim.Loop.
type Loop struct {
	Jobs      []string `json:"jobs"` // ids, with the job that stood still for longest first
	Seconds   float64  `json:"seconds"`
	IsEndless bool     `json:"endless,omitempty"` // nothing ends it, so Seconds is only what was simulated
	// InLaterReplay says that the loop is not one of the first replay, which is the log as it is.
	InLaterReplay bool `json:"in_later_replay,omitempty"`

	// SkippedSeconds is the time for which the engine skipped the rounds of any loop. The counts of evictions, preemptions and
	// requeues leave those rounds out, and so are lower bounds.
	SkippedSeconds float64 `json:"skipped_seconds,omitempty"`
}

// A LoopRemedy is a setting under which no replay has a notable loop. Its zero value says that no tried setting ends the loop.
type LoopRemedy struct {
	Action string `json:"action"`         // an imperative clause
	Cost   string `json:"cost,omitempty"` // a clause on what the site gives up

	// Each is zero if its runs end too early for delays.
	Before Delays `json:"before,omitzero"`
	After  Delays `json:"after,omitzero"`
}

// LoopOf returns the loop of a run, or nil if it has none.
func LoopOf(r *sim.Result) *Loop {
	l := r.Loop
	if l.Jobs == nil && l.SkippedNanos == 0 {
		return nil
	}
	ids := lists.Map(l.Jobs, func(j int32) string { return r.Config.Job(int(j)).ID })
	return &Loop{Jobs: append([]string{}, ids...), Seconds: float64(l.Nanos) / 1e9, IsEndless: l.IsEndless, SkippedSeconds: float64(l.SkippedNanos) / 1e9}
}

// IsLasting reports whether jobs stand still for over an hour, or for ever. It is false for nil.
func (l *Loop) IsLasting() bool { return l != nil && (l.IsEndless || l.Seconds > LastingLoopSeconds) }

// IsNotable reports whether a loop is long enough for a headline. It is false for nil.
func (l *Loop) IsNotable() bool { return l != nil && (l.IsEndless || l.Seconds >= NotableLoopSeconds) }

// IsWorseThan reports whether a loop lasts longer than another. Either may be nil.
func (l *Loop) IsWorseThan(other *Loop) bool {
	switch {
	case l == nil || other == nil:
		return l != nil
	case l.IsEndless != other.IsEndless:
		return l.IsEndless
	}
	return l.Seconds > other.Seconds
}

// WorseLoop returns the longer of two loops, with the longer skipped time of both. Either may be nil. Of two loops that are
// alike it returns the first, so that an answer names a later replay only if that is clearly worse.
func WorseLoop(a, b *Loop) *Loop {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}

	worse := *a
	isAlike := a.IsEndless == b.IsEndless && a.IsLasting() == b.IsLasting() && a.IsNotable() == b.IsNotable() &&
		(a.IsEndless || b.Seconds <= 1.1*a.Seconds)
	if b.IsWorseThan(a) && !isAlike {
		worse = *b
	}
	worse.SkippedSeconds = max(a.SkippedSeconds, b.SkippedSeconds)
	return &worse
}
