package quotagap

import (
	"fmt"
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// This file has the values to which the limit for each user may rise. That limit leaves no gap, since enough users can fill any cluster.

// A UserRaise is the limit for each user before and after a raise.
type UserRaise struct {
	Today float64 `json:"today_gpus"`
	GPUs  float64 `json:"gpus"`
}

// userFactors are the multiples of the limit that a target may need.
var userFactors = []float64{1.5, usualFactor, 3, 4, 6, 8}

// UserRaises lists the raises that may be advised, the smallest first. It is nil if the scenario has no limit for each user.
//
// A site has such a limit so that no user takes the cluster. So no raise reaches all GPUs, and only one up to the usual factor
// gives a user over half of them.
func UserRaises(s *scenario.Scenario) (raises []UserRaise) {
	limit, exists := s.Parsed().UserLimit()
	if !exists || limit == 0 { // a limit of 0 is a ban
		return nil
	}
	today, all := inGPUs(int64(limit)), inGPUs(scenario.InService(s.Config).Total()[topology.GPU])
	if stated := s.Parsed().Scale.RaiseUserLimit; stated > limit {
		return []UserRaise{{today, inGPUs(int64(stated))}}
	}
	for _, factor := range userFactors {
		gpus := math.Ceil(factor * today)
		if gpus < all && (factor <= usualFactor || 2*gpus <= all) {
			raises = append(raises, UserRaise{today, gpus})
		}
	}
	return raises
}

// UsualUserRaise returns the raise that the scenario states, or else the largest up to the usual factor. It may be nil.
func UsualUserRaise(s *scenario.Scenario) (usual *UserRaise) {
	for _, r := range UserRaises(s) {
		if usual == nil || r.GPUs <= math.Ceil(usualFactor*r.Today) {
			usual = &r
		}
	}
	return usual
}

// Value writes the new limit as a scenario takes it.
func (r *UserRaise) Value() string { return strconv.FormatFloat(r.GPUs, 'f', -1, 64) }

// Pairs returns the path and the value that make the raise, for record.Sets.
func (r *UserRaise) Pairs() []string { return []string{file.UserLimitPath, r.Value()} }

// Action words the raise as an imperative clause.
func (r *UserRaise) Action() string {
	return fmt.Sprintf("raise the limit for each user from %s to %s GPUs", text.Trimmed(r.Today, 3), r.Value())
}
