package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// setup is empty for a run that a program measured without a scenario.
func (c *Candidate) setup() *metrics.Setup {
	if s := c.Runs[0].Setup; s != nil {
		return s
	}
	return &metrics.Setup{}
}

func (c *Candidate) placement() string { return c.setup().Placement }
func (c *Candidate) packs() bool       { return c.placement() == "packs" }
func (c *Candidate) spreads() bool     { return c.placement() == "spreads" }

func filter(candidates []*Candidate, keep func(*Candidate) bool) []*Candidate {
	return slices.DeleteFunc(slices.Clone(candidates), func(c *Candidate) bool { return !keep(c) })
}

// packingMayDecide reports whether the best all pack and some loser spreads. Packing is one setting
// of any scheduler, so such a result is no reason to change schedulers.
func (f *Finding) packingMayDecide() bool {
	return len(filter(f.best, (*Candidate).packs)) == len(f.best) && slices.ContainsFunc(f.beaten, (*Candidate).spreads)
}

// packing says which candidates pack and which spread, where that matters.
func (f *Finding) packing() string {
	packing, spreading := filter(f.all, (*Candidate).packs), filter(f.all, (*Candidate).spreads)
	if len(spreading) == 0 {
		return ""
	}
	spread := few(names(spreading)) + text.Plural(len(spreading), " spreads", " spread")
	if len(packing) > 0 {
		pack := few(names(packing)) + text.Plural(len(packing), " packs", " pack")
		return fmt.Sprintf("%s pods onto few nodes and %s them, which can matter more than the scheduler; --packing packs with all.", pack, spread)
	}
	if slices.ContainsFunc(spreading, (*Candidate).isFragmented) {
		return spread + " pods, which leaves free GPUs on nodes where the waiting pods do not fit; try --packing."
	}
	return ""
}

// isFragmented reports whether most of the candidate's wasted GPU-hours are due to shape.
func (c *Candidate) isFragmented() bool {
	return c.amount("window.gpu_hours.blocked_shape") > c.amount("window.wasted_gpu_hours")/2
}

// otherRules warns if one of the best ignores a setting that a loser has to obey.
func (f *Finding) otherRules() string {
	for _, best := range f.best {
		for _, loser := range f.beaten {
			obeyedByAnother := func(setting string) bool {
				return slices.ContainsFunc(f.best, func(c *Candidate) bool { return !slices.Contains(c.setup().Ignores, setting) })
			}
			ignored := slices.DeleteFunc(slices.Clone(best.setup().Ignores), func(setting string) bool {
				return slices.Contains(loser.setup().Ignores, setting) || obeyedByAnother(setting)
			})
			if len(ignored) > 0 {
				return fmt.Sprintf("The rules are unequal: %s ignores %s, and %s does not.", best.Name, few(ignored), loser.Name)
			}
		}
	}
	return ""
}

var exclusionSentences = map[metrics.Exclusion]string{
	metrics.NoFabric: "Without a fabric, placement cannot slow a job; try --set fabric=h100-ndr --set workload.models=llm.",
	metrics.OneRack: "With one rack, no uplink can slow a job; give racks, as with --nodes 4x8x8, and " +
		"--set fabric.levels.rack.oversubscription=4.",
	metrics.FullUplinks: "No uplink is oversubscribed, so crossing racks costs next to nothing; if yours are, " +
		"give the ratio, as with --set fabric.levels.rack.oversubscription=4.",
	metrics.InstantTiming: "Instant timing hides races between gangs, which can end in a deadlock; try --set timing=kubernetes.",
}

// exclusions names the effects that cannot occur under any candidate.
func (f *Finding) exclusions() (sentences []string) {
	for _, e := range f.all[0].setup().Excluded {
		if !slices.ContainsFunc(f.all, func(c *Candidate) bool { return !c.setup().Excludes(e) }) {
			sentences = append(sentences, exclusionSentences[e])
		}
	}
	return sentences
}
