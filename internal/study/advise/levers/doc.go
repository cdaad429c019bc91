// Package levers has the changes that an administrator can make to each scheduler. Package advise chooses among them, and
// this package starts no simulation.
//
// A [Candidate] is one lever of some schedulers, such as packing. Applied to a [Setup], it gives an [Edit]. The edit has the
// change twice: as settings of the scenario, which advise simulates, and in the scheduler's own words, for the real cluster.
//
// To add a lever, write the function that returns its edit, and give it a row in the table of candidates.go and in that of paths.go.
//
// # Files
//
// Begin with candidates.go, setup.go and edit.go.
//
//   - The levers of each scheduler: kubescheduler.go, nativegang.go, kueue.go, volcano.go, yunikorn.go, slurm.go and
//     backfill.go. kueue_timeout.go, kueue_topology.go, userlimit.go and slurm_users.go have single levers, and kueue_podrules.go finds
//     the jobs that topology would stall. firstkueue.go installs Kueue where kube-scheduler runs alone.
//   - Shared quota: queues.go lets the queues borrow, bans.go keeps the limits that are bans, and limits.go reads
//     those of Volcano, YuniKorn and backfill. quotas.go gives them the GPUs without a quota.
//   - For a real cluster: instructions.go writes the commands, and rewrites.go edits the text of a configuration.
//   - For a sweep: paths.go lists the fields that each candidate sets.
package levers
