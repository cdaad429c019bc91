// Package podgroup is kube-scheduler with gang scheduling: a Binder that schedules the pods of a
// job consecutively and binds none before the job has its minimum.
//
// A group that falls short is either rolled back or waits in Permit, where its pods keep their
// nodes until a timeout. One attempt on a group costs one Binder cycle. Backoffs take no time,
// because kube-scheduler pops from the backoff queue whenever the active queue is empty.
//
// A preempting group is placed on a copy of the nodes without the pods of lower priority. Only the
// jobs that can be in the way of that placement are then tried as victims.
package podgroup
