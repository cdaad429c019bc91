package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/report"
	"github.com/gangplan/gangplan/sim"
)

// partialGangs is what a run shows about gangs of which only some pods got a node. If those decide an
// answer, another policy may do what the answer asks of more GPUs.
type partialGangs struct {
	deadlocked bool
	// untimed is true if they held GPUs in a run where the pods of two jobs cannot interleave.
	untimed bool
}

func partialGangsOf(r *sim.Result, metrics report.Values) partialGangs {
	deadlocks, _ := metrics.Get("verdicts.deadlock")
	held, _ := metrics.Get("gpu_hours.held")
	jobByJob := r.Config.Timing.Name == sim.Instant.Name && r.Config.Creation == sim.Burst
	return partialGangs{deadlocked: deadlocks > 0, untimed: held > 0 && jobByJob}
}

// deadlockSentences names the last value that deadlocks. A job that is too large for a value can block
// all others there, which a larger value does cure, so such a value does not count.
func (f *PolicyResult) deadlockSentences() []string {
	decisive := f.decisive()
	for _, p := range slices.Backward(f.Curve) {
		fitsAsMany := p.Undone.NeverFits.Jobs <= decisive.Undone.NeverFits.Jobs
		if fitsAsMany && slices.ContainsFunc(p.Seeds, func(s Seed) bool { return s.partial.deadlocked }) {
			return []string{fmt.Sprintf("At %s, %s deadlocks: incomplete gangs hold GPUs, and none can start. "+
				"With other arrival times that can happen at other values too. More GPUs only make it rarer, so before "+
				"you buy any, compare a policy that places whole gangs, such as gang-topology.", label(p.Values), f.Policy)}
		}
	}
	if f.answer >= 0 && slices.ContainsFunc(decisive.Seeds, func(s Seed) bool { return s.partial.untimed }) {
		return []string{fmt.Sprintf("At %s, incomplete gangs hold GPUs. Instant timing can hide their deadlocks, "+
			"so check the answer with --set timing=kubernetes.", label(decisive.Values))}
	}
	return nil
}
