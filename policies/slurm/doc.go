// Package slurm schedules by the rules of a Slurm site, which a scenario gives in its field slurm.
//
// Two schedulers walk one queue, in which a job has an entry for each of its partitions. The main
// scheduler (schedule.go) runs after events and stops in each partition at the first job that does
// not fit. The backfill scheduler (backfill.go) runs periodically. It plans each job in turn on a
// profile of reserved nodes, and starts those that delay no job before them. As in Slurm, a job
// reserves whole nodes, and no reservation outlives its cycle.
//
// A cycle shows only in the jobs that it starts. It therefore plans (plan.go) only the jobs that can
// take nodes from one that could start (rivals.go), which in a full cluster is none.
//
// Jobs that differ only in their times and priorities share a class. A class has an option for each
// partition, which holds the limits, and options that need the same nodes share a demand.
package slurm
