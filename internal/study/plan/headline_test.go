package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestAnOutcomeHasTodaysSizeUnlessItsActionNamesThePurchase(t *testing.T) {
	for isDefault, want := range map[bool]string{true: "11 nodes (today you have 8)", false: "11 nodes"} {
		p := &Plan{DefaultTarget: isDefault, Purchase: &Option{}, Nodes: Nodes{Today: 8}, After: &Point{Nodes: 11}}
		if got := p.sizeAfter(); got != want {
			t.Errorf("default target %v: size = %q, want %q", isDefault, got, want)
		}
	}
}

func TestOnlyASizeThatMayMeetTheTargetIsWordedAsAPurchase(t *testing.T) {
	for low, want := range map[float64]int{60: 1, 600: 0} {
		larger := Option{Nodes: 3, Wait: audit.Range{Low: low, Expected: 900, High: 900}, Owned: size.Lots{{Name: "a100"}, {Name: "h100"}}}
		p := &Plan{Targets: []string{"p95<=2m"}, Bound: 120, Options: []Option{larger}, Sizes: []Option{{Nodes: 2}, larger}, Opening: &answer.Opening{}}
		if also := p.optionsStatement().also; len(also) != want {
			t.Errorf("with a low end of %gs: further sentences = %q, want %d", low, also, want)
		}
	}
}
