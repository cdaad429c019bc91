package prometheus

import (
	"cmp"
	"maps"
	"slices"
)

// A gang is the pods of one job, over all its attempts.
type gang struct {
	objectKey
	pods []*podLife // by creation
	jobs []*batchJob

	addedTo *gang // for a pod by which another gang has grown
}

// owner identifies the object whose pods form a gang.
type owner struct {
	objectKey
	kind string
	job  *batchJob // for a batch Job that is a gang by itself
	uid  string    // for a pod that is
}

// independentKinds own pods that do not wait for each other. A Workflow is Argo's.
var independentKinds = []string{"", "ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet", "Node", "Workflow"}

// gangsOfJobs own batch Jobs that run together. The Jobs of other owners, such as a CronJob or KEDA's
// ScaledJob, are separate jobs.
var gangsOfJobs = []string{"JobSet", "MPIJob", "AppWrapper"}

// ownerOf returns a pod's owner, and its batch Job if the series show one.
func (h *history) ownerOf(p *podLife) (owner, *batchJob) {
	named := func(kind, name string) owner {
		return owner{objectKey: objectKey{p.cluster, p.namespace, name}, kind: kind}
	}
	if p.group != "" {
		return named("PodGroup", p.group), nil
	}
	if slices.Contains(independentKinds, p.ownerKind) {
		return owner{objectKey: p.objectKey, uid: p.uid}, nil
	}
	direct := named(p.ownerKind, p.ownerName)
	name := h.jobs[direct.objectKey]
	if p.ownerKind != "Job" {
		return direct, nil
	}
	var job *batchJob
	if name != nil { // Volcano's Job has this kind too, and no series
		job = name.existingAt(p)
	}
	if name != nil && slices.Contains(gangsOfJobs, name.ownerKind) {
		return named(name.ownerKind, name.ownerName), job
	}
	if p.jobSet != "" {
		return named("JobSet", p.jobSet), job
	}
	direct.job = job
	return direct, job
}

// existingAt returns the last Job of this name that is older than a pod, or nil.
func (n *jobName) existingAt(p *podLife) *batchJob {
	for _, job := range slices.Backward(n.jobs) {
		if job.exact && job.created <= p.exists.from || !job.exact && job.firstSeen <= p.firstSeen {
			return job
		}
	}
	return nil
}

// gangs groups the pods with GPUs, in the order of their creation.
func (h *history) gangs(interval float64) (all []*gang) {
	lives := make([]podLife, 0, len(h.pods))
	for p := range maps.Values(h.pods) {
		if l := p.life(h.gpus, &h.sampling, interval); l.shape.milliGPU > 0 && !p.isPlaceholder() {
			lives = append(lives, l)
		}
	}
	slices.SortFunc(lives, func(a, b podLife) int {
		return cmp.Or(cmp.Compare(a.exists.from, b.exists.from), cmp.Compare(a.namespace, b.namespace),
			cmp.Compare(a.name, b.name), cmp.Compare(a.uid, b.uid), cmp.Compare(a.cluster, b.cluster))
	})
	type openGang struct {
		*gang
		last *podLife // the pod that ends last
	}
	open := map[owner]openGang{}
	for i := range lives {
		p := &lives[i]
		o, job := h.ownerOf(p)
		g := open[o]
		if g.gang == nil || o.job == nil && g.endsBefore(p, g.last, interval) {
			g = openGang{&gang{objectKey: o.objectKey}, p}
			all = append(all, g.gang)
		}
		g.pods = append(g.pods, p)
		if job != nil && !slices.Contains(g.jobs, job) {
			g.jobs = append(g.jobs, job)
		}
		if p.exists.to > g.last.exists.to {
			g.last = p
		}
		open[o] = g
	}
	return all
}

// splitOffGrowth takes out the pods that were added to a running job, as by the autoscaler of Ray or
// Spark, and returns a gang for each. The job did not wait for them. since is the time of the first
// sample, before which a pod may have replaced one that no series shows.
func (g *gang) splitOffGrowth(since instant, interval float64) (added []*gang) {
	settled := max(60, 2*interval) // the seconds after which a late pod is none of the first ones
	var kept, existing []*podLife
	var size int
	var firstStart, lastCreation instant
	for _, p := range g.pods {
		created := p.exists.from
		if created > lastCreation { // the pods of one instant do not end each other
			existing = slices.DeleteFunc(existing, func(e *podLife) bool { return e.exists.to <= created })
		}
		isLate := firstStart > 0 && created > max(firstStart, lastCreation)+settled && created > since
		if isLate && len(existing) >= size {
			added = append(added, &gang{objectKey: p.objectKey, pods: []*podLife{p}, addedTo: g})
			continue
		}
		kept, existing = append(kept, p), append(existing, p)
		size, lastCreation = max(size, len(existing)), created
		firstStart = earliest(firstStart, p.ran.from)
	}
	g.pods = kept
	return added
}

// longestPause is the time, in seconds, after which a pod that follows unsuccessful ones belongs to
// another job of the same name, rather than to another attempt.
const longestPause = 7 * 24 * 3600

// endsBefore tells a reused name from a restart, for an owner that has no creation time. A restart
// repeats the requests of earlier pods.
func (g *gang) endsBefore(next, last *podLife, interval float64) bool {
	pause := next.exists.from - last.exists.to
	if pause <= interval {
		return false
	}
	repeats := slices.ContainsFunc(g.pods, func(p *podLife) bool { return p.shape.milliGPU == next.shape.milliGPU })
	return last.succeeded || !repeats || pause > longestPause
}

// members returns the pods at the moment when the gang had most of them, and the first such moment.
// Evictions create new pods, so the total would be too many.
func (g *gang) members() []*podLife {
	type change struct {
		at instant
		by int
	}
	const brief = 1e-3 // a pod that was seen once still counts at that moment
	ends := func(p *podLife) instant { return max(p.exists.to, p.exists.from+brief) }
	var changes []change
	for _, p := range g.pods {
		changes = append(changes, change{p.exists.from, 1}, change{ends(p), -1})
	}
	slices.SortFunc(changes, func(a, b change) int { return cmp.Or(cmp.Compare(a.at, b.at), a.by-b.by) })
	var count, most int
	var peak instant
	for _, c := range changes {
		count += c.by
		if count > most {
			most, peak = count, c.at
		}
	}
	return slices.DeleteFunc(slices.Clone(g.pods), func(p *podLife) bool { return p.exists.from > peak || ends(p) <= peak })
}

// firstStart returns when a number of the gang's pods first ran at once, or 0 if they never did.
func (g *gang) firstStart(size int) instant {
	var starts, ends []instant
	for _, p := range g.pods {
		if p.didRun() {
			starts, ends = append(starts, p.ran.from), append(ends, p.ran.to)
		}
	}
	slices.Sort(starts)
	slices.Sort(ends)
	for i, at := range starts {
		ended, _ := slices.BinarySearch(ends, at)
		if i+1-ended >= size {
			return at
		}
	}
	return 0
}
