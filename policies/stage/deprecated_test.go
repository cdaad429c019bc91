//lint:file-ignore SA1019 This file checks that the deprecated names keep working.

package stage

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
)

var (
	_ func(sim.View, *Profile, DeviceScorer, []Liking) *Fleet = NewFleet
	_ func(*Fleet, *Want, int32) int32                        = (*Fleet).Rate
	_ func(*Queue, []int32, int64)                            = (*Queue).Rouse
	_ func(*Queue, func(int32) bool, int64)                   = (*Queue).RouseIf
	_ func(int, Pace) *Queue                                  = NewQueue
	_ func(int) *Groups[string]                               = NewGroups[string]
	_ func(Node, []Victim) (Sacrifice, bool)                  = Reprieve
	_ func(*Search, *Why) string                              = (*Search).Message
	_ func(FGD, *Guest, *Site) int64                          = FGD.Score
	_ Refusal                                                 = LacksCPU | Unresolvable
)

var _ = Typical{Guest: Guest{CPU: 1}}

var _ = Filter{Selector: []Requirement{{Operator: In}}, Tolerations: []Toleration{}}

func TestPresetsKeepTheirValues(t *testing.T) {
	want := [...]Preset{
		{Name: "0.13", StopsAtFull: true, TakesPerResource: true},
		{Name: "0.17", Mixed: true, Affinity: true, TakesPerResource: true},
		{Name: "0.19", Mixed: true, MultiLayer: true, LeaderHosts: true, SetsTakePods: true, Affinity: true},
	}
	if got := [...]Preset{Kueue013, Kueue017, Kueue019}; got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
