package size

import (
	"testing"
)

func TestTheNeededPointIsThatOfThePurchase(t *testing.T) {
	f := PolicyResult{Answer: []string{"9"}, Today: &Today{Nodes: 12}, Purchase: &Purchase{Headroom: 0.2, Today: 12, Difference: 8}}
	for _, nodes := range []string{"9", "12", "16", "20"} {
		f.Curve = append(f.Curve, Point{Values: []string{nodes}})
	}
	if got := f.Needed().Nodes(); got != 16 {
		t.Errorf("needed nodes = %d, want 16", got)
	}

	f.Purchase = nil
	if got := f.Needed(); got != nil {
		t.Errorf("without a purchase, %d nodes are needed, want none", got.Nodes())
	}
}
