// Package training derives the exchanges of a training step from a model and a gang, and the step's
// ideal time on a fabric.
//
// Ranks follow pod order. As in Megatron they are numbered by tensor shard, then context shard or expert,
// then replica, then stage. Degrees that do not divide a gang are lowered until they do.
//
// Group sizes are d (data, including context), t (tensor), p (pipeline), c (context) and e (expert). A step
// has m micro-batches of n tokens and computes for C. With P parameters, L layers and hidden size h, Q =
// 2P/(tp) bytes, A = 2nh/c bytes, and f(x) = (x-1)/x.
//
//	Kind               Bytes that a rank sends                      Window that hides them
//	data, also ZeRO-1  2f(d)Q                                       overlap × ⅔C/m, the last backward pass; times 1 + (p-1)f(v) for interleave v, at most m
//	fsdp               3m f(d)Q                                     overlap × C
//	hybrid, shard: s   fsdp within s ranks, and 2f(d/s)Q/s of data  as each
//	tensor             8m(L/p)f(t)A                                 none
//	pipeline           mvA/t to each neighbouring stage             overlap × C if v > 1
//	context            6m(L/p)(c-1)A(kvHidden/h)/t                  attention's share of the FLOPs
//	expert             4m(L/p)f(e)A × topK/t                        none
//
// The step is C plus, for each kind, the time beyond its window. windows: {tensor: 0.1} sets one as a share
// of C. Every call pays the fabric's latency. The gradients of experts travel among d/e ranks. A ring in
// topology order leaves a rack once, whereas an all-to-all sends the share 1 - r/e of all bytes out of a
// domain with r of its ranks.
//
// A model of only gradientGB and compute has one exchange, with the window overlap × ⅔C.
//
// The compute time is the published one for the most common GPU type that the job accepts, or is scaled from
// another type by peak FLOP/s. With speeds, it is the time on the model on which the job was measured, scaled
// by them. The best placement is the fastest of a few compact placements in rank order.
package training
