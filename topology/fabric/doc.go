// Package fabric models the time of NCCL collectives for a placed gang.
//
// [New] compiles a [Profile] for a cluster. [Fabric.Collect] costs a placement and [Fabric.Best]
// the ideal one; their ratio is the slowdown due to locality. [Contention] adds the effect of other
// jobs on shared uplinks.
//
// # The model
//
// n ranks in m NVLink domains reduce S bytes each. Bandwidths are one-directional, in
// GB/s (1e9 bytes per second), which is bytes per nanosecond.
//
//	T_bw = max( c S / B_N,  [m>1] phi S / B_dom,  [m>1] max over X of kappa_X phi S / C_X )
//	T    = max( T_bw, min( a0 + S/b0, a1 + T_bw ) )
//
//	c        2(n-1)/n
//	phi      what a domain sends per byte reduced: 1 for m = 2, else by Algorithm
//	B_N      bus bandwidth inside a domain, per GPU
//	B_dom    bandwidth of the NICs next to the gang's GPUs, in the domain that has fewest
//	C_X      uplink of a domain X of the topology above the host: the NICs of its hosts,
//	         divided by the level's oversubscription, times the efficiencies
//	kappa_X  how often the ring leaves X; 1 when ranks are ordered by topology
//
// T_bw is the bandwidth term. The outer max keeps the small-message time, a0 + S/b0, from
// beating a slow uplink.
//
// The bandwidth forms are those of NCCL's nccl-tests (doc/PERFORMANCE.md) and its tree over
// two nodes (nccl-tests issue 196): S bytes leave each node, not 2S, so a fabric must not
// be judged by two nodes. From three nodes on ring and tree both move about 2S.
//
// A level's hostGBps, if set, caps B_dom. a0 and b0 are the latency and bandwidth of small messages, and a1
// is the latency of large ones. In random order, kappa_X is p(m-p)/(m-1) if X has p of the m domains.
//
// Crossing a level with a latency raises a0 and a1. Each step of the algorithm adds hop to a1. Across NVL72
// racks each step from rank to rank adds 1.5 µs, and B_N is about halved, except for an all-reduce over two
// racks.
//
//	Algorithm         phi, m > 2     phi, m = 2  Steps
//	ring              2(n-1)/n       1           2(m-1)
//	tree              2              1           2 log₂m
//	hierarchical      2(m-1)/m       1           2(m-1)
//	in-network        1              1           2
//	halving-doubling  2(m-1)/m       1           2 log₂m
//	direct            2(n/m)(m-1)/m  n/m         2
//
// The default, ring, matches NCCL for large messages; hierarchical is faster than measured. Reduce-scatter
// and all-gather send half as much, except in-network. An FSDP step is two all-gathers and a reduce-scatter.
//
// # Contention
//
// Jobs that leave the same rack share its uplink, but each uses it for only part of a step. The fluid model,
// the default, adds each other job's load on an uplink, weighted by its duty d = communication time / step:
//
//	time of j = max( own links, V_j × max over X of (kappa_jX + Σ d_k kappa_kX) / C_X )
//
// Here V_j = phi S is the volume of job j, k ranges over the other jobs that leave X, and "own links" are the
// terms of T_bw without an uplink. The result replaces T_bw, which in turn changes the duties. The equations
// have one solution (Yates, "A framework for uplink power control", 1995), found in integers from below. It
// is a time average, so it misses jobs that lock phases. The flow model simulates 64 steps of every message
// under max-min sharing with aligned phases, and is slow. Against jittered flows, fluid step times differ by
// 3 % on average and under 10 % for 95 % of jobs.
//
// Each exchange of a job has its own duty, for which the job's other exchanges count with their idle times.
// Groups that share a host's NICs compete as one ring.
//
// # Hashed routes
//
// The formulas above spread the traffic of an uplink evenly over its parallel links, as adaptive routing does. Ethernet switches
// usually hash each flow onto one link instead. Flows then collide while other links are idle, and the slowest flow sets the pace of
// its ring. With the profile's Flows f, an uplink that carries K crossings of whole hosts costs a job as much as K' crossings,
// which is the expected load of the busiest link times the number of links:
//
//	K' = K + g + z sqrt(g (K - 1/f))
//
//	K   kappa_X for a job alone, and kappa_jX + Σ d_k kappa_kX in the fluid model
//	P   the links of the uplink: its hosts times their NICs, divided by the oversubscription
//	g   (P-1)/f, because a flow cannot be split
//	z   a third of the binary digits of P; the root is the spread of the hash
//
// For example, a leaf of 32 hosts with 8 NICs has 256 links at 1:1. With 16 flows, one ring that leaves it counts as 28.5 crossings.
// That still fits the 32 which the uplink can carry. Eight rings count as 57.7, so each takes 1.8 times as long.
//
// z was chosen on measurements, which docs/validation.md lists. K' is increasing and concave in K, so the fluid model keeps its one
// solution. A gang within one leaf crosses no uplink, and pays nothing. An all-to-all is not hashed. The flow model ignores Flows.
//
// # Assumptions
//
//   - An NVLink domain is a host, or the hosts with the same domain label (an NVL72 rack), which
//     must have the same parent. It pools the NICs of its hosts.
//   - Every host with GPUs has the profile's NICs. Other hosts have none.
//   - Using g of a host's G GPUs gives the unrounded fraction g/G of its NICs, and at least one.
//   - Transport efficiency scales both C_X and B_dom, so a non-blocking level never limits a gang
//     in topology order before its NICs do.
//   - Oversubscription and efficiency of the host level apply to the NICs.
//   - Ranks follow pod order unless the profile overrides it, and the ring is closed. Pods without
//     GPUs have no rank. A pod with a fraction of a GPU has one.
//   - With tensor parallelism T, each pipeline stage has a bundle of T parallel rings, and n is the
//     size of one ring. An uplink carries the whole bundle. A domain with fewer than T ranks sends
//     only its share through its NICs.
//   - Traffic with a Group is walked group by group instead. A ring leaves a domain once; an
//     all-to-all of n ranks sends r(n-r)/n S out of a domain that holds r of them.
package fabric
