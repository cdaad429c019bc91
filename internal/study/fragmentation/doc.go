// Package fragmentation reproduces the study of Weng et al. (Beware of Fragmentation, USENIX ATC
// 2023). Pods arrive until demand exceeds capacity. None leaves, and one that does not fit is
// dropped. Scorers are compared by the share of GPUs that they allocate. The pod sequence, ties,
// integer scores and aggregation match the published study to the last digit.
//
// Scores are rounded down, and ties follow one random node order per run. A fractional request takes the
// fullest GPU that fits (fgd tries each, random any) and never spans two.
//
// The measure fgd is a weighted mean over the most frequent pod types, which make up 95 % of pods. If a type
// does not fit a host, all free GPUs there are fragments. Otherwise only GPUs with too small a free fraction
// are. The fragment ratio is fgd over free. Pods without GPUs see every GPU as a fragment, so the empty
// cluster's ratio is 13 %.
package fragmentation
