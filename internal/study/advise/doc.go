// Package advise chooses the changes of a scheduler that lower the delays of a workload, and writes their patches.
//
// The patches keep all other settings, a limit of 0, preemption.policy: disabled, and the fence of a parent
// queue, which YuniKorn hands down only when it creates a queue. Once Kueue's script has run, a new import
// has the digest of the advised scenario, if its queues are in the same order. fair-share shares among the
// tenants, or among the users if all jobs have one tenant.
//
// # Files
//
// Begin with choose.go, which tells the procedure that run, sweep, advise and plan share. Package levers has the
// changes themselves.
//
//   - The choice: choice.go is its entry, and options.go makes the setups that it compares, by the steps of step.go.
//     search.go runs them within a budget, trial.go has the result of one, and measure.go keeps those of a whole command.
//     nativegangs.go sets Kubernetes' own gangs beside its result.
//   - Checks of a choice: holds.go tests it against the guesses, premises.go on another network, parts.go on the later jobs, and doubts.go
//     marks what the log leaves open. inplace.go finds the fair share that a log already shows, and overstated.go
//     a gain that is only an error of the replay.
//   - Further questions: extend.go lets a plan add changes, scheduler.go makes the choice under kube-scheduler, and
//     changed.go gives the rows of the steps. morenodes.go tries more nodes, of the kinds that shortnodes.go finds.
//   - The quotas: quotas.go finds out whether a raise helps, and whether a change would halt Volcano. sparequota.go names unused quota.
//   - Applying the advice: kueue_script.go writes Kueue's script, configfiles.go replaces whole configurations,
//     kustomize.go makes a component for git, firstkueue.go adds the files that install Kueue, and stored.go saves them all.
//   - The answer of advise: find.go builds that of answer.go. actions.go, sentences.go and notes.go word it, and
//     brief.go and render.go print it. review.go has what its slides need.
package advise
