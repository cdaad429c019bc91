package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// setup is empty for a run that a program measured without a scenario.
func (c *Candidate) setup() *metrics.Setup {
	if s := c.Runs[0].Setup; s != nil {
		return s
	}
	return &metrics.Setup{}
}

func (c *Candidate) placement() string { return c.setup().Placement }
func (c *Candidate) packs() bool       { return c.placement() == "packs" && c.placementMatters() }

// Spreads reports whether the policy spreads pods, and packing could change that.
func (c *Candidate) Spreads() bool { return c.placement() == "spreads" && c.placementMatters() }

func (c *Candidate) placementMatters() bool { return !c.setup().OneNode && !c.setup().PodsFillNodes }

// packingMayDecide reports whether the best all pack and some loser spreads. Packing is one setting
// of any scheduler, so such a result is no reason to change schedulers.
func (f *Finding) packingMayDecide() bool {
	bestPack := len(lists.Filter(f.best, (*Candidate).packs)) == len(f.best)
	mayGain := func(c *Candidate) bool { // packing fills nodes, and does not keep a job off the uplinks
		cause := c.mainCause()
		return c.Spreads() && cause != badputCauses[ledger.StallContention]
	}
	return bestPack && slices.ContainsFunc(f.beaten, mayGain) && !f.variesPacking()
}

// variesPacking reports whether one policy runs with both placements. Packing is then the question, and
// no hidden cause.
func (f *Finding) variesPacking() bool {
	return slices.ContainsFunc(f.all, func(c *Candidate) bool { return c.Spreads() && c.hasPackingTwin(f.all) })
}

func (c *Candidate) hasPackingTwin(among []*Candidate) bool {
	return slices.ContainsFunc(among, func(other *Candidate) bool { return other.packs() && other.Label() == c.Label() })
}

// packingNotes says which candidates pack and which spread, where that matters. Packed rows replace these notes.
func (f *Finding) packingNotes() notice.List {
	packers, spreading := lists.Filter(f.all, (*Candidate).packs), lists.Filter(f.all, (*Candidate).Spreads)
	if len(spreading) == 0 || f.variesPacking() {
		return nil
	}
	spread := func(some []*Candidate) string {
		return Few(names(some)) + text.Plural(len(some), " spreads", " spread")
	}
	if len(packers) > 0 {
		pack := Few(names(packers)) + text.Plural(len(packers), " packs", " pack")
		n := notice.Warning(packing, "%s pods onto few nodes and %s them, which can matter more than the scheduler.", pack, spread(spreading))
		if f.packingMayDecide() {
			n = n.Weighing(notice.MayReverse).WithShort("The best policy may lead only because it packs pods onto the fullest nodes. To let every policy pack, give --packing.")
		}
		return notice.List{n.WithRemedy("; ", "to let every policy pack, give --packing")}
	}
	if fragmented := lists.Filter(spreading, (*Candidate).isFragmented); len(fragmented) > 0 {
		n := notice.Warning(packing, "%s pods, which leaves free GPUs on nodes where the waiting pods do not fit.", spread(fragmented))
		return notice.List{n.WithRemedy("; ", "try --packing")}
	}
	return nil
}

// isFragmented reports whether most of the candidate's wasted GPU-hours are due to shape, and
// jobs wait for that reason. A cluster that is too small wastes little, and all of it may be shape.
func (c *Candidate) isFragmented() bool {
	// With a readiness timeout, a job that fits no nodes spends part of its wait in backoff.
	mostWaste := c.Amount("window.gpu_hours.blocked_shape")+c.Amount("window.gpu_hours.blocked_backoff") > c.Amount("window.wasted_gpu_hours")/2
	return mostWaste && c.waitingSeconds(shapeWait) >= leastShare*c.waitingSeconds(metrics.WaitingTotal)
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
				return fmt.Sprintf("The rules are unequal: %s ignores %s, and %s does not.", best.Name, Few(ignored), loser.Name)
			}
		}
	}
	return ""
}

// differInReference reports whether each network is its own reference. A slow one then looks as good as a fast one.
func differInReference(candidates []*Candidate) bool {
	references := lists.Map(candidates, func(c *Candidate) string { return c.setup().Reference })
	return len(lists.Distinct(slices.DeleteFunc(references, isEmpty))) > 1
}

// otherNetworks is the finding on such candidates.
const otherNetworks = "There is no ranking. This does not compare the speed of the networks, because each scenario takes the " +
	"durations to hold on another one: give all the same reference.fabric, which acts on jobs with a model."

// unspentWork warns if one of the best finishes jobs with fewer GPU-hours than their work, and
// another candidate does so less. A job with its minimum of pods runs at full speed, except under
// partial admission, so the model favours a policy that starts it short of pods.
func (f *Finding) unspentWork() string {
	margin := outrightShare * f.best[0].Amount("work.submitted_gpu_hours")
	for _, best := range f.best {
		unspent, known := best.unspentHours()
		for _, other := range f.all {
			others, otherKnown := other.unspentHours()
			if known && otherKnown && unspent-others > margin {
				return fmt.Sprintf("Under %s, jobs finish with %s GPU-hours less than their ideal work. That favours it over %s "+
					"if the cause is the assumption that a job with its minimum of pods runs at full speed.", best.Name, hours(unspent), other.Name)
			}
		}
	}
	return ""
}

