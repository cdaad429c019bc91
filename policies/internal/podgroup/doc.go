// Package podgroup is kube-scheduler with gang scheduling: it schedules the pods of a job
// consecutively and binds none before the job has its minimum. Under Coscheduling it is the whole Binder. For
// Kubernetes' own gangs it is a part of the Binder of package kubescheduler, and gets the jobs that have a
// PodGroup (native.go).
//
// A group that falls short is either rolled back or waits in Permit, where its pods keep their
// nodes until a timeout. One attempt on a group costs one Binder cycle. Up to Kubernetes 1.36,
// backoffs are taken to need no time. From 1.37, only a timer retries a group (timers.go).
//
// A preempting group is first placed as if all pods of lower priority were gone (room.go), which is cheap
// and usually fails. Only then are victims chosen: pod by pod (preempt.go), with a new placement
// for each (reprieve.go), or beside one placement (oneplacement.go). The group is nominated for the placement that they allow.
//
// For a group without terms, a required level or pinned nodes, both steps look only at the nodes that the
// cached dry runs of package kubescheduler name, for its workers if it has launchers (launchers.go). Any
// other group needs a copy of the nodes for its priority.
package podgroup
