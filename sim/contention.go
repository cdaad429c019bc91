package sim

import (
	"slices"

	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/topology/fabric/flow"
	"github.com/gangplan/gangplan/workloads"
)

// network is the fabric state of a run; it is zero without a fabric.
type network struct {
	scratch *fabric.Scratch
	load    fabric.Load
	sharing sharing
	stalls  Stalls
	bounds  []Bounds // by job
}

// sharing is the contention state. It is solved at the end of an instant that changed a placement.
type sharing struct {
	fluid    *fabric.Contention // nil unless the model is Fluid
	flowJobs []int32            // jobs on the fabric under Flow, in order of arrival
	moved    bool
	resized  []int32 // running jobs that got or lost pods in this instant
}

func newSharing(cfg *Config) sharing {
	if cfg.Sharing == Fluid {
		return sharing{fluid: fabric.NewContention(cfg.Fabric, len(cfg.Jobs))}
	}
	return sharing{}
}

// joinFabric adds a job to the fabric with the load in e.network.load.
func (e *Engine) joinFabric(j int32) {
	switch e.cfg.Sharing {
	case Fluid:
		e.network.sharing.fluid.Add(j, &e.network.load, e.stepOf(j))
	case Flow:
		e.network.sharing.flowJobs = append(e.network.sharing.flowJobs, j)
	}
	e.network.sharing.moved = true
}

// leaveFabric removes a job that stops running. A job that writes a checkpoint stays.
func (e *Engine) leaveFabric(j int32) {
	s := &e.network.sharing
	if s.fluid != nil && s.fluid.Has(j) {
		s.fluid.Remove(j)
		s.moved = true
	}
	if i := slices.Index(s.flowJobs, j); i >= 0 {
		s.flowJobs = slices.Delete(s.flowJobs, i, i+1)
		s.moved = true
	}
}

// TrafficOf returns the traffic of one training step of a model.
func TrafficOf(m *workloads.ModelProfile) fabric.Traffic {
	t := fabric.Traffic{Bytes: m.GradientBytes, Tensor: m.Tensor, Pipeline: m.Pipeline}
	if m.FullyShard {
		t.Collective = fabric.FullyShard
	}
	return t
}

func (e *Engine) stepOf(j int32) fabric.Step {
	m := e.cfg.Jobs[j].Model
	return fabric.Step{Compute: m.Compute, Hidden: m.Hidden()}
}

// shareLinks updates the rates of all jobs on the fabric.
func (e *Engine) shareLinks() {
	s := &e.network.sharing
	for _, j := range s.resized {
		e.reshape(j)
	}
	s.resized = s.resized[:0]
	if !s.moved {
		return
	}
	s.moved = false
	if s.fluid != nil {
		for _, j := range s.fluid.Solve() {
			cost := s.fluid.AllReduce(j)
			e.rerate(j, cost.Nanos, cost.Level)
		}
		return
	}
	if len(s.flowJobs) > 0 {
		e.flowRates()
	}
}

// resizes notes that a running job's gang is about to change, which changes its ring.
func (e *Engine) resizes(j int32) {
	if e.cfg.Fabric != nil && e.cfg.Jobs[j].Model != nil && !slices.Contains(e.network.sharing.resized, j) {
		e.network.sharing.resized = append(e.network.sharing.resized, j)
	}
}

// reshape recomputes the load and the ideal time of a running job whose gang changed.
func (e *Engine) reshape(j int32) {
	jb := &e.jobs[j]
	if !jb.running {
		return
	}
	jb.advance(e.now)
	e.leaveFabric(j)
	jb.idealAllReduce = 0
	e.setRates(j)
	if !jb.checkpointing {
		e.scheduleFinish(j)
	}
}

// rerate changes a job's speed. Only an earlier finish is rescheduled; see finishDue.
func (e *Engine) rerate(j int32, allReduce int64, level int8) {
	jb := &e.jobs[j]
	allReduce = max(jb.idleAllReduce, allReduce)
	if allReduce == jb.allReduce {
		return
	}
	faster := allReduce < jb.allReduce
	jb.advance(e.now)
	e.setRate(j, allReduce, level)
	if faster && !jb.checkpointing {
		e.scheduleFinish(j)
	}
}

// flowSteps is the length of a flow simulation, in uncontended steps of the slowest job.
const flowSteps = 64

// flowRates simulates every message of every job on the fabric, all beginning a step now,
// and takes the mean step of each.
func (e *Engine) flowRates() {
	links := e.cfg.Fabric.Links()
	jobs := make([]flow.Job, len(e.network.sharing.flowJobs))
	loads := make([]fabric.Load, len(jobs))
	horizon := int64(0)
	for i, j := range e.network.sharing.flowJobs {
		step := e.stepOf(j)
		var edges []flow.Edge
		gang := e.gangOf(j)
		traffic := TrafficOf(e.cfg.Jobs[j].Model)
		e.cfg.Fabric.Load(e.network.scratch, gang, traffic, &loads[i])
		edges, links = e.cfg.Fabric.Edges(e.network.scratch, gang, traffic, &loads[i], links)
		jobs[i] = loads[i].FlowJob(step, edges)
		horizon = max(horizon, step.Nanos(loads[i].Idle.Nanos))
	}
	horizon = min(horizon, Never/flow.Nano/flowSteps) * flowSteps * flow.Nano
	for i, ends := range flow.Iterations(links, jobs, horizon) {
		j := e.network.sharing.flowJobs[i]
		mean := horizon / flow.Nano
		if n := int64(len(ends)); n > 0 {
			mean = flow.CeilNanos(ends[n-1]) / n
		}
		step, jb := e.stepOf(j), &e.jobs[j]
		if mean > step.Compute {
			e.rerate(j, mean-step.Compute+step.Hidden, jb.idleLevel)
		} else {
			e.rerate(j, jb.idleAllReduce, jb.idleLevel)
		}
	}
}
