package metrics

import "testing"

func TestASmallCauseRivalsOnlyASmallerShareOfNodes(t *testing.T) {
	for shares, want := range map[[2]float64]bool{{0.18, 0.35}: false, {0.18, 0.1}: true, {0.3, 0.45}: true} {
		w := RecordedWaiting{CauseShare: shares[0], NodesShare: shares[1]}
		if w.RivalsNodes() != want {
			t.Errorf("%+v: got %v", w, !want)
		}
	}
}
