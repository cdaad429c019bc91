package kube

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// A job that Kueue or Volcano has not admitted has no pods, or only gated ones. Its Workload or PodGroup shows the wait.

// A queuedJob is such a wait.
type queuedJob struct {
	stuck.Job

	// These are set for a PodGroup.
	group        string    // its namespace and name
	groupOwner   string    // a key, or empty
	pending      time.Time // since when it has that phase, whether or not it names GPUs
	wasScheduled bool
}

func (d *Dump) noteQueuedWorkload(w *Item[Workload]) {
	lacksAdmission := w.T.Status.Admission == nil || openAdmissionCheck(&w.Object) != ""
	isPending := lacksAdmission && w.T.Since("Admitted").IsZero() && w.T.Since("Finished").IsZero() && !w.T.deactivated()
	asksForDevices := slices.ContainsFunc(w.T.Spec.PodSets, func(set PodSet) bool {
		spec := &set.Template.Spec
		return len(spec.Claims) > 0 || slices.ContainsFunc(sortedKeys(d.podRequests("", spec)), isDevice)
	})
	if isPending && asksForDevices {
		since := later(parseTime(w.T.Metadata.CreationTimestamp), w.T.Since("Evicted"))
		for _, c := range w.T.Status.Conditions {
			if c.Reason == "Reactivated" { // until then its user had paused it
				since = later(since, c.since())
			}
		}
		d.noteQueued(&w.Object, "QuotaReserved", since)
	}
}

// openAdmissionCheck words the check for which a Workload waits, or returns "". Every check is Pending until quota is
// reserved, so that state is no reason before then.
func openAdmissionCheck(o *Object) string {
	hasQuota := !decode.IsNull(decode.Child(o.node, "status", "admission"))
	pending := ""
	for _, check := range decode.Items(decode.Child(o.node, "status", "admissionChecks")) {
		state := stringField(check, "state")
		words := "the admission check " + stringField(check, "name") + " is " + state
		if message := messageOf(check); message != "" {
			words += " (" + message + ")"
		}

		switch {
		case state == "Retry" || state == "Rejected":
			return words
		case state != "Ready" && hasQuota:
			pending = cmp.Or(pending, words)
		}
	}
	return pending
}

// pendingSince returns the creation of a PodGroup, or the last time at which it was scheduled: a restart or a
// preemption makes it pending again.
func pendingSince(group *Object) time.Time {
	since := parseTime(group.text("metadata", "creationTimestamp"))
	for _, c := range statusConditions(group) {
		if c.Type == "Scheduled" {
			since = later(since, c.since())
		}
	}
	return since
}

func (d *Dump) noteQueuedPodGroup(o *Object) {
	// As for a Workload, any device counts, since it may be an accelerator of an unknown name.
	asksForDevices := slices.ContainsFunc(sortedKeys(minResourcesOf(o)), func(resource string) bool {
		return isDevice(resource) && resource != "count/pods"
	})
	switch phase := o.text("status", "phase"); {
	case o.group() != "scheduling.volcano.sh":
	case phase == "Pending" && asksForDevices:
		d.noteQueued(o, "Unschedulable", pendingSince(o))
	case phase == "Pending", phase == "Inqueue": // only its pods can show a wait for GPUs
		d.noteQueued(o, "Unschedulable", time.Time{})
	}
}

// noteQueued records a wait under the name of the object's job, with the reason in one of its conditions.
func (d *Dump) noteQueued(o *Object, condition string, since time.Time) {
	if !o.deleted.to.IsZero() {
		return
	}
	j := queuedJob{Job: stuck.Job{Name: nameInKey(o.key()), Queued: since, Evidence: stuck.Declared}}
	if o.Kind == "PodGroup" {
		j.group, j.IsEnqueued = j.Name, o.text("status", "phase") == "Inqueue"
		notePodGroup(&j.Job, o)
		j.MinResources = minResourcesOf(o)
		j.wasScheduled = slices.ContainsFunc(statusConditions(o), func(c Condition) bool { return c.Type == "Scheduled" })
		if o.text("status", "phase") == "Pending" {
			j.pending = pendingSince(o)
		}
	}
	owners := decode.Items(decode.Child(o.node, "metadata", "ownerReferences"))
	if len(owners) == 1 {
		kind := qualified(stringField(owners[0], "apiVersion"), stringField(owners[0], "kind"))
		owner := o.keyOfRelative(kind, stringField(owners[0], "name"))
		j.Name = nameInKey(owner)
		if o.Kind == "PodGroup" {
			j.groupOwner = owner
		}
	}
	for _, c := range decode.Items(decode.Child(o.node, "status", "conditions")) {
		if stringField(c, "type") == condition {
			j.Reason = cmp.Or(messageOf(c), stringField(c, "reason"))
		}
	}
	j.Reason = cmp.Or(openAdmissionCheck(o), j.Reason)
	d.queued = append(d.queued, j)
}

// minResourcesOf leaves out the copies that Volcano adds for a ResourceQuota.
func minResourcesOf(group *Object) stuck.Amounts {
	given := Amounts{}
	for _, m := range decode.Members(decode.Child(group.node, "spec", "minResources")) {
		if name := m.Key.Value; !strings.HasPrefix(name, "requests.") && !strings.HasPrefix(name, "limits.") {
			given[strings.Clone(name)] = scalar(m.Value)
		}
	}
	return requestsOf(given).amounts()
}

