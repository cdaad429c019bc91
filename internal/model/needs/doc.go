// Package needs finds the GPU model that a job needs, by which a cluster with several groups its jobs.
//
// A job needs a model if all GPU nodes on which it may run have that model. The job may name the model, or be confined to it
// by a node selector, by its Slurm partitions, or by the flavors of its queue. Quotas and the sizes of nodes play no part.
package needs
