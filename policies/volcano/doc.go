// Package volcano models the scheduler of Volcano 1.15.1. Of the changes in 1.16, it has only the balance score.
//
// A session is split between the two controllers. The Admitter runs enqueue, so that admission is
// the phase Inqueue. The Binder runs the other actions in one transaction, in which a statement is
// a savepoint. The pods of a Volcano Job exist from the session after the one that enqueues it.
//
// Volcano rebuilds its state every period. Here signals mark the jobs to read again, and a session
// runs only if something changed while a job waits. Shares and scores are float64, as upstream;
// products are converted explicitly to prevent fused multiply-add.
//
// Enqueue and allocate treat equal jobs together, so a backlog costs them one test per kind of job.
// So do preempt and reclaim while no job can find enough room and victims. Otherwise they visit
// every starving job, but ask the plugins only about the best nodes on which a victim is possible.
//
// Reclaim can evict the same pod again and again, because the tier of gang chooses victims before proportion
// can object, and nothing keeps the freed node for the preemptor. A real cluster can escape from it by
// chance.
//
// An import treats the jobs of Kubeflow's training operator, and jobs for another scheduler, as Volcano Jobs.
// All other kinds have their pods at once.
//
// # Differences from Volcano
//
//   - A failed pod without a policy is replaced. A Volcano Job would leave it, and fail in the end.
//   - After RestartTask and RestartPod the job stays enqueued. Volcano enqueues it again.
//   - Selectors, taints and required affinity always apply, with or without predicates. Pod affinity does not
//     count terminating pods.
//   - Among nodes with equal scores and equal load the first wins, unless ties is random, as in Volcano. If
//     their loads differ, the seed decides.
package volcano
