package answer

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/text"
)

// A Shortfall says that a change leaves some jobs fewer GPUs than they use today on average.
type Shortfall struct {
	Of       ShortfallKind `json:"of"`
	Name     string        `json:"name,omitempty"` // of the team or the queue
	UsedGPUs float64       `json:"used_gpus"`
	GPUs     float64       `json:"gpus"`             // after the change, with those that the jobs can borrow
	Share    float64       `json:"work_not_fitting"` // of their GPU-hours
}

// A ShortfallKind says whose jobs those are.
type ShortfallKind string

// The kinds.
const (
	OfCluster ShortfallKind = "cluster"
	OfTeam    ShortfallKind = "team"
	OfQueue   ShortfallKind = "queue" // which several teams share
)

// Subject names the jobs' owner for a sentence.
func (s Shortfall) Subject() string {
	if s.Of == OfCluster {
		return "the cluster"
	}
	return string(s.Of) + " " + text.OneLine(s.Name)
}

// Clause gives the share. After real cuts, the teams' use fell by more than that share, so it says "at least".
func (s Shortfall) Clause() string {
	return fmt.Sprintf("at least %s of the GPU-hours of %s no longer fit", leastPercent(s.Share), s.Subject())
}

// GPUsInWords is a sentence with the two figures from which the share follows.
func (s Shortfall) GPUsInWords() string {
	decimals := 0
	if s.UsedGPUs < 10 || s.UsedGPUs-s.GPUs < 2 {
		decimals = 1
	}
	used, left := text.Number(s.UsedGPUs, decimals), text.Number(s.GPUs, decimals)
	if s.GPUs == math.Round(s.GPUs) {
		left = text.Number(s.GPUs, 0)
	}
	return text.Sentence(fmt.Sprintf("%s used %s GPUs on average, and would have %s", s.Subject(), used, left))
}

// leastPercent rounds a share down.
func leastPercent(share float64) string {
	const rounding = 1e-9
	return fmt.Sprintf("%.0f%%", math.Floor(float64(100*share)+rounding))
}
