package scenario

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology/fabric"
)

func TestACalibrationReplacesTheEstimatesOfEveryProfile(t *testing.T) {
	calibrated := file.Fabric{Flows: new(16), DomainBusGBps: 1, Efficiency: 1, Intra: &file.Latency{}, Inter: &file.Latency{}, Levels: map[string]file.Uplink{"rack": {}}}
	unmeasured := []string{"", "tiers", "tiers, rack counts other than 1, 2 and 20"}
	for _, name := range fabric.Names() {
		profile, _ := fabric.Lookup(name)
		if got := strings.Join(openEstimates(&profile, &file.Fabric{}), ", "); got != profile.Estimates {
			t.Errorf("%s: estimates = %q, want %q", name, got, profile.Estimates)
		}
		if got := strings.Join(openEstimates(&profile, &calibrated), ", "); !slices.Contains(unmeasured, got) {
			t.Errorf("%s, calibrated: estimates = %q, want one of %q", name, got, unmeasured)
		}
	}
}
