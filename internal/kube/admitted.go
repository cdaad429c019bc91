package kube

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

// HasRun reports whether a job of a dump has held its resources. The duration of one that has not is a guess.
func HasRun(j *workloads.Job) bool { return j.RecordedWait != 0 || !j.Guessed }

// followAdmissions gives another queue to the jobs that ran in a LocalQueue which has since been deleted. Kueue allows that at any
// time, and a Workload keeps the name of the ClusterQueue that admitted it. A job that still waits keeps its queue, because
// Kueue does not admit it.
func (d *Dump) followAdmissions(jobs []workloads.Job) {
	isClusterQueue, isLocalQueue := map[string]bool{}, map[string]bool{}
	for i := range d.Queues {
		isClusterQueue[d.Queues[i].Name] = true
	}
	for i := range d.LocalQueues {
		isLocalQueue[d.LocalQueues[i].Namespace+"/"+d.LocalQueues[i].Name] = true
	}

	// An evicted Workload has lost its admission, and a Job may have outlived its Workload. They follow the others of their queue.
	ofJob, ofLocalQueue := map[string]string{}, map[string]string{}
	for i := range d.Workloads {
		w := &d.Workloads[i].T
		j, admission := &w.trace.job, w.Status.Admission
		if admission != nil && j.Queue != "" && !isLocalQueue[j.Queue] {
			ofJob[j.ID] = admission.ClusterQueue
			ofLocalQueue[j.Queue] = max(ofLocalQueue[j.Queue], admission.ClusterQueue) // any choice that does not depend on the order
		}
	}
	if len(ofJob) == 0 {
		return
	}

	d.followers = map[string]bool{}
	for i := range jobs {
		j := &jobs[i]
		clusterQueue := ofJob[j.ID]
		if HasRun(j) {
			localQueue := j.Namespace + "/" + strings.TrimPrefix(j.Queue, j.Namespace+"/")
			clusterQueue = cmp.Or(clusterQueue, ofLocalQueue[localQueue])
		}
		if isClusterQueue[clusterQueue] {
			j.Queue = d.wayInto(clusterQueue, j.Namespace)
			d.followers[j.ID] = true
		}
	}
}

// FollowsAdmission reports whether a job has got its queue in that way. That is then a LocalQueue with its namespace, or a ClusterQueue.
func (d *Dump) FollowsAdmission(j *workloads.Job) bool { return d.followers[j.ID] }

// wayInto returns the only LocalQueue of a namespace that leads to a ClusterQueue, or else that ClusterQueue.
func (d *Dump) wayInto(clusterQueue, namespace string) string {
	var names []string
	for i := range d.LocalQueues {
		if l := &d.LocalQueues[i]; l.Namespace == namespace && l.T.Spec.ClusterQueue == clusterQueue {
			names = append(names, l.Name)
		}
	}
	if len(names) == 1 {
		return namespace + "/" + names[0]
	}
	return clusterQueue
}

// serviceKinds are the owners of a Workload whose pods run until somebody deletes them.
var serviceKinds = []string{"Deployment", "StatefulSet", "LeaderWorkerSet", "RayCluster", "RayService"}

// ServiceWorkloads returns the IDs of the unfinished Workloads that never end by themselves. Their jobs have guessed durations.
func (d *Dump) ServiceWorkloads() map[string]bool {
	ids := map[string]bool{}
	for i := range d.Workloads {
		w := &d.Workloads[i].T
		restarts := len(w.trace.pods) > 0 && w.trace.pods[0].RestartPolicy == "Always"
		for _, owner := range w.Metadata.OwnerReferences {
			isService := owner.Kind == "Pod" && restarts || slices.Contains(serviceKinds, owner.Kind)
			if isService && w.Since("Finished").IsZero() {
				ids[w.trace.job.ID] = true
			}
		}
	}
	return ids
}
