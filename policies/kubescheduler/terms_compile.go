package kubescheduler

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/workloads"
)

// termBuilder compiles the terms of one job.
type termBuilder struct {
	*termIndex
	job *workloads.Job
	out *jobTerms
	pod *podTerms
	set int32
}

// compile returns the terms of a job, including other jobs' terms that select its pods.
func (f *termIndex) compile(j int32) *jobTerms {
	fill := termBuilder{termIndex: f, job: f.v.Template(j), out: &jobTerms{}}
	fill.out.sets = make([]podTerms, len(fill.job.PodSets))
	for i := range fill.out.sets {
		fill.job, fill.pod, fill.set = podsOf(f.template(j), i), &fill.out.sets[i], int32(i)
		fill.affinity()
		fill.spread(&fill.job.PodSets[i])
		fill.symmetric()
		fill.listReads()
	}
	return fill.out
}

// counterRef returns the reference of a counter, and registers the counter if it is new.
func (f *termBuilder) counterRef(k counterKey) ref {
	if k.matcher == selfSet {
		k.set = f.set
	}
	if k.matcher == self || k.matcher == selfSet {
		i := slices.Index(f.out.own, k)
		if i < 0 {
			i = len(f.out.own)
			f.out.own = append(f.out.own, k)
		}
		return ownRef(i)
	}
	r, ok := f.refOf[k]
	if !ok {
		r = ref(len(f.keys))
		f.keys, f.refOf[k] = append(f.keys, k), r
	}
	return r
}

func (f *termBuilder) level(name string) int32 { return f.v.Cluster().Level(name) }

// affinity adds the job's own affinity and anti-affinity terms.
func (f *termBuilder) affinity() {
	all := int32(noPods)
	for _, t := range f.job.Affinity {
		if t.Weight == 0 {
			all = f.requiredMatcher(f.job)
		}
	}
	for _, t := range f.job.Affinity {
		if t.Weight == 0 {
			f.pod.affinity = append(f.pod.affinity, f.counterRef(counterKey{matcher: all, level: f.level(t.Level)}))
		} else {
			f.weigh(counterKey{matcher: f.matcherFor(t.Of, f.job), level: f.level(t.Level)}, int64(t.Weight))
		}
	}
	f.pod.selfAffine = all == self || all == selfSet || all >= 0 && f.matchers[all].has(f.job)
	for _, t := range f.job.AntiAffinity {
		k := counterKey{matcher: f.matcherFor(t.Of, f.job), level: f.level(t.Level)}
		if t.Weight == 0 {
			f.pod.antiAffinity = append(f.pod.antiAffinity, f.counterRef(k))
		} else {
			f.weigh(k, -int64(t.Weight))
		}
	}
}

func (f *termBuilder) weigh(k counterKey, weight int64) {
	f.pod.preferred = append(f.pod.preferred, weightedTerm{f.counterRef(k), weight})
}

// spread adds the job's topology spread constraints.
func (f *termBuilder) spread(set *workloads.PodSet) {
	for i := range f.job.Spread {
		c := &f.job.Spread[i]
		s := spreadConstraint{level: f.level(c.Level), maxSkew: c.MaxSkew, minDomains: c.MinDomains, scope: f.scope(set, c), all: c.AllNodes}
		m := f.matcherFor(c.Of, f.job)
		if selectsOwn(c.Of) || f.matchers[m].has(f.job) {
			s.self = 1
		}
		k := counterKey{matcher: m, level: s.level, scope: s.scope, spread: true}
		if c.Soft {
			if s.level == f.v.Cluster().HostLevel() {
				k.scope = 0 // per host, pods count regardless of the node inclusion policy
			}
			s.ref = f.counterRef(k)
			f.pod.soft = append(f.pod.soft, s)
		} else {
			s.ref = f.counterRef(k)
			f.pod.skew = append(f.pod.skew, s)
		}
	}
}

// symmetric adds the terms of bound pods that select the job's pods. Preferences are symmetric, so
// those among a job's own pods count twice.
func (f *termBuilder) symmetric() {
	for i, t := range f.terms {
		if !f.matchers[t.matcher].has(f.job) {
			continue
		}
		owners := f.counterRef(counterKey{matcher: t.matcher, level: t.level, term: int32(i) + 1})
		if t.weight == 0 {
			f.pod.antiAffinity = append(f.pod.antiAffinity, owners)
		} else {
			f.pod.preferred = append(f.pod.preferred, weightedTerm{owners, t.weight})
		}
	}
	for _, t := range f.job.Affinity {
		if selectsOwn(t.Of) {
			f.weigh(counterKey{matcher: f.matcherFor(t.Of, f.job), level: f.level(t.Level)}, max(1, int64(t.Weight)))
		}
	}
	for _, t := range f.job.AntiAffinity {
		if selectsOwn(t.Of) && t.Weight > 0 {
			f.weigh(counterKey{matcher: f.matcherFor(t.Of, f.job), level: f.level(t.Level)}, -int64(t.Weight))
		}
	}
}

// listReads lists the counters that filter or score the pods.
func (f *termBuilder) listReads() {
	a := f.pod
	for _, r := range slices.Concat(a.affinity, a.antiAffinity) {
		a.reads = lists.AppendNew(a.reads, r)
	}
	for _, s := range a.skew {
		a.reads = lists.AppendNew(a.reads, s.ref)
	}
	a.required = slices.Clip(a.reads)
	for _, s := range a.soft {
		a.reads = lists.AppendNew(a.reads, s.ref)
	}
	for _, w := range a.preferred {
		a.reads = lists.AppendNew(a.reads, w.ref)
	}
}

// count lists the counters that a job's pods increment. All counters must be registered.
func (f *termIndex) count(j int32) {
	for i := range f.of(j).sets {
		out, pods := &f.of(j).sets[i], podsOf(f.template(j), i)
		for n, k := range f.of(j).own {
			if k.matcher == self || int(k.set) == i {
				out.counted = append(out.counted, ownRef(n))
			}
		}
		for r, k := range f.keys {
			for range f.timesIn(k, pods) {
				out.counted = append(out.counted, ref(r))
			}
		}
	}
}

// timesIn returns how much a pod of a job adds to a counter. An owner adds 1 per matching term.
func (f *termIndex) timesIn(k counterKey, j *workloads.Job) (times int) {
	switch {
	case k.matcher == noPods:
	case k.term > 0:
		for _, t := range j.Affinity {
			times += f.isTerm(t, j, 1, k.term-1)
		}
		for _, t := range j.AntiAffinity {
			times += f.isTerm(t, j, -1, k.term-1)
		}
	case f.matchers[k.matcher].has(j):
		times = 1
	}
	return times
}

func (f *termIndex) isTerm(t workloads.PodTerm, j *workloads.Job, sign int64, n int32) int {
	if is, ok := f.own(t, j, sign); ok && is == n {
		return 1
	}
	return 0
}

// counted returns the counters that a pod of a job's PodSet increments.
func (f *termIndex) counted(j, set int32) []ref {
	first, _ := f.v.SetsOf(j)
	return f.of(j).sets[set-first].counted
}
