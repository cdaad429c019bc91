package kube

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

// A job that Kueue or Volcano has not admitted has no pods, or only gated ones. Its Workload or PodGroup shows the wait.

func (d *Dump) noteQueuedWorkload(w *Item[Workload]) {
	isPending := w.T.Status.Admission == nil && w.T.Since("Admitted").IsZero() && w.T.Since("Finished").IsZero() && !w.T.deactivated()
	asksForDevices := slices.ContainsFunc(w.T.Spec.PodSets, func(set PodSet) bool {
		spec := &set.Template.Spec
		return len(spec.Claims) > 0 || slices.ContainsFunc(sortedKeys(d.podRequests("", spec)), isDevice)
	})
	if isPending && asksForDevices {
		since := later(parseTime(w.T.Metadata.CreationTimestamp), w.T.Since("Evicted"))
		d.noteQueued(&w.Object, "QuotaReserved", since)
	}
}

func (d *Dump) noteQueuedPodGroup(o *Object) {
	resources := decode.Members(decode.Child(o.node, "spec", "minResources"))
	asksForGPUs := slices.ContainsFunc(resources, func(m decode.Member) bool { return ResourceOf(m.Key.Value) == topology.GPU })
	switch phase := o.text("status", "phase"); {
	case o.group() != "scheduling.volcano.sh":
	case phase == "Pending" && asksForGPUs:
		d.noteQueued(o, "Unschedulable", parseTime(o.text("metadata", "creationTimestamp")))
	case phase == "Pending", phase == "Inqueue": // only its pods can show a wait for GPUs
		d.noteQueued(o, "Unschedulable", time.Time{})
	}
}

// noteQueued records a wait under the name of the object's job, with the reason in one of its conditions.
func (d *Dump) noteQueued(o *Object, condition string, since time.Time) {
	if !o.deleted.to.IsZero() {
		return
	}
	j := stuck.Job{Name: nameInKey(o.key()), Queued: since, Evidence: stuck.Declared}
	owners := decode.Items(decode.Child(o.node, "metadata", "ownerReferences"))
	if len(owners) == 1 {
		j.Name = nameInKey(o.keyOfRelative(stringField(owners[0], "kind"), stringField(owners[0], "name")))
	}
	for _, c := range decode.Items(decode.Child(o.node, "status", "conditions")) {
		if stringField(c, "type") == condition {
			j.Reason = cmp.Or(stringField(c, "message"), stringField(c, "reason"))
		}
	}
	d.queued = append(d.queued, j)
}

// withQueued adds the recorded waits to the jobs that have pods.
func (d *Dump) withQueued(jobs []*stuck.Job) []*stuck.Job {
	byName := map[string]*stuck.Job{}
	for _, j := range jobs {
		byName[j.Name] = j
	}
	for _, queued := range d.queued {
		j := cmp.Or(byName[queued.Name], byName["pod "+queued.Name])
		if j == nil {
			jobs = append(jobs, &queued)
		} else {
			j.Queued, j.Reason = queued.Queued, queued.Reason
		}
	}
	return jobs
}
