// Package advise chooses the changes of a scheduler that lower the delays of a workload, and writes their patches.
//
// The patches keep all other settings, a limit of 0, preemption.policy: disabled, and the fence of a parent
// queue, which YuniKorn hands down only when it creates a queue. Once Kueue's script has run, a new import
// has the digest of the advised scenario, if its queues are in the same order. fair-share shares among the
// tenants, or among the users if all jobs have one tenant.
//
// # Files
//
// Begin with choose.go, which tells the procedure that run, sweep, advise and plan share, and with the table of
// levers in candidates.go.
//
//   - The choice: choice.go is its entry, and options.go makes the setups of setup.go that it compares. search.go
//     runs them within a budget, trial.go has the result of one, and measure.go keeps those of a whole command.
//   - Checks of a choice: premises.go tests it under other assumptions, parts.go on the later jobs, and doubts.go
//     marks what the log leaves open. inplace.go finds the fair share that a log already shows, and overstated.go
//     a gain that is only an error of the replay.
//   - Further questions: extend.go lets a plan add changes, scheduler.go makes the choice under kube-scheduler, and
//     changed.go gives the rows of the steps. morenodes.go tries more nodes, of the kinds that shortnodes.go finds.
//   - The levers of each scheduler, as overrides of the scenario and in its own words: kubescheduler.go,
//     nativegang.go, kueue.go, volcano.go, yunikorn.go, slurm.go and backfill.go. kueue_timeout.go, kueue_topology.go
//     and slurm_users.go have single levers, and kueue_podrules.go finds the jobs that topology would stall.
//   - Shared quota: queues.go lets the queues borrow, bans.go keeps the limits that are bans, and limits.go reads
//     those of Volcano, YuniKorn and backfill. quotas.go gives them the GPUs without a quota.
//   - For a sweep: paths.go lists the fields that each candidate sets.
//   - Applying the advice: kueue_script.go writes Kueue's script, and instructions.go the commands for the others.
//     configfiles.go and rewrites.go edit whole configurations, kustomize.go makes a component for git, and stored.go
//     saves the files.
//   - The answer of advise: find.go builds that of answer.go. actions.go, sentences.go and notes.go word it, and
//     brief.go and render.go print it.
package advise
