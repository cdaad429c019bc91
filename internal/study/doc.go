// Package study runs several policies on one scenario concurrently, extends their ledgers to a
// common end and builds the report. Runs share only a read-only configuration, so results do not
// depend on parallelism. The subpackages implement the commands.
//
// # Each simulation once
//
// Every run of a command goes through Run, which first looks among the simulations that the command holds;
// shared.go says for how long. Two runs are the same if their sim.Config has equal contents and their policy
// has equal parameters, as far as they can act. Purpose is the one rule by which the size of a log lowers the replays.
//
//   - A page learns which times it shows only once all its runs have ended. A command that will write one
//     calls Expect first, and the runs then write a sim.AllocationLog to a temporary file.
//   - The choice of a log's start precedes the scenario, so a command names with Foresee what it will want of
//     those runs.
//   - The run that finds the work of logged jobs is also the run of the logged cluster under the logged
//     policy, unless the two can differ in more than the samples of the waits. sim/loggedinstants.go has that
//     rule. explain watches that run, and restarts its watcher if they differ.
//   - The context also carries the status line. Each simulation reports to it, so other code only calls
//     progress.Stage.
//   - A run of which only the delays are read calls Engine.SkipClaims, and one whose timeline is not read
//     calls Engine.SkipTimeline.
//   - A run that matters only below some delay gets that as its Options.Ceiling.
//   - A run on which no answer rests is a Detail, and is not made for a command that does not show it.
//   - A result is measured once, and Outcome.FirstReplay returns a copy of its figures.
//   - No search changes the Evaluator that it is given. Evaluator.On returns one for another file, which
//     shares the traces.
package study
