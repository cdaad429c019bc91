// Package slurm makes a scenario from the files of a Slurm cluster: its nodes, its topology and the
// output of sacct.
package slurm
