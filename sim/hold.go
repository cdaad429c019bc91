package sim

import (
	"github.com/gangplan/gangplan/internal/base/uint128"
	"github.com/gangplan/gangplan/topology"
)

// Hold is an unbroken time in which a gang had some of its pods bound, and did no work.
type Hold struct {
	Job   int32
	Nanos int64
	GPUs  int64 // milli-GPU, on average
}

// holdMeter sums what a job has held since holdingSince.
type holdMeter struct {
	gpus  int64 // milli-GPU that it holds now
	since int64
	sum   uint128.Uint128 // milli-GPU x ns before since
}

// longHold is the time from which a hold counts. Any real operator would have stepped in by then.
const longHold = 24 * 3600 * int64(1e9)

// meterHold follows a change of a job that holds GPUs, or has until now.
func (e *Engine) meterHold(j int32) {
	jb := &e.jobs[j]
	m := &jb.holdMeter
	m.sum.AddProduct(uint64(m.gpus), uint64(e.now-m.since))
	m.since = e.now
	m.gpus = jb.request[topology.GPU] / int64(max(1, jb.pods)) * int64(jb.bound)
}

// rankHold keeps a gang's hold if it is the largest long one so far. meterHold must have been called at this time.
func (e *Engine) rankHold(j int32) {
	jb, d := &e.jobs[j], &e.deadlock
	nanos := e.now - jb.holdingSince
	isMeasured := jb.holdingSince <= e.window.To
	if jb.slots > 1 && nanos > longHold && isMeasured && d.largestSum.Less(jb.holdMeter.sum) {
		gpus, _ := jb.holdMeter.sum.CeilDiv(uint64(nanos))
		d.largest = Hold{Job: j, Nanos: nanos, GPUs: gpus}
		d.largestSum = jb.holdMeter.sum
	}
}

// largestHold includes the holds that last until the end.
func (e *Engine) largestHold() Hold {
	for _, j := range e.incompleteGangs(func(jb *job) bool { return jb.holding }) {
		e.meterHold(j)
		e.rankHold(j)
	}
	return e.deadlock.largest
}
