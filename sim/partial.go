package sim

import (
	"github.com/gangplan/gangplan/topology"
)

// Partial admission grants the first ranks of a PodSet, and the job runs longer. Remaining work is
// converted to time of the smaller gang, so that rates and the ledger need no special case.

// grant sets the admitted count of a PodSet and the minimum for its barrier.
func (e *Engine) grant(s, count, least int32) {
	st := &e.sets[s]
	jb := &e.jobs[st.job]
	more := count - st.count
	jb.pods += more
	jb.request = jb.request.Plus(st.request.Times(int64(more)))
	st.count, st.min = count, least
}

// grantAll ends a reduction: the job asks for all its pods again.
func (e *Engine) grantAll(j int32) {
	jb := &e.jobs[j]
	for s := jb.setBase; s < jb.setBase+jb.sets; s++ {
		st := &e.sets[s]
		all, least := e.pending(j, st.full), e.spec(s).BarrierPods()
		if least = min(least, all); st.count != all || st.min != least {
			e.grant(s, all, least)
		}
		if st.flavors != 0 {
			e.assignFlavors(s, 0)
		}
	}
}

// granted reports whether a pod is part of its job's admission.
func (e *Engine) granted(p int32) bool {
	st := &e.sets[e.pods.At(p).set]
	return p-e.jobs[st.job].podBase-st.first < st.count
}

// stretch converts the remaining work to time of the admitted gang.
func (e *Engine) stretch(j int32) {
	jb := &e.jobs[j]
	if whole, part := e.shareOf(j); part < whole {
		jb.remaining, jb.safe = jb.remaining.Scale(whole, part, true), jb.safe.Scale(whole, part, true)
	}
	if jb.pods != jb.granted {
		jb.granted, jb.idealAllReduce = jb.pods, 0 // the best placement depends on the gang
	}
}

// unstretch converts it back. Rounding down makes it the inverse of stretch.
func (e *Engine) unstretch(j int32) {
	jb := &e.jobs[j]
	if whole, part := e.shareOf(j); part < whole {
		jb.remaining, jb.safe = jb.remaining.Scale(part, whole, false), jb.safe.Scale(part, whole, false)
	}
}

// shareOf returns the requested and the granted GPUs, or pods for a job without GPUs.
func (e *Engine) shareOf(j int32) (whole, part uint64) {
	jb := &e.jobs[j]
	if jb.pods == jb.slots || e.template(j).Completions > 0 {
		return 1, 1
	}
	if all := e.template(j).TotalGPUs(); all > 0 {
		return uint64(all), uint64(jb.request[topology.GPU])
	}
	return uint64(jb.slots), uint64(jb.pods)
}
