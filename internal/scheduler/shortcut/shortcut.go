package shortcut

// Enable turns on the shortcuts of an *admission.Scheduler. topology is its Room, or nil if it has
// none. Package admission sets the function.
var Enable func(scheduler any, topology Topology) Peers

// OrderVictims makes an *admission.Scheduler order the candidates of one priority by the cost of each workload, which
// the shortcuts must then treat as changing. Package admission sets the function.
var OrderVictims func(scheduler any, cost func(w int32) int64)

// RefuseAll takes the place of a cycle of an *admission.Scheduler without peers, if it can tell at little cost that
// every head lacks quota, gets no victims and has no flavor left to try. Otherwise it returns false and does nothing.
// Package admission sets the function.
var RefuseAll func(scheduler any, heads []int32) bool

// Topology is what the shortcuts need beyond admission.Topology.
type Topology interface {
	// Monotone reports whether a workload that fits is sure to fit after any further removal.
	Monotone(w int32) bool
	// Share gives a head the topology assignment of an equal one.
	Share(from, to int32)
}

// Peers serves equal heads of many queues with one nomination.
type Peers interface {
	// AppendKey appends what a nomination reads about a head and its queue, or returns false if the
	// head can have no peers. The key holds until the quotas or the admitted workloads of the queue change.
	AppendKey(key []byte, w int32) ([]byte, bool)
	// Compare returns a negative number if peer a is processed before b, and a positive one if after.
	Compare(a, b int32) int
	// Add adds heads to the next cycle. They must have equal keys and no untried flavors, be equal to
	// the topology, and be sorted by Compare. Only some of them get an entry.
	Add(heads []int32)
	// Followers counts the heads after a peer with an entry that have its outcome and no entry.
	Followers(w int32) int
}
