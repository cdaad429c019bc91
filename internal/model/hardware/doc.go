// Package hardware says which nodes are in service, which names mean one GPU model, and how fast the models are.
//
// A node is in service from its delivery to its retirement, also while it is down or cordoned. A spare never is:
// it only stands in for a node that is down, so it adds nothing to what can run at once. Every total that
// decides something, such as a default quota, the size of a Slurm block or a load, counts these nodes.
//
// The engine, the policies and the scenario share these facts, which are no part of the public API. sim.Config
// and sim.View therefore embed InConfig and InView, which have no exported member.
//
// # Speeds
//
// A job takes its duration times the speed of the model on which it was measured, divided by the speed of the
// model on which it runs. Jobs without GPUs keep their durations. A job that restarts on another model does
// the rest of its work at that speed. slurm and backfill plan a waiting job on the slowest model that it may
// get, and slurm corrects that when the job starts. The last rule with speeds that selects a job applies, and
// models that it does not name keep the scenario's speeds.
//
// Work, load and useful GPU-hours count the time that jobs take on the GPUs that they had. A job on a slow
// model is therefore not late, and the fast GPUs of a mixed gang count as useful. A synthetic load refers to
// the reference model, so the jobs stay the same when the cluster's model changes. A warm start from earlier
// cycles carries the jobs that would still run at the cluster's speed. One from the earlier part of a log
// carries those that the log shows.
package hardware
