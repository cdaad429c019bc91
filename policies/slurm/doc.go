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
//
// # The choice of nodes
//
//   - Without a topology plugin, a job takes the smallest run of consecutive usable nodes that holds it, from
//     its first node on, or else the largest runs first. A job on one node that gives no number of tasks
//     takes the fullest node.
//   - Under tree, it takes the smallest switch of the lowest level that holds it. Only --switches makes it
//     wait for fewer leaves, and for at most maxSwitchWait.
//   - Under block, it also waits for one block of the smallest size that can hold it, and for the fewest
//     blocks of the next smaller size. With --segment, only each segment must lie in one block that can hold
//     it. The sizes are blockSizes, so spare nodes do not enlarge a block.
//
// # Differences from Slurm
//
//   - A job that loses a node is requeued, even with --no-requeue.
//   - A job whose reservation has ended runs as any other job, where Slurm would put it on hold.
//   - Victims in their graceTime are spared if the preemptor gives up.
package slurm
