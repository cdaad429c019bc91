// Package sim is the discrete-event engine. It stands for everything in a Kubernetes cluster but
// the schedulers: the API server, the Job and node controllers, the kubelets, and the parts of
// Kueue that evict and requeue.
//
// # Policies
//
// A [Policy] has two controllers. The [Admitter] decides which jobs may have pods, as Kueue does,
// and the [Binder] chooses nodes, as kube-scheduler does. Both receive each [Signal], read a [View]
// and act through a [Tx].
//
// # An instant
//
// [Engine.Step] handles the events of one time in rank order (event.go). It then runs Admitter
// cycles, creates pods and runs Binder cycles, until neither controller makes progress. Last it
// solves link contention, attributes the free GPUs to reasons and checks for a deadlock.
//
// A job runs only while its start barrier holds: every PodSet has its minimum of ready pods. Roles
// (roles.go) add a start order and pods that complete one by one.
//
// # Determinism
//
// Times are int64 nanoseconds and quantities are integers. A random draw is a hash of the seed, a
// purpose and a stable id, so every policy sees the same draws. Each [Transition] enters the
// [Digest], which is equal on every machine.
//
// # Files
//
// The files share the state of one [Engine], so they form one package. They fall into these groups:
//
//   - Input: config.go and source.go describe a run. build.go, flavors.go and flavors_tas.go turn
//     that into state, and feasible.go finds the jobs that can never run; neverfits.go and
//     toolarge.go say why.
//   - The event loop: engine.go, event.go, eventqueue.go and dispatch.go. refusals.go passes the
//     instants in which Kueue only refuses jobs, and end.go decides when a run is over.
//   - State: state.go counts free resources in planes, which planecopy.go helps policies to follow.
//     gpus.go, extended.go and budgets.go add single GPUs, extended resources and disruption budgets.
//     slots.go reuses the memory of jobs that have ended.
//   - The interface of policies: controller.go, view.go, tx.go and the tx_*.go files. simulate.go
//     answers what-if questions, and reserve.go holds reservations of nodes. slurm.go has what only
//     Slurm needs, and ownpolicy.go watches the controllers that users write.
//   - The life of a job: lifecycle.go, create.go, ratelimit.go, pods.go and progress.go. roles.go,
//     waves.go, partial.go and reclaim.go handle jobs whose pods do not all start and end together.
//     conditions.go holds a job until it is eligible, and cancel.go withdraws it for its user.
//     restore.go places the jobs that are running at a warm start.
//   - Disruptions: actions.go, faults.go, restart.go and evict.go. interruptions.go books their cost.
//     operator.go separates gangs that block each other, and hold.go finds one that holds GPUs for days.
//   - Capacity over time: capacitysource.go has the interface of actions, of the outages that the
//     failures*.go files draw, and of the changes that calendar.go plans.
//     nodestatus.go combines them for each node, spares.go replaces nodes, owners.go reserves them
//     and quotachange.go sets quota. endless.go keeps these from prolonging a run, and
//     availability.go measures them.
//   - Rented nodes: rentedreview.go has the algorithm. rentedplan.go decides which nodes the waiting jobs
//     need, rentedfit.go, rentedtopology.go and rentedgroup.go find room for their pods, rentedpool.go lists
//     the nodes by state, and rented.go follows a node from launch to removal.
//   - The network: traffic.go, contention.go and bottleneck.go.
//   - Accounting: waiting.go, claims.go, claimruns.go and claimgroups.go attribute free GPUs to
//     waiting jobs. window.go, timeline.go, cost.go and costrates.go divide the ledger by time and by
//     tenant. sample.go and fragment.go measure fragmentation.
//   - Verdicts: deadlock.go, livelock.go, storm.go, starvation.go and stalled.go.
//   - Output: transition.go, observer.go, result.go and rows.go. inspect.go shows the state between
//     two instants, and allocationlog.go keeps its allocations for later.
package sim
