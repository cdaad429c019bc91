package metrics

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/tier"
)

func TestAMetricTakesATierByItsName(t *testing.T) {
	run := &Run{
		Groups:      []Group{{Kind: ByPriority, Name: "-1", Metrics: Values{{Name: "wait.p95_seconds", Number: 60}}}},
		TierFigures: &TierFigures{Waits: []TierWait{{Tier: tier.Tier{Priority: -1, Names: []string{"low.v2"}}}}},
	}
	for _, word := range []string{"tier.low.v2.p95", "partition.low.v2.wait.p95_seconds", "tier.-1.p95", "priority.-1.wait.p95_seconds"} {
		name := SpellOutTier(word)
		err := Resolve([]string{name}, run)
		if got, _ := run.Metrics.Get(name); err != nil || got != 60 {
			t.Errorf("%s = %g with the error %v, want 60", word, got, err)
		}
	}

	if err := Resolve([]string{SpellOutTier("tier.gold.p95")}, run); err == nil || !strings.Contains(err.Error(), "low.v2") {
		t.Errorf("error = %v, want the real tier in it", err)
	}

	err := CheckGroups([]string{SpellOutTier("tier.gold.p95")}, []GroupNames{{}})
	if err == nil || !strings.Contains(err.Error(), "priorityClasses") {
		t.Errorf("error = %v, want the way to state tiers in it", err)
	}
}
