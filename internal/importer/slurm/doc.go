// Package slurm makes a scenario from the files of a Slurm cluster: its nodes, its topology and the
// output of sacct. dump.go lists the commands of a dump, and pending.go finds the jobs that wait at its end, and why.
//
// Switches become the levels leaf, spine and core, and blocks the level block. A ring or torus becomes flat. The
// components of a heterogeneous job are one gang, which runs as long as the longest. A job that was cancelled while it
// waited is cancelled at the same time. The dependency afternotok becomes afterany, because a job that failed in the log
// finishes in a run. Pods of different sizes keep to different nodes only under the policies slurm and backfill.
package slurm
