package sim

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/sim/quota"
)

func init() {
	extension.LogOf = func(view any) *extension.Log { return &view.(View).e.tx.log }
}

// watchOwnCode puts a watchedController around each controller that a user's code can keep busy. The shipped
// controllers are driven directly, and so pay nothing for it.
func (e *Engine) watchOwnCode() {
	watch := func(d *driver, culprit extension.Call) *watchedController {
		const least, perJobAndPod = 100_000, 20 // a scheduler may try every job or pod in each flavor
		w := &watchedController{Controller: d.controller, culprit: culprit, limit: least + perJobAndPod*int64(len(e.jobs)+e.pods.Len())}
		d.controller = w
		return w
	}

	e.tx.checksQuota = extension.IsOwn(e.policy.Admitter)
	hold := e.tx.log.Code(extension.HoldUntil)
	if e.tx.checksQuota {
		watch(&e.admit, extension.Call{Name: "Admitter", Code: e.policy.Admitter, Job: -1}).isOwn = true
	} else if hold != nil {
		watch(&e.admit, extension.Call{Name: extension.HoldUntil.String(), Code: hold, Job: -1})
	}
	if extension.IsOwn(e.policy.Binder) {
		watch(&e.bind, extension.Call{Name: "Binder", Code: e.policy.Binder, Job: -1}).isOwn = true
	}
}

// hasOwnCode reports whether a controller or a hook is the user's.
func (e *Engine) hasOwnCode() bool {
	return extension.IsOwn(e.policy.Admitter) || extension.IsOwn(e.policy.Binder) || e.tx.log.HasHooks()
}

// watchedController ends a run whose cycles go on without a transition. That happens if Cycle always reports
// progress, or if the controller wakes up every few nanoseconds because a time was taken for seconds.
type watchedController struct {
	Controller
	culprit extension.Call
	isOwn   bool // the culprit is the controller itself, and not its hook
	limit   int64

	cycles int64  // since the last transition, or since the last rest
	since  int64  // the time of the first of them
	digest Digest // at that time
}

// restPeriod is the time, in ns, in which a controller that rests between its cycles may make limit of them.
const restPeriod = 60e9

func (w *watchedController) Cycle(tx *Tx) bool {
	if w.isOwn {
		tx.log.Running = w.culprit
	}
	progress := w.Controller.Cycle(tx)
	tx.mustBeClean()

	e := tx.e
	hasRested := !progress && e.now-w.since >= restPeriod
	if e.digest != w.digest || hasRested {
		w.cycles = 0
		w.since = e.now
		w.digest = e.digest
	}
	w.cycles++
	if w.cycles > w.limit {
		tx.log.Running = w.culprit
		e.must(false, w.diagnosis(progress))
	}

	tx.log.Running = extension.Call{}
	return progress
}

func (w *watchedController) diagnosis(progress bool) string {
	const remedy = "times are in nanoseconds, as in v.Now() + int64(time.Minute)"
	if !w.isOwn {
		return fmt.Sprintf("HoldUntil has caused %d cycles in a row that changed nothing: %s", w.limit, remedy)
	}
	endless := fmt.Sprintf("the %s %T has made %d cycles in a row that changed nothing", w.culprit.Name, w.Controller, w.limit)
	if progress {
		return endless + ": Cycle must return false when it does nothing"
	}
	return endless + ": check the result of Cycle, and that of NextWake, whose " + remedy
}

// lacksQuota reports whether a user's Admitter asks for more quota than a job's queue can get.
func (tx *Tx) lacksQuota(j int32, usage []quota.Item) bool {
	return tx.checksQuota && slices.ContainsFunc(usage, func(it quota.Item) bool {
		return it.Amount > tx.e.quota.Available(tx.e.jobs[j].queue, it.FR)
	})
}
