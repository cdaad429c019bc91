package fabric

import "math"

// Pod is one pod of a gang. The pods of a gang are listed in rank order.
type Pod struct {
	Node int32
	GPUs int32 // milli-GPU
}

// Values of Cost.Level other than topology levels.
const (
	NoLevel  = -1 // nothing is sent
	InDomain = -2 // the NVLink domain
)

// Cost is the communication time of one step.
type Cost struct {
	Nanos int64 // rounded up
	// Level is the bottleneck of the bandwidth term, even if latency dominates: a topology level
	// (the host level means the NICs), InDomain or NoLevel. Ties go to the level nearest the GPU.
	Level int8
}

// AllReduce returns the cost of reducing bytes among placed pods, without contention. It takes
// O(pods x levels) and allocates only to grow the scratch.
func (f *Fabric) AllReduce(s *Scratch, pods []Pod, bytes int64) Cost {
	return f.Collect(s, pods, Traffic{Bytes: bytes})
}

// Collect is AllReduce for any traffic.
func (f *Fabric) Collect(s *Scratch, pods []Pod, t Traffic) Cost {
	sh := f.shapeOf(s, pods, &t)
	return f.cost(&t, &sh)
}

// ceilNanos rounds up and saturates at MaxInt64.
func ceilNanos(ns float64) int64 {
	if ns = math.Ceil(ns); ns < math.MaxInt64 {
		return int64(ns)
	}
	return math.MaxInt64
}
