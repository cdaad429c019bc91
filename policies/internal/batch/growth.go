package batch

import (
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/topology"
)

// Scaled returns the amounts of a queue on a cluster of another size. No positive amount falls to zero, which the schedulers
// can read as no limit.
func Scaled(stated clauses.Limits, factor float64) clauses.Limits {
	const most = 1 << 60 // as in the parameter queues

	scaled := stated
	for r := range scaled {
		if factor == 1 || stated[r].N == 0 {
			continue
		}
		hardware.ScaleAmount(&scaled[r].N, r, factor)
		if scaled[r].N == 0 {
			scaled[r].N = min(stated[r].N, topology.Milli)
		}
		scaled[r].N = min(scaled[r].N, most)
	}
	return scaled
}
