package answer

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Shortfall says that a change leaves some jobs fewer GPUs than they use today on average.
type Shortfall struct {
	Of       ShortfallKind `json:"of"`
	Name     string        `json:"name,omitempty"` // of the team, the queue, the account or the QOS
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
	OfQueue   ShortfallKind = "queue"   // which several teams share
	OfAccount ShortfallKind = "account" // of Slurm, likewise
	OfQOS     ShortfallKind = "qos"     // likewise
)

// Subject names the jobs' owner for a sentence.
func (s Shortfall) Subject() string {
	switch s.Of {
	case OfCluster:
		return "the cluster"
	case OfTeam:
		return metrics.TeamsInWords(s.Name)
	case OfQOS:
		return "QOS " + text.OneLine(s.Name)
	}
	return string(s.Of) + " " + text.OneLine(s.Name)
}

// Clause gives the share. After real cuts, the teams' use fell by more than that share, so it says "at least".
func (s Shortfall) Clause() string {
	if isWholeShare(s.Share) {
		return fmt.Sprintf("none of the work of %s fits any longer", s.Subject())
	}
	return fmt.Sprintf("at least %s of the GPU-hours of %s no longer fit", leastPercent(s.Share), s.Subject())
}

// GPUsInWords is a sentence with the two figures from which the share follows.
func (s Shortfall) GPUsInWords() string {
	used, left := s.gpuFigures()
	return text.Sentence(fmt.Sprintf("%s used %s GPUs on average, and would have %s", s.Subject(), used, left))
}

// gpuFigures writes both figures with enough digits to tell them apart.
func (s Shortfall) gpuFigures() (used, left string) {
	decimals := 0
	if s.UsedGPUs < 10 || s.UsedGPUs-s.GPUs < 2 {
		decimals = 1
	}
	used, left = text.Number(s.UsedGPUs, decimals), text.Number(s.GPUs, decimals)
	if math.Abs(s.GPUs-math.Round(s.GPUs)) < 0.05 { // it would end in .0
		left = text.Number(s.GPUs, 0)
	}
	return used, left
}

const shareRounding = 1e-9

func isWholeShare(share float64) bool { return float64(100*share)+shareRounding >= 100 }

// leastPercent rounds a share down.
func leastPercent(share float64) string {
	return fmt.Sprintf("%.0f%%", math.Floor(float64(100*share)+shareRounding))
}
