package coverage

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// Coverage is what one source covers. The zero value knows of no limit.
type Coverage struct {
	// From and To bound the period in which the source is complete. Of the jobs submitted before From it has
	// only those that had not ended by then. Both are zero if the period is unknown.
	From, To time.Time
	// EndIsInferred says that To is only the last end of a job. The jobs that were submitted until then may be missing.
	EndIsInferred bool
	// CompleteFrom takes the place of From in a log without dates, and counts from its time 0.
	CompleteFrom time.Duration
	Holes        []Hole

	// Pending counts the jobs that still waited at the end. The source has no run time for them, and so leaves them out.
	Pending int

	// OverlaysFiles says that the log has several files whose times each count from 0. Their jobs then run side by side,
	// although the files may be of different periods.
	OverlaysFiles bool
}

// Begin returns the ns from time 0 at which the source becomes complete. start is the date of time 0, which may be the zero time.
func (c Coverage) Begin(start time.Time) int64 {
	if c.CompleteFrom != 0 || c.From.IsZero() || start.IsZero() {
		return int64(c.CompleteFrom)
	}
	return int64(c.From.Sub(start))
}

// Hole is something that a source is known to lack.
type Hole struct {
	Lacks Kind
	// Detail names what is missing, then the cause and the remedy, as in "the jobs of other users, which
	// PrivateData=jobs hides: let an operator take the dump".
	Detail string
}

// Kind says what a hole lacks. Its values are stored in logs and scenarios.
type Kind string

// The kinds of hole. Each of the first four makes the load wrong, so that no answer can rest on the source.
const (
	Log        Kind = "log"         // all jobs, so that synthetic ones stand in for them
	OtherUsers Kind = "other-users" // the jobs that the user of the dump may not see
	GPUs       Kind = "gpus"        // the GPUs that jobs held
	Load       Kind = "load"        // another large part of the work

	Uncounted Kind = "uncounted" // work that may be much, which the headline of a result says

	Jobs    Kind = "jobs"    // some jobs
	Period  Kind = "period"  // a stretch of time
	Objects Kind = "objects" // nodes, rules or other objects of the cluster
)

// Kinds lists every Kind.
var Kinds = []Kind{Log, OtherUsers, GPUs, Load, Uncounted, Jobs, Period, Objects}

// largeShare is the part of the period, or of the jobs, without which the load is wrong.
const largeShare = 0.2

// ForShare returns the kind of a hole that takes a share of the period or of the jobs: Load if that is large.
func (k Kind) ForShare(share float64) Kind {
	if share >= largeShare {
		return Load
	}
	return k
}

func (k Kind) makesLoadWrong() bool { return k == Log || k == OtherUsers || k == GPUs || k == Load }

// Note returns the notice of a hole, which fails --strict.
func (h Hole) Note() notice.Note {
	code := notice.Code("lacks-" + h.Lacks)
	if h.Lacks.makesLoadWrong() {
		return notice.KindNotModelled.Note(code, "%s; the simulated load is therefore wrong", h.Detail).Weighing(notice.StopsAnswer)
	}
	if h.Lacks == Uncounted {
		return notice.KindNotModelled.Note(code, "%s; nothing shows how much work is missing", h.Detail).Weighing(notice.MayReverse)
	}
	return notice.KindNotModelled.Note(code, "%s", h.Detail)
}

// Add records the holes that are new.
func (c *Coverage) Add(holes ...Hole) {
	for _, h := range holes {
		if !slices.Contains(c.Holes, h) {
			c.Holes = append(slices.Clip(c.Holes), h)
		}
	}
}

// Lacks reports whether a hole is of the kind.
func (c Coverage) Lacks(kind Kind) bool {
	return slices.ContainsFunc(c.Holes, func(h Hole) bool { return h.Lacks == kind })
}

// Notes returns the notice of each hole.
func (c Coverage) Notes() (notes notice.List) {
	for _, h := range c.Holes {
		notes.Add(h.Note())
	}
	return notes
}
