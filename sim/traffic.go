package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/topology/fabric"
)

// traffic is the communication of a job at its latest placement.
type traffic struct {
	*training.Plan
	idleCosts        []fabric.Cost // by exchange, without contention
	ideal, idle, now training.Times
	idleLevel        int8

	// The stalls by kind: the weights of the current stretch, and the share of each ns of the step
	// that contention adds now.
	weights    stallWeights
	contention kindWeights
}

// kindWeights holds the proportions in which the kinds of traffic share a stall.
type kindWeights [training.NumKinds]float64

type stallWeights struct{ locality, contention kindWeights }

// setRates adds a job to the fabric and sets its speed. The fabric's floats are rounded to whole
// nanoseconds, so that speeds are computed in integers.
func (e *Engine) setRates(j int32) {
	jb, n := &e.jobs[j], &e.network
	e.followPace(j)
	jb.rate, jb.unshared = fullSpeed, fullSpeed
	if e.cfg.Fabric == nil {
		return
	}
	jb.slowdowns.allReduce, jb.slowdowns.locality, jb.slowdowns.step = ppm, ppm, ppm
	e.countCrossZone(j)
	if jb.template.Model == nil {
		return
	}
	gang := e.gangOf(j)
	plan := e.planOf(j, gang)
	ideal := plan.Times(plan.Ideal)
	if jb.idealAllReduce = ideal.Exchange; ideal.Exchange <= 0 {
		e.setBottlenecks(j, BottleneckNone, BottleneckNone)
		return
	}
	if jb.traffic == nil {
		jb.traffic = &traffic{}
	}
	t := jb.traffic
	*t = traffic{Plan: plan, ideal: ideal, idleCosts: t.idleCosts[:0]}
	n.loads = slices.Grow(n.loads[:0], len(plan.Exchanges))[:len(plan.Exchanges)]
	for i := range n.loads {
		n.fabric.Load(n.scratch, gang, plan.Exchanges[i].Traffic, &n.loads[i])
		t.idleCosts = append(t.idleCosts, n.loads[i].Idle)
	}
	t.idle = t.Times(t.idleCosts).AtLeast(ideal)
	t.idleLevel = t.excess(t.idleCosts, t.Ideal, t.idle.Step, &t.weights.locality)
	jb.unshared = ratio32(ideal.Step, t.idle.Step)
	jb.slowdowns.locality = mulDiv(t.idle.Exchange, ppm, ideal.Exchange)
	e.setRate(j, t.idleCosts, t.idle)
	e.joinFabric(j)
}

// countCrossZone counts a job, once, if its gang spans AWS zones. No measurement gives a speed for such a gang, so
// the fabric treats it like any other, and the result warns of it.
func (e *Engine) countCrossZone(j int32) {
	jb, zones := &e.jobs[j], e.network.zones
	if zones == nil || jb.crossedZones {
		return
	}

	first := int32(hardware.NoZone)
	for _, pod := range e.gangOf(j) {
		zone := zones[pod.Node]
		first = cmp.Or(first, zone)
		if zone != hardware.NoZone && zone != first {
			jb.crossedZones = true
			e.network.crossZoneGangs++
			return
		}
	}
}

func (e *Engine) planOf(j int32, gang []fabric.Pod) *training.Plan {
	if e.network.planner == nil {
		e.network.planner = training.NewPlanner(e.cfg.Fabric, e.cfg.Reference)
	}
	e.buf.gpus = e.buf.gpus[:0]
	for i := range gang {
		e.buf.gpus = append(e.buf.gpus, gang[i].GPUs)
	}
	jb := &e.jobs[j]
	return e.network.planner.Plan(e.pace.Profile(jb.template, jb.paceModel()), e.buf.gpus)
}

// setRate derives a job's speed from the costs of its exchanges and their times.
func (e *Engine) setRate(j int32, costs []fabric.Cost, now training.Times) {
	jb := &e.jobs[j]
	t := jb.traffic
	level := t.excess(costs, t.idleCosts, now.Step, &t.contention)
	if len(costs) > 1 && now.Step == t.idle.Step {
		level = t.idleLevel
	}
	e.setBottlenecks(j, e.bottleneckOf(t.idleLevel), e.bottleneckOf(level))
	t.now, jb.rate = now, ratio32(t.ideal.Step, now.Step)
	if jb.rate < jb.unshared {
		jb.sharedBottleneck = jb.bottleneck
	}
	jb.slowdowns.allReduce = mulDiv(now.Exchange, ppm, t.ideal.Exchange)
	jb.slowdowns.step = mulDiv(now.Step, ppm, t.ideal.Step)
}

// excess sets the share of a step by which each kind is exposed longer than in base. It returns the
// level of the exchange with the largest excess, or at a tie of the longest.
func (t *traffic) excess(costs, base []fabric.Cost, step int64, by *kindWeights) int8 {
	*by = kindWeights{}
	worst, most := costs[0], int64(0)
	for i, c := range costs {
		x := &t.Exchanges[i]
		more := max(0, x.Exposed(c)-x.Exposed(base[i]))
		by[x.Kind] += float64(more) / float64(step)
		if more > most || more == most && c.Nanos > worst.Nanos {
			worst, most = c, more
		}
	}
	return worst.Level
}

// advance adds dt ns at the current contention to the stretch.
func (t *traffic) advance(dt int64) {
	if t != nil && t.now.Step > t.idle.Step {
		for k := range t.contention {
			t.weights.contention[k] += float64(t.contention[k] * float64(dt))
		}
	}
}

// closeStretch returns the weights of the stretch that ends. A stall without any is a carried-over
// nanosecond, which goes to the job's first exchange.
func (t *traffic) closeStretch() (w stallWeights) {
	if t == nil {
		return w
	}
	w, t.weights.contention = t.weights, kindWeights{}
	for _, of := range [...]*kindWeights{&w.locality, &w.contention} {
		if *of == (kindWeights{}) {
			of[t.Exchanges[0].Kind] = 1
		}
	}
	return w
}

// stepAround returns the rest of the step as exchange i sees it. The other exchanges count with
// their idle times, which keeps the equations of contention monotone.
func (t *traffic) stepAround(i int) fabric.Step {
	x := &t.Exchanges[i]
	return fabric.Step{Compute: t.Times(t.idleCosts).Step - x.Exposed(t.idleCosts[i]), Hidden: x.Window}
}
