// Package slurm is the stage for the rules of a Slurm site. Resolve turns them into a slurmsite.Site for
// the policy slurm, and Map expresses them as flavors, queues and priorities for the other policies.
package slurm
