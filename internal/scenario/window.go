package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// resolveWindow reads the measurement window. It needs the jobs, because an empty window would
// report zero idle GPU-hours for every policy.
func (r *resolver) resolveWindow() {
	w, c := r.Window, r.out.Config
	if w.From == nil && w.To == 0 {
		c.Window.Kind = enum(r, decode.At("window", "rule"), w.Rule, []string{"auto", "arrivals", "own"},
			sim.WindowAuto, sim.WindowArrivals, sim.WindowOwn)
		if n := c.NumJobs(); c.Window.Kind == sim.WindowArrivals && n > 0 && c.Job(0).Submit == c.Job(n-1).Submit {
			r.fail(decode.At("window"), "arrivals: all jobs are submitted at %s, so the window is empty: use own, or from and to",
				file.Duration(c.Job(0).Submit))
		}
		return
	}
	from := file.Or(w.From, 0)
	c.Window = sim.Window{Kind: sim.WindowFixed, From: int64(from), To: int64(w.To)}
	switch {
	case w.Rule != "":
		r.fail(decode.At("window", "rule"), "from or to is given too: expected a rule or times, not both")
	case w.To != 0 && w.To <= from:
		r.fail(decode.At("window", "to"), "%s: expected a time after from, %s", w.To, from)
	case r.Until != 0 && w.To > r.Until:
		r.fail(decode.At("window", "to"), "%s: the run stops at until, %s: end the window earlier or raise until", w.To, r.Until)
	case r.Until != 0 && from >= r.Until:
		r.fail(decode.At("window", "from"), "%s: the run stops at until, %s: start the window earlier or raise until", from, r.Until)
	case r.Until == 0 && w.To != 0 && slices.ContainsFunc(r.Events, func(e file.Event) bool { return e.Node != "" }):
		r.warn("events-after-run", "window: node events after a run's own end are not counted; set until: %s to count them", w.To)
	}
}
