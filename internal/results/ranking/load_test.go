package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheFloorDecidesWhetherACandidateKeepsUp(t *testing.T) {
	for name, c := range map[string]struct {
		floor               metrics.Floor
		overloaded, isShort bool
	}{
		"room":                {floor: metrics.Floor{GPUs: 80, Load: 0.8, ReplayedGPUs: 80}},
		"an overload":         {floor: metrics.Floor{GPUs: 120, Load: 1.2, ReplayedGPUs: 120}, overloaded: true},
		"an overloaded model": {floor: metrics.Floor{GPUs: 80, Load: 0.8, ReplayedGPUs: 80, LoadByModel: map[string]float64{"h100": 1.1}}, overloaded: true},
		"a short replay":      {floor: metrics.Floor{GPUs: 80, Load: 0.8, ReplayedGPUs: 60}, isShort: true},
	} {
		notes := loadNotes([]*Candidate{{Runs: []*metrics.Run{{Floor: &c.floor}}}})
		if notes.Has(notice.Overloaded) != c.overloaded || notes.Has(notice.ShortReplay) != c.isShort {
			t.Errorf("%s: notes = %q", name, notes.Strings())
		}
	}
}
