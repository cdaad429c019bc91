package podsets

import (
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

func TestNameTierKeepsImportedNumbers(t *testing.T) {
	labels := map[string]string{TierLabel(1): "leaf", TierLabel(3): "spine"}
	for tier, want := range []string{"host", "leaf", "leaf", "spine", "spine"} {
		got := workloads.TopologyRequest{Mode: workloads.TopologyRequired, Level: TierLabel(int32(tier))}
		NameTier(&got, []string{"spine", "leaf", "host"}, labels)
		if got.Level != want || (got.Mode == workloads.TopologyRequired) != (tier <= 3) {
			t.Errorf("tier %d: got %+v, want %s", tier, got, want)
		}
	}
}
