// Package yunikorn models the scheduler of Apache YuniKorn 1.8.0 with its Kubernetes shim.
//
// The Admitter only rejects applications. The Binder keeps the queue tree, and makes one placement,
// reservation or preemption per cycle. The asks of a task group are equal, so they are counted, and
// each leaf queue files task groups by pod shape: a backlog costs one test per shape. A reserved
// node is tried only once it has the resources for its ask.
//
// Preemption follows the core's source: guarantees.go says which queues may yield, victims.go selects
// the pods, and preempt.go the ask and the node.
package yunikorn