// withQueued adds the recorded waits to the jobs.
func (c *census) withQueued(jobs []*stuck.Job) []*stuck.Job {
	byName := map[string]*stuck.Job{}
	for _, j := range jobs {
		byName[j.Name] = j
	}
	for _, queued := range c.m.dump.queued {
		j := cmp.Or(byName[queued.Name], byName["pod "+queued.Name])
		withPods := c.byGroup[queued.group]
		if withPods != nil {
			j = &withPods.Job
		}

		// Volcano counts every PodGroup in the phase Inqueue against its queue, even one that is left over.
		hasPods := c.hasPods[queued.group] || j != nil && len(j.Bound)+len(j.Waiting) > 0
		if queued.IsEnqueued && !hasPods && c.m.dump.pods.exists {
			jobs = append(jobs, &stuck.Job{Name: "PodGroup " + queued.group, Queue: queued.Queue, MinResources: queued.MinResources, OnlyBooks: true})
		}

		switch {
		case c.isAbandoned(queued):
		case j == nil:
			jobs = append(jobs, &queued.Job)
		case !j.WithoutPods.IsZero(): // its templates ask for GPUs
			j.Queued, j.Reason = cmp.Or(queued.Queued, queued.pending), queued.Reason
			j.Queue, j.MinMember = queued.Queue, queued.MinMember
			j.MinResources = queued.MinResources
		default:
			j.Queued, j.Reason, j.IsEnqueued = queued.Queued, queued.Reason, queued.IsEnqueued
			j.MinResources = queued.MinResources
		}
	}
	return jobs
}

// isAbandoned reports whether no job waits for a PodGroup. Volcano makes it pending again once its pods are gone, and it
// stays until its owner is deleted.
func (c *census) isAbandoned(queued queuedJob) bool {
	o, withPods := c.owner(queued.groupOwner), c.byGroup[queued.group]
	switch {
	case o != nil:
		return o.isOver()
	case withPods != nil:
		return withPods.isSpare
	}
	kind, _, _ := strings.Cut(queued.groupOwner, "/")
	needsNoAdmission := kind == "ReplicaSet" || kind == "StatefulSet" // to create its pods
	return c.m.dump.pods.exists && (needsNoAdmission || queued.wasScheduled)
}

// jobsWithoutPods returns the GPU jobs that their controller has seen, and for which it has never created a pod.
func (c *census) jobsWithoutPods() (jobs []*stuck.Job) {
	d := c.m.dump
	if !d.pods.exists {
		return nil
	}
	isListed := map[*owner]bool{}
	for i := range d.manifests {
		packed := &d.manifests[i]
		if packed.Kind == "Pod" || !packed.deleted.to.IsZero() || d.pods.of(time.Time{}, packed.key()) != nil {
			continue
		}
		if !awaitsFirstPod(packed.unpacked()) {
			continue
		}
		o := c.owner(packed.key())
		isActiveJob := o != nil && !o.gang.service && !o.isOver() && !o.created().IsZero()
		if !isActiveJob || !c.asksForGPUs(o) {
			continue
		}
		whole := cmp.Or(c.ownerOf(o.Object), o) // a Job may be one stage of a JobSet
		if isListed[whole] || c.members[whole.key()] != nil || whole.isOver() {
			continue
		}
		isListed[whole] = true
		since := later(o.created(), o.gang.status.begin)
		for _, condition := range statusConditions(o.Object) { // such as the end of a suspension
			since = later(since, parseTime(condition.LastTransitionTime))
		}
		jobs = append(jobs, &stuck.Job{Name: nameInKey(whole.key()), Evidence: stuck.Declared, AsksForGPUs: true, WithoutPods: since,
			Absent: c.absentPodsOf(o, nil, nil), NeedsAbsent: o.firstPods()})
	}
	return jobs
}

// awaitsFirstPod reports whether a job's own status shows no pod either. Otherwise the dump merely lacks its pods.
func awaitsFirstPod(job *Object) bool {
	status := decode.Child(job.node, "status")
	if decode.IsNull(status) || empty(status) {
		return false
	}
	hasRun := slices.ContainsFunc(statusConditions(job), func(c Condition) bool { return c.Type == "Running" || c.Status == "Running" })
	// These operators record no end for a job that fails its submission or its validation.
	mayHaveFailed := job.group() == sparkGroup || job.Kind == "RayJob" && job.text("status", "startTime") == ""
	return !runsElsewhere(job) && !mayHaveFailed && !hasRun && !hasRayJobBegun(job) && !countsPods(status)
}

func runsElsewhere(job *Object) bool {
	return cmp.Or(job.text("spec", "managedBy"), job.text("spec", "runPolicy", "managedBy")) == kueueGroup+"/multikueue"
}

// countsPods reports whether a status has a count of pods above zero, in all or for a role.
func countsPods(status *yaml.Node) bool {
	counts := []*yaml.Node{status}
	for _, role := range decode.Members(decode.Child(status, "replicaStatuses")) {
		counts = append(counts, role.Value)
	}
	counts = slices.Concat(counts, decode.Items(decode.Child(status, "replicatedJobsStatus")), decode.Items(decode.Child(status, "jobsStatus")))
	for _, field := range []string{"active", "ready", "pending", "running", "succeeded", "failed"} {
		if slices.ContainsFunc(counts, func(n *yaml.Node) bool { return cmp.Or(stringField(n, field), "0") != "0" }) {
			return true
		}
	}
	return false
}
