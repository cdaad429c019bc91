// Package fragmentation reproduces the study of Weng et al. (Beware of Fragmentation, USENIX ATC
// 2023). Pods arrive until demand exceeds capacity. None leaves, and one that does not fit is
// dropped. Scorers are compared by the share of GPUs that they allocate. The pod sequence, ties,
// integer scores and aggregation match the published study to the last digit.
package fragmentation
