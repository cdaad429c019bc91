// Package slurm parses Slurm's notations: hostlists, trackable resources (TRES), the nodes that
// sinfo and scontrol print, and topology.conf. Package traces reads the jobs that sacct prints.
package slurm
