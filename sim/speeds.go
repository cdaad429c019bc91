package sim

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// A job's work is counted in time on the GPUs that it has, so a slow model is no stall and no delay. Whenever its
// gang gets another slowest model, the work that is left is converted.

// paceState is what a job knows of the speed of its GPUs. The zero value is that of a job that has not started.
type paceState struct {
	known    bool
	model    int32 // the slowest of its gang
	measured int64 // its duration in the Config; job.duration is that on model
	extra    int64 // ns that its models have added to its work; negative if they are faster
}

// followPace converts the work that a job has left to the slowest model of its gang.
func (e *Engine) followPace(j int32) {
	if e.pace == nil {
		return
	}
	jb := &e.jobs[j]
	slowest := int32(hardware.NoModel)
	for p := jb.podBase; p < jb.podBase+jb.slots; p++ {
		pd := e.pods.At(p)
		if pd.inGang() && e.sets[pd.set].request[topology.GPU] > 0 {
			slowest = e.pace.Slower(jb.template, slowest, e.nodes.model[pd.node])
		}
	}
	if !jb.pace.known {
		jb.pace = paceState{known: true, model: hardware.NoModel, measured: jb.duration}
	}
	if slowest == hardware.NoModel || slowest == jb.pace.model {
		return
	}
	before, after := jb.duration, e.pace.On(jb.template, slowest, jb.pace.measured)
	jb.pace.model, jb.duration = slowest, after
	if before == after {
		return
	}

	convert := func(work ledger.Uint128) (converted ledger.Uint128, added int64) {
		ns, _ := work.CeilDiv(fullSpeed)
		return ledger.Shl32(mulDiv(ns, after, before)), mulDiv(ns, after, before) - ns
	}
	var added int64
	jb.remaining, added = convert(jb.remaining)
	jb.safe, _ = convert(jb.safe)
	if whole, part := e.shareOf(j); part < whole { // that it has fewer pods than it asked for is a delay, and no work
		added = added / int64(whole) * int64(part)
	}
	laterWaves := int64(max(0, jb.template.Completions-jb.completed-1) / jb.slots)
	jb.pace.extra += added + laterWaves*(after-before)
}

// paceModel returns the slowest model of a job's latest gang, or hardware.NoModel.
func (jb *job) paceModel() int32 {
	if !jb.pace.known {
		return hardware.NoModel
	}
	return jb.pace.model
}

// scheduleBudget ends an admission when the job has had quota for as long as it may on a model. Until the
// job has nodes, that is the slowest which it accepts. Of several such events, the first takes effect.
func (e *Engine) scheduleBudget(j, model int32) {
	jb := &e.jobs[j]
	limit := jb.template.AdmittedLimit
	if limit <= 0 || !jb.charged {
		return
	}
	if model == hardware.NoModel {
		limit = e.pace.Longest(jb.template, nil, limit)
	} else {
		limit = e.pace.On(jb.template, model, limit)
	}
	at := jb.admittedAt + limit - jb.spent
	if e.pace != nil { // the time that it has spent may have been on a slower model
		at = max(at, e.now)
	}
	e.events.push(at, evBudget, j, jb.gen)
}

// workOf returns JobRow.Work for a job with a duration, which is the measured one unless it has started. A job
// that has not gets the time that it would typically take.
func (e *Engine) workOf(j int32, duration int64) int64 {
	jb, spec := &e.jobs[j], e.template(j)
	if e.pace == nil {
		return work(spec, duration)
	}
	var ns int64
	if jb.paceModel() == hardware.NoModel {
		ns = e.pace.Typical(spec, e.service.GPUs(), work(spec, duration))
	} else {
		ns = work(spec, jb.pace.measured) + jb.pace.extra
	}
	if jb.state == Finished && jb.firstStart >= 0 { // tasks that run solo may have had faster GPUs than is typical
		ns = min(ns, jb.finishedAt-jb.firstStart)
	}
	return ns
}
