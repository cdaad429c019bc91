// Package podgroup is kube-scheduler with gang scheduling: a Binder that schedules the pods of a
// job consecutively and binds none before the job has its minimum.
//
// A group that falls short is either rolled back or waits in Permit, where its pods keep their
// nodes until a timeout. One attempt on a group costs one Binder cycle. Backoffs take no time,
// because kube-scheduler pops from the backoff queue whenever the active queue is empty.
//
// A preempting group is first placed on a copy of the nodes without the pods of lower priority, which
// is cheap and usually fails. Only then are victims chosen: for the whole group (reprieve.go) or pod
// by pod (preempt.go). The group is nominated for the placement that they allow.
package podgroup
