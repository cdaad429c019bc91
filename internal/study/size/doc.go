// Package size finds the first value of a scenario field at which all targets are met. It scans the
// range, bisects, and checks the neighbours of the answer. buy.go tells how a search for the fewest nodes
// becomes a purchase.
//
// Every value runs under the same seeds (common random numbers). The next values depend only on
// earlier results, so the answer is the same on any number of processors.
//
// If the scenario has recorded waits, gangplan takes them to be those of the cluster with or without its
// pools, whichever matches them better. More of today's nodes cost what prices says, unless an offer has the
// same GPUs. A cluster without nodes can own those of its first pool.
//
// published.go quotes these measurements of training on SXM parts, beside which the table has the ratio of
// peak FLOP/s:
//
//	Speed of                    Peak  Least, median, most  Measured on
//	H100 over A100 80 GB        3.2   1.81, 2.16, 2.84     39 MPT configurations in bf16 (mosaicml/llm-foundry 8c8dd48f7)
//	H100 over A100 80 GB        3.2   1.45, 1.92, 2.05     seven models on one GPU in fp16 (lambdal/deeplearning-benchmark aa5addb6)
//	H200 over H100              1.0   1.06, 1.13, 1.48     the same
//	B200 over H100              2.3   1.10, 1.68, 2.20     the same
//	A100 80 GB over V100 16 GB  2.5   1.90, 2.67, 5.17     the same
package size
