package metrics

import (
	"math"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Hold is an incomplete gang that kept GPUs idle without a break.
type Hold struct {
	Job     string  `json:"job"`
	GPUs    float64 `json:"gpus"` // on average
	Seconds float64 `json:"seconds"`
}

// holdOf returns nil if no gang holds GPUs for over a day.
func holdOf(r *sim.Result) *Hold {
	h := r.LongHold
	if h.Nanos == 0 {
		return nil
	}
	gpus := max(1, math.Round(float64(h.GPUs)/topology.Milli))
	return &Hold{Job: r.Config.Job(int(h.Job)).ID, GPUs: gpus, Seconds: float64(h.Nanos) / 1e9}
}

// GPUHours is 0 for nil.
func (h *Hold) GPUHours() float64 {
	if h == nil {
		return 0
	}
	return h.GPUs * h.Seconds / 3600
}
