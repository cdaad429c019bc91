// Package compare compares two sets of stored runs. It pairs runs by policy, sweep axes and seed,
// and jobs by stable id. Each metric gets a Wilcoxon signed-rank test (Mann-Whitney if no seeds
// match) with Holm's correction, then a threshold of practical significance. The 95 % interval
// over seeds is a percentile bootstrap, without that correction.
package compare