// unspentHours returns the finished work of the window less the useful GPU-hours of the run, or 0 if
// those are more. It returns false if until cuts a job off, whose later hours no account has.
func (c *Candidate) unspentHours() (float64, bool) {
	useful, measured := c.mean("gpu_hours.useful")
	finished := c.Amount("work.submitted_gpu_hours") - c.Amount(metrics.UndoneWork)
	cutOff := c.Amount("jobs.unfinished") > c.Amount(metrics.UndoneJobs)
	return max(0, finished-useful), measured && !cutOff
}

type exclusionWords struct{ clause, remedy string }

var exclusionSentences = map[metrics.Exclusion]exclusionWords{
	metrics.NoFabric: {"Without a fabric, placement cannot slow a job", "To simulate a network, give --set fabric=h100-ndr --set workload.models=llm"},
	metrics.OneRack:  {"With one rack, no uplink can slow a job", "To simulate racks, put their number first, as in --nodes 4x8x8"},
	metrics.FullUplinks: {"No uplink is oversubscribed, so crossing racks costs next to nothing",
		"If yours are, give --set uplinks=RATIO. On Ethernet, give --set fabric.flows=16"},
	metrics.NoModels:      {"No job has a training model, so placement cannot slow one", "To let gangplan guess the models, give --set workload.models=llm"},
	metrics.NoEvictions:   {"Nothing can requeue a job", "To add Kueue's timeout, give --set waitForPodsReady={}"},
	metrics.InstantTiming: {"Instant timing hides races between gangs, which can end in a deadlock", "To simulate those races, give --set timing=kubernetes"},
}

var exclusionEffects = map[metrics.Exclusion]string{
	metrics.NoFabric:      "slowdowns from placement",
	metrics.NoModels:      "slowdowns from placement",
	metrics.OneRack:       "slowdowns between racks",
	metrics.FullUplinks:   "slowdowns between racks",
	metrics.InstantTiming: "races between gangs",
}

// excluded returns the defaults that rule out an effect under every candidate. A lack of evictions only
// explains a dash, as many real clusters have none.
func (f *Finding) excluded() []metrics.Exclusion {
	return lists.Filter(f.all[0].setup().Excluded, func(e metrics.Exclusion) bool {
		return e != metrics.NoEvictions && !slices.ContainsFunc(f.all, func(c *Candidate) bool { return !c.setup().Excludes(e) })
	})
}

// exclusionNotes has a note for each effect that cannot occur, with the flag that allows it. They matter only
// to a comparison, and a tie names them in its headline.
func (f *Finding) exclusionNotes() (notes notice.List) {
	weight := notice.MayChange
	if f.Outcome == Single || f.Outcome == Tie {
		weight = notice.Background
	}
	// The brief of a comparison of policies keeps a column of dashes, and its legend gives the reason.
	inLegend, hasDashes := Slowdown.exclusionAmong(f.all)
	hasDashes = hasDashes && len(lists.GroupBy(f.all, (*Candidate).Label)) > 1
	for _, e := range f.excluded() {
		if hasDashes && inLegend == e {
			notes.Add(exclusionNote(e).Weighing(notice.Background))
			continue
		}
		notes.Add(exclusionNote(e).Weighing(weight))
	}
	return notes
}

func exclusionNote(e metrics.Exclusion) notice.Note {
	words := exclusionSentences[e]
	return notice.Warning(excludedEffect, "%s.", words.clause).WithRemedy(". ", "%s", words.remedy)
}

// untestedTieNotes warns of a tie that the excluded effects could break.
func (f *Finding) untestedTieNotes() notice.List {
	effects := f.excludedEffects()
	if effects == "" || f.Outcome != Tie {
		return nil
	}
	n := notice.Doubt(untestedTie, "This scenario cannot show %s, so the policies may differ more than they do here.", effects)
	if slices.Equal(f.excluded(), []metrics.Exclusion{metrics.OneRack}) {
		n = notice.Doubt(untestedTie, "The simulated cluster has one rack, so topology-aware placement cannot show a gain.")
	}
	if slices.Contains(f.excluded(), metrics.InstantTiming) { // the other flags stand under the table
		n = n.WithRemedy(". ", "%s", exclusionSentences[metrics.InstantTiming].remedy)
	}
	return notice.List{n}
}

// excludedEffects lists the effects that cannot occur, or returns "".
func (f *Finding) excludedEffects() string {
	effects := lists.Map(f.excluded(), func(e metrics.Exclusion) string { return exclusionEffects[e] })
	return text.List(slices.Compact(effects))
}
