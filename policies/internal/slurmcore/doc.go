// Package slurmcore holds what the policies backfill and slurm share: the Binder, the quotas of
// queues as limits, the order in which PodSets are placed, and the times with which both plan.
package slurmcore
