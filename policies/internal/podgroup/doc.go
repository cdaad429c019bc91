// Package podgroup is kube-scheduler with gang scheduling: a Binder that schedules the pods of a
// job consecutively and binds none before the job has its minimum.
//
// A group that falls short is either rolled back or waits in Permit, where its pods keep their
// nodes until a timeout. One attempt on a group costs one Binder cycle. Backoffs take no time,
// because kube-scheduler pops from the backoff queue whenever the active queue is empty.
//
// A preempting group is first placed as if all pods of lower priority were gone (room.go), which is cheap
// and usually fails. Only then are victims chosen: for the whole group (reprieve.go) or pod
// by pod (preempt.go). The group is nominated for the placement that they allow.
//
// For a group without terms, a required level or pinned nodes, both steps look only at the nodes that the
// cached dry runs of package kubescheduler name, for its workers if it has launchers (launchers.go). Any
// other group needs a copy of the nodes for its priority.
package podgroup
