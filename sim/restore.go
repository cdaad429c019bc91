package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// restoration is the state of a warm start. The carried jobs that are submitted first were running
// already, so they get their nodes before the policy sees any other job, and without latencies. The
// policy's own controllers place them, which keeps its state consistent with the engine's.
type restoration struct {
	at     int64 // the instant of the restoration, or Never
	active bool
	jobs   []int32 // that have arrived during it
	next   int32   // the job whose arrival waits for its end, or -1
}

func newRestoration(cfg *Config) restoration {
	r := restoration{at: Never, next: -1}
	for j := 0; cfg.Warm && j < cfg.NumJobs(); j++ {
		if cfg.Template(j).Carried {
			r.at = cfg.submit(j)
			break
		}
	}
	return r
}

// Restoring reports whether the engine is placing the running jobs of a warm start. A controller
// that otherwise decides at intervals should then decide at once.
func (v View) Restoring() bool { return v.e.restoration.active }

// restore runs the controllers on the carried jobs of this instant, one job at a time. The largest
// pods come first, because small ones would otherwise leave no whole node for them. A job that does
// not fit stays in its queue.
func (e *Engine) restore() {
	r := &e.restoration
	r.at, r.active = Never, true
	resume := e.suspendLatencies()
	e.drain()
	slices.SortStableFunc(r.jobs, func(a, b int32) int { return cmp.Compare(e.largestPod(b), e.largestPod(a)) })
	for _, j := range r.jobs {
		e.after(0, evVisible, j)
		e.runControllers()
	}
	resume()
	r.active, r.jobs = false, nil
	if r.next >= 0 {
		e.events.push(e.now, evArrival, r.next, 0)
	}
}

// defersArrival reports whether a job must arrive after the restoration that is under way.
func (e *Engine) defersArrival(j int32) bool {
	if !e.restoration.active || e.template(j).Carried {
		return false
	}
	e.restoration.next = j
	return true
}

// reveal makes a job known to the Admitter after a delay or, during a restoration, in its turn.
func (e *Engine) reveal(j int32, delay int64) {
	if e.restoration.active {
		e.restoration.jobs = append(e.restoration.jobs, j)
		return
	}
	e.after(delay, evVisible, j)
}

// suspendLatencies makes the control plane instant until resume is called.
func (e *Engine) suspendLatencies() (resume func()) {
	cfg, limits := e.cfg, e.control.limits
	admitCost, bindCost := e.admit.cost, e.bind.cost

	instant := *cfg
	instant.Timing = Instant
	e.cfg, e.control.limits = &instant, limiters{}
	e.admit.cost, e.bind.cost = 0, 0
	return func() {
		e.cfg, e.control.limits = cfg, limits
		e.admit.cost, e.bind.cost = admitCost, bindCost
	}
}

// largestPod returns the most milli-GPU that a pod of a job requests.
func (e *Engine) largestPod(j int32) (milli int64) {
	sets := e.template(j).PodSets
	for i := range sets {
		milli = max(milli, sets[i].Request[topology.GPU])
	}
	return milli
}
