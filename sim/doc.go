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
// An instant handles, in order:
//
//  1. ends of jobs, checkpoints, start-ups and terminations, and quota releases;
//  2. checkpoints without a cost, nodes coming up and changes of quota, then nodes and pods going down;
//  3. job deletion, deactivation and activation;
//  4. arrivals, then other timers;
//  5. Admitter cycles, pod creation and Binder cycles, until none progresses;
//  6. retries of refused pods, then the reviews of operators, after each of which step 5 is repeated;
//  7. samples.
//
// So a pod that is ready at its timeout wins. A controller decides at the start of its cycle and is then busy
// for the cycle's cost.
//
// A job's rate is r = max(1, floor(2³² × ideal step / actual step)), and it finishes after ceil(remaining
// work / r) ns, with work in units of 2⁻³² ns. The extra progress that it would have made alone on the fabric
// is stall_contention; the rest of its stall is stall_locality. A checkpoint starts one interval after the
// last one ended; none is taken at the finish.
//
// Events at until still happen. Without until, a run's own end is its last transition. A livelocked run ends
// when nothing runs and max(1,000, 10 × unfinished jobs) evictions in a row brought no first start,
// checkpoint or finish. A run that would pass 292 years, the range of int64, is an error.
//
// After 1,000 quick evictions, the engine skips rounds of a loop of evictions; see loop.go and loopskip.go. A run with fewer is
// simulated in full.
//
// A deadlock gets its verdict although a later failure might break it. Without until, a run in which failures
// let no job make progress ends after about 1,000 interruptions, with the verdict starvation.
//
// # Determinism
//
// Times are int64 nanoseconds and quantities are integers. A random draw is a hash of the seed, a
// purpose and a stable id, so every policy sees the same draws. Each [Transition] enters the
// [Digest], which is equal on every machine.
//
// A job's stable id is its source id and row, and a node's is its name without leading zeros. Durations are
// drawn in milliseconds, control-plane steps in microseconds.
//
// The digest is 64-bit FNV-1a over the transitions, each as six little-endian int64, with -1 for none:
//
//  1. time;
//  2. kind, numbered from 1: submit, admit, bind, ready, barrier, evict, requeue, deactivate, finish, fail,
//     verdict, release, cancel;
//  3. the job's position in the sorted trace;
//  4. pod rank;
//  5. node (bind, ready, a lost pod) or queue (submit, admit, requeue);
//  6. pod count, or the verdict, numbered from 1: deadlock, livelock, starvation, never_fits.
//
// The livelocks of a job that is evicted ten times are not part of the digest. Nor are the deadlocks and most
// starvations that are found only at the end of a run.
//
// # Accounting
//
// Every GPU-nanosecond is in one account, in 128-bit integers. If the accounts do not sum to capacity × time,
// the run exits with 3. After each instant, free GPUs go first to a policy's reservations, then to unbound
// pods, and then to queued jobs by priority and queue time.
//
// The causes of waiting are exact until the engine has asked 50,000 times why a job waits. It then samples
// waiting job-time systematically, in steps of 1/4096 of the total so far, and the result says estimated.
// Time of a group that no sample falls on has the cause unsampled.
//
// # Data
//
//   - Nodes, jobs and pods have dense indexes. In the engine and in the policies only live jobs and their
//     pods have run-time state, in slots that are reused (slots.go).
//   - A job is read from Config.Source when it arrives, and its row is packed when it ends. A loaded scenario
//     has neither Config.Jobs nor Result.Jobs: use Config.Job and Result.Rows.
//   - Waiting jobs claim free GPUs by class, and an instant updates only those that changed (claimruns.go).
//     The costs of tenants follow the same changes (costrates.go).
//   - Free resources are counted in four planes: pods (Physical), topology assignments (Assigned),
//     schedulable nodes as if they had no pods (Vacant), and all nodes likewise (Empty, for verdicts).
//     Assigned is Kueue's view: it is released with the quota, possibly before the pods exit, unless the
//     policy keeps exiting pods there (exiting.go).
//   - Extended resources are separate vectors in each plane, and extra columns in the quota tree. The
//     scenario derives a pod's physical GPUs and its quota charge before the run.
//   - Events are never removed from the queue. Each carries the generation of its job or pod, and is ignored
//     if that has changed.
//   - A failure has a time at which it happens and times at which controllers see it. Backoffs count from the
//     latter.
//   - A node is out of service for several reasons at once, each kept by itself (nodestatus.go). Actions, the
//     calendar and failures change them through one interface (capacitysource.go). The last two schedule one
//     event at a time, and never prolong a run (endless.go).
//   - Rented pools are one more such source (rentedreview.go), whose nodes come last and are absent until
//     they boot. No policy knows of them: the engine closes a rented node while the waiting jobs have room
//     without it.
//   - The engine keeps one set of the nodes in service (service.go). Default quotas follow it, and policies
//     take their totals from it through hardware.InService, never from Cluster.Capacity.
//   - A Config has the durations as they were measured. The engine converts the work that a job has left
//     whenever its gang gets another slowest GPU model (speeds.go), so a slow model is neither a stall nor a
//     delay.
//   - One function lists the reasons for which a run ends (endsBefore in end.go).
//   - An instant in which Kueue only refuses jobs, and changes no reason that the engine has asked for, just
//     moves the clock (refusals.go). A caller of Inspect still sees each one.
//   - With feedback, jobs arrive in another order than that of their indexes (feedback.go).
//   - Observers receive API events that the digest excludes. Samples and window edges do not use the event
//     queue.
//   - explain and the timeline read the state between instants of a replay (inspect.go), so an ordinary run
//     records nothing for them.
//   - A user's controller is driven through a watchdog, and a user's hooks report to the log of the run
//     (ownpolicy.go). The shipped policies pay for neither.
//   - A transaction logs plain records, and rolls back by walking them in reverse.
//
// # Files
//
// The files share the state of one [Engine], so they form one package. Begin with engine.go. They fall
// into these groups:
//
//   - Input: config.go and source.go describe a run. build.go, flavors.go and flavors_tas.go turn
//     that into state, and feasible.go finds the jobs that can never run; neverfits.go and
//     toolarge.go say why. feedback.go lets a job arrive only after the previous one of its user.
//   - The event loop: engine.go, event.go, eventqueue.go and dispatch.go. refusals.go passes the
//     instants in which Kueue only refuses jobs, and end.go decides when a run is over. follow.go goes on
//     with the jobs that its end has cut off.
//   - State: state.go counts free resources in planes, which planecopy.go helps policies to follow.
//     gpus.go, extended.go and budgets.go add single GPUs, extended resources and disruption budgets.
//     slots.go reuses the memory of jobs that have ended.
//   - The interface of policies: controller.go, view.go, tx.go and the tx_*.go files. simulate.go
//     answers what-if questions, and reserve.go holds reservations of nodes. slurm.go has what only
//     Slurm needs, and ownpolicy.go watches the controllers that users write. obstacles.go asks a
//     controller which tests a waiting job fails.
//   - The life of a job: lifecycle.go, create.go, ratelimit.go, pods.go and progress.go. roles.go,
//     waves.go, partial.go and reclaim.go handle jobs whose pods do not all start and end together.
//     conditions.go holds a job until it is eligible, and cancel.go withdraws it for its user.
//     resourcequota.go refuses pods beyond the quota of a namespace, and retries.go creates them later.
//     userlimits.go keeps each user within a limit of GPUs.
//     restore.go places the jobs that are running at a warm start. jobpolicies.go applies their
//     lifecycle policies, and maxtime.go a cap on their run times. speeds.go converts the work that a job has left
//     when it gets another GPU model.
//   - Disruptions: actions.go, faults.go, restart.go, evict.go and exiting.go. interruptions.go books their cost.
//     operator.go separates gangs that block each other, operators.go divides that work among
//     namespaces, and hold.go finds one that holds GPUs for days.
//   - Capacity over time: capacitysource.go has the interface of actions, of the outages that the
//     failures*.go files draw, and of the changes that calendar.go plans.
//     nodestatus.go combines them for each node, spares.go replaces nodes, owners.go reserves them
//     and quotachange.go sets quota. endless.go keeps these from prolonging a run, and
//     availability.go measures them. service.go keeps the set of the nodes in service.
//   - Rented nodes: rentedreview.go has the algorithm. rentedplan.go decides which nodes the waiting jobs
//     need, rentedfit.go, rentedtopology.go and rentedgroup.go find room for their pods, rentedpool.go lists
//     the nodes by state, and rented.go follows a node from launch to removal. rentedquota.go launches
//     none that the quotas would leave unused.
//   - The network: traffic.go, contention.go and bottleneck.go. logged.go keeps the stalls in a logged run
//     time from counting twice, and loggedinstants.go and loggedwaits.go save the second run that this needs.
//   - Accounting: waiting.go, claims.go, claimruns.go, claimgroups.go and claimscopes.go attribute free GPUs to
//     waiting jobs. window.go, timeline.go, cost.go and costrates.go divide the ledger by time and by
//     tenant. sample.go and fragment.go measure fragmentation. usage.go sums what groups of jobs got,
//     and waitcauses.go and waitperiods.go why they waited.
//   - Verdicts: deadlock.go, livelock.go, storm.go, starvation.go and stalled.go. loop.go finds the jobs that
//     evict each other in a loop, and loopskip.go skips the rounds of such a loop.
//   - Output: transition.go, observer.go, result.go and rows.go. inspect.go shows the state between
//     two instants, and allocationlog.go keeps its allocations for later.
package sim
