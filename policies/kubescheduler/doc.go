// Package kubescheduler is the Binder that mirrors kube-scheduler. Each cycle filters and scores
// nodes for one pod with package plugins, then binds the pod or tries preemption. Affinity terms and
// spread constraints count only the pods that are already bound. The Binder knows gangs only through
// Kubernetes' own PodGroups, and hands the jobs that have one to its [Groups].
//
// When a pod is unschedulable, its equivalence class is parked until an event can help it. If
// attempts and backoffs take no time, pods wait in a queue.Classes; otherwise in a queue.Queue.
//
// A job whose terms count its own pods has classes of its own, and is tried again after every pod
// deletion. If attempts take no time, it may share those of equal jobs until one of its pods has a node.
//
// A pinned pod that fits is bound without a search. State is kept for live pods and jobs; any other
// takes only its entries in the indexes.
//
// Preemption keeps the result of each node's dry run, by pod shape, until the node changes. Only
// nominations, and terms that count the pods of other jobs, need a new dry run for each pod.
package kubescheduler
