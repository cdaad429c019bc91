package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file says whether the cluster of a candidate can keep up with its load.

func loadNotes(all []*Candidate) notice.List {
	return slices.Concat(overloadNotes(all), modelOverloadNotes(all), shortReplayNotes(all), excessQuotaNotes(all))
}

// Floor is that of the candidate's first run, and may be nil.
func (c *Candidate) Floor() *metrics.Floor { return c.Runs[0].Floor }

// KeepsUp reports whether neither the cluster nor one of its GPU models is overloaded.
func (c *Candidate) KeepsUp() bool { return c.Overload() == nil && c.Floor().OverloadedModel() == "" }

// whereAmong names some candidates after a space, and is "" for all.
func whereAmong(affected, all []*Candidate) string {
	if len(affected) == len(all) {
		return ""
	}
	return " " + whichOf(affected, all)
}

// overloadPercent never rounds to 100%, which would be no overload.
func overloadPercent(load float64) string { return fmt.Sprintf("%.0f%%", max(101, 100*load)) }

// modelOverloadNotes warns of a GPU model that cannot keep up although the whole cluster could.
func modelOverloadNotes(all []*Candidate) (notes notice.List) {
	modelOf := func(c *Candidate) string { return c.Floor().OverloadedModel() }
	affected := lists.Filter(all, func(c *Candidate) bool { return modelOf(c) != "" && c.steadyLoad() <= 1 })

	for _, same := range lists.GroupBy(affected, modelOf) {
		model := modelOf(same[0])
		loads := lists.Map(same, func(c *Candidate) float64 { return c.Floor().LoadByModel[model] })
		notes.Add(notice.Doubt(notice.Overloaded, "The jobs that need %s ask for %s of those GPUs%s. If that lasts, their delays keep growing.",
			text.OneLine(model), text.Span(loads, overloadPercent), whereAmong(same, all)))
	}
	return notes
}

func shortReplayNotes(all []*Candidate) notice.List {
	affected := lists.Filter(all, func(c *Candidate) bool { return c.Floor().ExceedsReplay() })
	if len(affected) == 0 {
		return nil
	}
	return ShortReplayNotes(whereAmong(affected, all), lists.Map(affected, (*Candidate).Floor)...)
}

// ShortReplayNotes warns of the replays that have clearly less work than their floors, which may be nil. where names them
// after a space, or is "".
func ShortReplayNotes(where string, floors ...*metrics.Floor) notice.List {
	floors = lists.Filter(floors, (*metrics.Floor).ExceedsReplay)
	if len(floors) == 0 {
		return nil
	}

	whole := func(gpus float64) string { return text.Number(gpus, 0) }
	recorded := lists.Map(floors, func(f *metrics.Floor) float64 { return f.GPUs })
	replayed := lists.Map(floors, func(f *metrics.Floor) float64 { return f.ReplayedGPUs })
	return notice.List{notice.Doubt(notice.ShortReplay, "The waits are too low%s: by the log's recorded use, this demand keeps %s GPUs busy, "+
		"but the replay has work for only %s.", where, text.Span(recorded, whole), text.Span(replayed, whole))}
}

// overloadNotes warns of a cluster that no policy can make keep up.
func overloadNotes(all []*Candidate) notice.List {
	affected := lists.Filter(all, func(c *Candidate) bool { return c.steadyLoad() > 1 })
	if len(affected) == 0 {
		return nil
	}
	where := whereAmong(affected, all)
	load := text.Span(lists.Map(affected, (*Candidate).steadyLoad), overloadPercent)
	const effect = "delays grow without bound under every policy."
	n := notice.Doubt(notice.Overloaded, "The window's jobs ask for %s of its capacity%s. If that demand lasts, "+effect, load, where)
	switch {
	case !slices.ContainsFunc(affected, (*Candidate).hasBacklog):
		n = notice.Doubt(notice.Overloaded, "Jobs ask for %s of the cluster%s, but much of that runs after the log. Only a longer log can show an overload.", load, where)
	case !slices.ContainsFunc(affected, (*Candidate).showsLastingOverload):
		period := tableprint.Rounded(affected[0].Amount("window.seconds"))
		n = n.WithShort("For %s, jobs ask for %s of the cluster%s. If that lasts, delays keep growing.", period, load, where)
	default:
		n = n.WithShort("The cluster is overloaded%s: jobs ask for %s of its GPUs, so the delays keep growing.", where, load)
	}
	return notice.List{n}
}

// hasBacklog reports whether jobs want the GPUs for most of the window. The higher a true overload, the sooner it leaves none unwanted.
func (c *Candidate) hasBacklog() bool {
	if c.Floor().ExceedsCluster() { // that work lies within the period
		return true
	}
	const mostUnwanted = 0.25
	return c.Amount("window.gpu_hours.no_demand") <= mostUnwanted*c.Amount("window.gpu_hours.capacity")/c.steadyLoad()
}

// showsLastingOverload is false for a log whose excess may be chance, or could be absorbed by the quiet days of a week,
// or the quiet weeks of a month, that it does not cover.
func (c *Candidate) showsLastingOverload() bool {
	const month, workdays = 28 * 24 * 3600, 5
	switch {
	case c.Runs[0].Log == nil:
		return true
	case c.Amount("window.seconds") < month:
		return c.steadyLoad() > 7.0/workdays
	}
	return c.steadyLoad() > 1+leastShare
}

// A window with fewer seconds than these shows a burst, and no rate of demand.
const steadySeconds = 3600

// steadyLoad returns the submittedLoad, or the floor if that is higher and exceeds the cluster.
func (c *Candidate) steadyLoad() float64 {
	if log := c.Runs[0].Log; log != nil && log.Period != nil && log.Period.IsShort { // the quiet days after it may work off its queue
		return 0
	}
	if floor := c.Floor(); floor.ExceedsCluster() {
		return max(floor.Load, c.submittedLoad())
	}
	return c.submittedLoad()
}

// submittedLoad returns the offered load, or 0 if the window shows no rate of demand.
func (c *Candidate) submittedLoad() float64 {
	if c.Amount("work.jobs") < demand.JobsForRate || c.Amount("window.seconds") < steadySeconds {
		return 0
	}
	if c.Runs[0].Window != "own" {
		return c.Amount("window.offered_load")
	}
	// A window that ends with its run grows with the queue, so its load stays below 1.
	return stats.Mean(lists.Map(c.Runs, func(r *metrics.Run) float64 { return r.Overload }))
}
