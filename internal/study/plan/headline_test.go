package plan

import "testing"

func TestAnOutcomeHasTodaysSizeUnlessItsActionNamesThePurchase(t *testing.T) {
	for isDefault, want := range map[bool]string{true: "11 nodes instead of 8", false: "11 nodes"} {
		p := &Plan{DefaultTarget: isDefault, Purchase: &Option{}, Nodes: Nodes{Today: 8}, After: &Point{Nodes: 11}}
		if got := p.sizeAfter(); got != want {
			t.Errorf("default target %v: size = %q, want %q", isDefault, got, want)
		}
	}
}
