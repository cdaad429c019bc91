package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/traces"
)

// Options returns the options for reading the trace. The error is one of the time zone, where
// "Local" is rejected because results must not depend on the host.
func (t *Trace) Options() (o traces.Options, err error) {
	o = traces.Options{ArrivalsOnly: t.ArrivalsOnly, Duration: int64(t.Duration), Columns: t.Columns,
		Sheet: t.Sheet, DateOrder: t.DateOrder, Decimal: t.Decimal, Arrivals: t.Arrivals, GPUJobsOnly: t.GPUJobsOnly,
		SkipBadRows: t.SkipBadRows}
	if t.Timezone == "" {
		return o, nil
	}
	if o.Location, err = time.LoadLocation(t.Timezone); err != nil || t.Timezone == "Local" {
		return o, fmt.Errorf("%s: expected the name of a time zone such as America/Los_Angeles", decode.Quote(t.Timezone))
	}
	return o, nil
}

// unixTimes is a time so late that it can only count from 1970.
const unixTimes = Duration(10 * 365 * 24 * time.Hour)

// alignClocks keeps the Unix times of a trace if the scenario's own times are such too.
// It sets the date of time 0, in a zone that may be nil for UTC.
func (r *resolver) alignClocks(t *loadedTrace, w *Window, zone *time.Location) {
	w = cmp.Or(w, &Window{})
	origin := Duration(t.Origin)
	near := func(d Duration) bool { return d > origin-unixTimes/2 && d < origin+unixTimes }
	given := near(w.From) || near(w.To) || near(r.Until)
	for i := range r.Events {
		given = given || near(Duration(r.Events[i].At))
	}
	hasDates := origin >= unixTimes && t.Format != "pai" // whose times are shifted by an undisclosed amount
	if hasDates && !given {
		r.out.Start = time.Unix(0, int64(origin+w.From)).In(cmp.Or(zone, time.UTC))
	} else if hasDates {
		r.out.Start = time.Unix(0, int64(w.From)).In(cmp.Or(zone, time.UTC))
	}
	if given && origin >= unixTimes {
		t.Assumptions = slices.DeleteFunc(slices.Clone(t.Assumptions), func(s string) bool {
			return strings.HasPrefix(s, "times are Unix times")
		})
		for _, j := range t.jobs.Edit() {
			j.Submit, j.Restarts = j.Submit+t.Origin, slices.Clone(j.Restarts)
			for k := range j.Restarts {
				j.Restarts[k].Time += t.Origin
			}
		}
	}
	if first := Duration(t.jobs.Job(0).Submit); first-w.From >= unixTimes {
		r.warn("the cluster is idle for years before the first job: if the trace has Unix times, "+
			"set workload.trace.window.from to %s", first)
	}
}
