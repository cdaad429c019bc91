package compare

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// withTiers makes the job of queue a the tier high.
func withTiers(v *Version) *Version {
	c := v.Configs[0]
	c.Jobs[0].Priority = 10
	hardware.Of(c).Tiers = tier.List{{Priority: 10, Names: []string{"high"}}, {Priority: 0, Names: []string{"low"}}}
	return v
}

// The wait of the high tier rises from 6 to 30 minutes, and that of the low one falls by hours.
func TestOnlyAProtectionFailsTheSmallLossOfATier(t *testing.T) {
	for rule, fails := range map[string]bool{"": false, "tier.high": true, "tier.10": true, "tier.high=10m": true, "tier.high=1h": false, "tier.low": false} {
		protected, err := ParseProtections(strings.Fields(rule))
		if err != nil {
			t.Fatal(err)
		}
		before, after := withTiers(versionOf([][3]float64{{0.1, 9, 9}})), withTiers(versionOf([][3]float64{{0.5, 1, 1}}))
		o := Outcome(before, after, Rules{Protected: protected})

		var want []gate.Harm
		if fails {
			want = []gate.Harm{gate.ProtectedTier}
		}
		if !slices.Equal(o.Harms, want) {
			t.Errorf("--protect %s: harms = %v, want %v", rule, o.Harms, want)
		}
		if len(o.Tiers) != 2 || o.Tiers[0].Trend != gate.Worsened || o.Tiers[1].Trend != gate.Improved || o.Tiers[1].Jobs != 2 {
			t.Errorf("--protect %s: tiers = %+v", rule, o.Tiers)
		}
	}
}

func TestTheTiersThatAChangeAddsAreShown(t *testing.T) {
	o := Outcome(versionOf([][3]float64{{2, 2, 2}}), withTiers(versionOf([][3]float64{{0, 2, 2}})), Rules{})
	if len(o.Tiers) != 2 || o.Tiers[0].Name != "high" || o.Tiers[0].Trend != gate.Improved {
		t.Errorf("tiers = %+v", o.Tiers)
	}
}

func TestAProtectionSelectsAQueueBeforeATier(t *testing.T) {
	c := withTiers(versionOf([][3]float64{{1, 1, 1}})).Configs[0]
	for name, want := range map[string]bool{"a": true, "tier.high": true, "high": false, "tier.top": false} {
		if got := (Protection{Queue: name}).Selects(c); got != want {
			t.Errorf("%s is selected: %v, want %v", name, got, want)
		}
	}

	c.Queues[2].Name = "tier.high"
	if (Protection{Queue: "tier.high"}).selectsTier(c, 10) {
		t.Error("the name of a queue selects a tier")
	}
}
