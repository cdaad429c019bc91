package scenario

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// unixTimes is a time so late that it can only count from 1970.
const unixTimes = file.Duration(10 * 365 * 24 * time.Hour)

// alignClocks keeps the Unix times of a trace if the scenario's own times are such too.
// It sets the date of time 0, in a zone that may be nil for UTC.
func (r *resolver) alignClocks(t *loadedTrace, w *file.Window, zone *time.Location) {
	w = cmp.Or(w, &file.Window{})
	origin := file.Duration(t.Origin)
	near := func(d file.Duration) bool { return d > origin-unixTimes/2 && d < origin+unixTimes }
	given := near(w.From) || near(w.To) || near(r.Until)
	for i := range r.Events {
		given = given || near(file.Duration(r.Events[i].At))
	}
	hasDates := origin >= unixTimes && t.Format != "pai" // whose times are shifted by an undisclosed amount
	if hasDates && !given {
		r.out.Start = time.Unix(0, int64(origin+w.From)).In(cmp.Or(zone, time.UTC))
	} else if hasDates {
		r.out.Start = time.Unix(0, int64(w.From)).In(cmp.Or(zone, time.UTC))
	}
	if given && origin >= unixTimes {
		t.assumptions = t.assumptions.Without(notice.UnixTimes)
		for _, j := range t.jobs.Edit() {
			j.Submit, j.Restarts = j.Submit+t.Origin, slices.Clone(j.Restarts)
			for k := range j.Restarts {
				j.Restarts[k].Time += t.Origin
			}
		}
	}
	if first := file.Duration(t.jobs.Job(0).Submit); first-w.From >= unixTimes {
		r.out.Warnings.Add(notice.Warning("idle-for-years", "the cluster is idle for years before the first job: if the trace has Unix times, "+
			"set workload.trace.window.from to %s", first).Weighing(notice.StopsAnswer))
	}
}
