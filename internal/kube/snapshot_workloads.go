package kube

import (
	"cmp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// withWorkloads ties the jobs to their unfinished Workloads, and adds those that Kueue has admitted and not resumed, or has
// evicted. In a dump without pods, every Workload with quota stands for its job.
func (c *census) withWorkloads(jobs []*stuck.Job) []*stuck.Job {
	d := c.m.dump
	byName := map[string]*stuck.Job{} // also by the names of their pods, which own the Workload of a pod group
	for _, j := range jobs {
		name := strings.TrimPrefix(j.Name, "pod ")
		namespace, _, _ := strings.Cut(name, "/")
		for _, pods := range [][]stuck.Pod{j.Bound, j.Waiting} {
			for i := 0; i < len(pods) && len(d.Workloads) > 0; i++ {
				byName["pod "+namespace+"/"+pods[i].Name] = j
			}
		}
		byName[name] = j
	}

	for i := range d.Workloads {
		w := &d.Workloads[i]
		if !w.T.Since("Finished").IsZero() || !w.deleted.to.IsZero() {
			continue
		}
		owners := []*stuck.Job{byName[nameInKey(w.key())]}
		for _, ref := range w.T.Metadata.OwnerReferences {
			name := nameInKey(w.keyOfRelative(ref.Kind, ref.Name))
			if ref.Kind == "Pod" {
				name = "pod " + name
			}
			owners = append(owners, byName[name])
		}
		if isOfOnePod(w) {
			notePodsWorkload(w, byName["pod "+nameOfOwner(w)])
			wait := byName[nameOfOwner(w)] // withQueued adds it for a pod whose job has further pods
			if wait != nil && !wait.Queued.IsZero() && wait.Workload == "" {
				owners = append(owners, wait)
			}
		}
		if suspended := c.suspendedJob(w); suspended != nil && cmp.Or(owners...) == nil {
			jobs, owners = append(jobs, suspended), append(owners, suspended)
		}

		evictions := evictionsOf(w)
		hasEvictions := evictions != stuck.Evictions{}
		standsForJob := hasEvictions || !d.pods.exists && w.T.Status.Admission != nil
		if standsForJob && cmp.Or(owners...) == nil {
			j := &stuck.Job{Name: nameOfOwner(w), Evidence: stuck.Declared}
			jobs, owners = append(jobs, j), append(owners, j)
		}
		if hasEvictions {
			noteEvictions(owners, evictions)
		}

		for _, j := range owners {
			if j != nil {
				j.Workload = w.T.trace.job.ID
				if len(j.Bound) == 0 {
					j.InKueue = demandInKueue(w)
				}
				j.IsAdmitted = !w.T.Since("Admitted").IsZero()
				j.HasQuota = w.T.Status.Admission != nil
				j.BooksQuota = j.HasQuota && len(j.Bound)+len(j.Waiting) == 0
			}
		}
	}
	return jobs
}

func demandInKueue(w *Item[Workload]) stuck.Demand {
	job := &w.T.trace.job
	return stuck.Demand{Queue: stuck.Key(w.Namespace, w.T.Spec.QueueName, job.Priority), Shape: stuck.Key(job.PodSets),
		GPUs: float64(milliGPUsOf(w)) / topology.Milli}
}

// milliGPUsOf also counts the resources that are named after a GPU model.
func milliGPUsOf(w *Item[Workload]) int64 {
	gpus := w.T.trace.job.TotalGPUs()
	for _, set := range w.T.trace.job.PodSets {
		for resource, n := range set.Extended {
			if labels.ModelInResource(resource) != "" {
				gpus += int64(set.Count) * n * topology.Milli
			}
		}
	}
	return gpus
}

// isOfOnePod reports whether Kueue admits a pod by itself, and not in a pod group.
func isOfOnePod(w *Item[Workload]) bool {
	owners := w.T.Metadata.OwnerReferences
	return len(owners) == 1 && owners[0].Kind == "Pod" && w.T.trace.job.Pods() == 1
}

// notePodsWorkload takes the job of the pod that owns a Workload, or nil.
func notePodsWorkload(w *Item[Workload], j *stuck.Job) {
	if j == nil {
		return
	}
	for _, pods := range [][]stuck.Pod{j.Bound, j.Waiting} {
		if p := lists.Find(pods, func(p *stuck.Pod) bool { return p.Name == w.T.Metadata.OwnerReferences[0].Name }); p != nil {
			p.Workload = w.T.trace.job.ID
		}
	}
}

// nameOfOwner returns the name of the Workload itself unless it has one owner.
func nameOfOwner(w *Item[Workload]) string {
	if owners := w.T.Metadata.OwnerReferences; len(owners) == 1 {
		return nameInKey(w.keyOfRelative(owners[0].Kind, owners[0].Name))
	}
	return nameInKey(w.key())
}

// suspendedJob returns the job of an admitted Workload with GPUs if that job is still suspended, or nil. Kueue resumes
// a job as soon as it has admitted it. Under MultiKueue the job runs in another cluster.
func (c *census) suspendedJob(w *Item[Workload]) *stuck.Job {
	admitted, owners, gpus := w.T.Since("Admitted"), w.T.Metadata.OwnerReferences, milliGPUsOf(w)
	isActive := w.T.Status.Admission != nil && !admitted.IsZero() && w.T.Since("Evicted").IsZero() && !w.T.deactivated()
	if !isActive || len(owners) != 1 || gpus == 0 {
		return nil
	}
	packed := c.objects[w.keyOfRelative(owners[0].Kind, owners[0].Name)]
	if packed == nil {
		return nil
	}
	job := packed.unpacked()
	if !isSuspended(job) || runsElsewhere(job) || job.text("metadata", "deletionTimestamp") != "" {
		return nil
	}
	return &stuck.Job{Name: nameInKey(job.key()), Evidence: stuck.Declared, AsksForGPUs: true, Suspended: admitted, Booked: float64(gpus) / topology.Milli}
}
