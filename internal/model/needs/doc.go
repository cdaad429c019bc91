// Package needs answers one question for all that summarises or changes a scenario: which nodes can a job use?
//
// A pod can use a node if all of these allow it:
//
//   - its own terms: GPU models, node selector, node affinity and tolerations (Selects has all but the last);
//   - the Slurm partitions of its job, and the flavors of its queue;
//   - its extended resources, such as MIG slices;
//   - its size, as far as the Question counts it.
//
// A job needs a GPU model if all nodes that its pods with GPUs can use have that model. Quotas and running jobs play no part.
//
// question.go tells a replay from its log, site.go has the rule for one node, finder.go applies it to a cluster,
// nodesets.go lists the nodes of a job, supply.go tells slices from whole GPUs, and groups.go divides the jobs by model for the metrics.
//
// QuotaIsCluster says whether the quota of a queue lets its jobs use all nodes.
package needs
