package topology

import "math/bits"

// Resource indexes a Resources vector.
type Resource uint8

// The resources gangplan accounts for. GPUs are counted in milli-GPU and CPU in
// milli-cores so that shares of a device stay integers; memory is in bytes; Pods is a
// plain count (every pod uses one).
const (
	GPU Resource = iota
	CPU
	Memory
	Pods
	NumResources
)

// Milli is one whole GPU or one whole core in the units of a Resources vector.
const Milli = 1000

// GiB is the number of bytes in a gibibyte.
const GiB = 1 << 30

// DefaultPodLimit is the kubelet's default limit of pods per node.
const DefaultPodLimit = 110

// Resources is a vector of quantities indexed by Resource.
type Resources [NumResources]int64

// String returns the resource's name as Kubernetes writes it.
func (r Resource) String() string {
	return [...]string{"nvidia.com/gpu", "cpu", "memory", "pods"}[r]
}

// Plus returns r + o.
func (r Resources) Plus(o Resources) Resources {
	return [...]int64{r[0] + o[0], r[1] + o[1], r[2] + o[2], r[3] + o[3]}
}

// Minus returns r - o.
func (r Resources) Minus(o Resources) Resources {
	return [...]int64{r[0] - o[0], r[1] - o[1], r[2] - o[2], r[3] - o[3]}
}

// Times returns r multiplied by n.
func (r Resources) Times(n int64) Resources {
	return [...]int64{r[0] * n, r[1] * n, r[2] * n, r[3] * n}
}

// FitsIn reports whether the request r can be taken from free.
func (r *Resources) FitsIn(free *Resources) bool {
	for i := range r {
		if r[i] > 0 && r[i] > free[i] {
			return false
		}
	}
	return true
}

// CountIn returns how many times the request r fits in free.
func (r *Resources) CountIn(free *Resources) int64 {
	n := int64(NoLimit)
	for i, amount := range r {
		if amount <= 0 {
			continue
		}
		if free[i] < amount {
			return 0
		}
		// Division is slow, and only a resource that lowers the count to more than 1 needs one.
		if free[i]-amount < amount {
			n = 1
		} else if hi, lo := bits.Mul64(uint64(n), uint64(amount)); hi != 0 || lo > uint64(free[i]) {
			n = free[i] / amount
		}
	}
	return n
}

// NoLimit is the result of CountIn for an empty request.
const NoLimit = 1 << 31
