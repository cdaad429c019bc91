// Package advise chooses the changes of a scheduler that lower the delays of a workload, and writes their patches.
//
// choose.go tells the procedure, which run, sweep, advise and plan share. options.go makes the setups that it compares,
// trial.go runs them, and premises.go tests the result under other assumptions. find.go builds the answer of advise.
//
// candidates.go has the table of levers. kubescheduler.go, kueue.go, volcano.go, yunikorn.go and slurm.go express each
// as overrides of the scenario, and in the scheduler's own words.
//
// The patches keep all other settings, a limit of 0, preemption.policy: disabled, and the fence of a parent
// queue, which YuniKorn hands down only when it creates a queue. Once Kueue's script has run, a new import
// has the digest of the advised scenario, if its queues are in the same order. fair-share shares among the
// tenants, or among the users if all jobs have one tenant.
package advise
