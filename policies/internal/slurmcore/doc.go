// Package slurmcore holds what the policies backfill and slurm share: the Binder, the quotas of
// queues as limits, and the times with which both plan.
package slurmcore
