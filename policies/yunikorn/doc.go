// Package yunikorn models the scheduler of Apache YuniKorn 1.8.0 with its Kubernetes shim.
//
// The Admitter only rejects applications. The Binder keeps the queue tree, and makes one placement,
// reservation or preemption per cycle. The asks of a task group are equal, so they are counted, and
// each leaf queue files task groups by pod shape: a backlog costs one test per shape. A reserved
// node is tried only once it has the resources for its ask.
//
// Preemption follows the core's source: guarantees.go says which queues may yield, victims.go selects
// the pods, and preempt.go the ask and the node.
//
// Recordings confirm the first four of these rules:
//
//   - The victim's queue must be above its guarantee before the eviction, and may fall below it.
//   - The victims must themselves fit into the unused guarantee of the asking queue.
//   - The victims together must not be smaller than the pod. Free resources on their node do not count, so a
//     pod of 8 GPUs does not evict one of 4 from a half-empty node.
//   - Placeholders are victims too. Their gang then gets its real pods at once, and has no timeout.
//   - A pod preempts once, and evicts at most two pods, even if it needs more room.
//   - A pod counts against its guarantee only once it has a node, so two pods of 8 GPUs both preempt on a
//     guarantee of 8.
//
// # Differences from YuniKorn
//
//   - Each job is one application, even where pods without an application ID would share one.
//   - The real shim takes about 3 s to submit an application. Here placeholders are created and replaced
//     without latency, and recreated if their node fails.
//   - A placeholder has the requests and constraints of its pod. The import says where a task group has
//     others.
//   - YuniKorn serves the reservations of a queue in arbitrary order, and gangplan by priority and age.
//   - Terminating pods use their node, but no longer count towards their queue or for pod affinity.
//
// # Settings of a job
//
// Jobs keep no annotations, so an import writes those of a manifest into these labels:
//
//   - yunikorn.gangplan.io/style is Soft or Hard, from gangSchedulingStyle.
//   - yunikorn.gangplan.io/timeout is a duration, from placeholderTimeoutInSeconds.
//   - yunikorn.gangplan.io/placeholders has a number for each PodSet, or 0 for none, from the minMember of
//     its task group.
//   - yunikorn.apache.org/allow-preemption is false if the pod or its PriorityClass says so.
package yunikorn
