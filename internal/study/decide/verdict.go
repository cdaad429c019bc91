package decide

import (
	"fmt"
	"slices"
)

// A Verdict says how a setup stands against the targets. The values ascend from the worst to the best.
type Verdict int

// The verdicts. Only Meets supports a purchase.
const (
	Unjudged      Verdict = iota // there is no target
	LeavesJobsOut                // some job never fits, although a purchase could make it fit
	Overloaded                   // more work arrives than the cluster can do
	Misses                       // even the low end of a range misses its target
	MayMeet                      // the low end of each range meets its target, but some high end does not
	Unsupported                  // all high ends meet their targets, but the log says nothing of such a size
	Meets
)

// Evidence is all that decides a verdict.
type Evidence struct {
	OnTargets     Verdict // by the figures alone: Misses, MayMeet or Meets
	LeavesJobsOut bool
	IsOverloaded  bool
	IsUnsupported bool
}

// Verdict returns the worst that applies. A quantile of the waits can look good just because the largest jobs never run, or because
// the log ends, so those two come before the figures.
func (e Evidence) Verdict() Verdict {
	switch {
	case e.LeavesJobsOut:
		return LeavesJobsOut
	case e.IsOverloaded:
		return Overloaded
	case e.IsUnsupported:
		return min(e.OnTargets, Unsupported)
	}
	return e.OnTargets
}

// OfSeeds returns the best verdict that some number of the seeds reach. It is Misses if there are fewer seeds than that.
func OfSeeds(seeds []Verdict, need int) Verdict {
	if len(seeds) < need {
		return Misses
	}
	return slices.Sorted(slices.Values(seeds))[len(seeds)-need]
}

var verdictNames = []string{"unjudged", "leaves-jobs-out", "overloaded", "misses", "may-meet", "unsupported", "meets"}

func (v Verdict) String() string { return verdictNames[v] }

// MarshalText writes the name of the verdict.
func (v Verdict) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText reads the name of a verdict.
func (v *Verdict) UnmarshalText(name []byte) error {
	at := slices.Index(verdictNames, string(name))
	if at < 0 {
		return fmt.Errorf("unknown verdict %q", name)
	}
	*v = Verdict(at)
	return nil
}
