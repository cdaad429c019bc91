// Package demand measures what a workload asks of a cluster: when its jobs arrive, whether they are one
// batch, their load, the work that lies after the last submission, and where to cut a log in two. It also
// describes the work that is expected of a new cluster.
//
// Times are in ns and GPUs in thousandths, so work is in milli-GPU x ns.
package demand
