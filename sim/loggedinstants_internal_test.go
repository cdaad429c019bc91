package sim

import (
	"slices"
	"testing"
)

func TestTheApplyingRunExpectsEachFinishFromThePresentRate(t *testing.T) {
	const half = fullSpeed / 2
	for _, c := range []struct {
		rates []recordedRate
		want  []furtherFinish
		moved int64
	}{
		{[]recordedRate{{0, fullSpeed, true}, {40, half, false}}, []furtherFinish{{70, false}}, 70},
		{[]recordedRate{{0, half, true}, {60, fullSpeed, true}}, []furtherFinish{{140, true}}, -1},
		{[]recordedRate{{0, fullSpeed, true}, {20, half, false}, {80, fullSpeed, true}}, []furtherFinish{{70, false}, {120, true}}, -1},
	} {
		p := recordedProgress{rates: c.rates}
		p.Nanos = 100
		p.Work.AddProduct(70, fullSpeed)
		got, moved := p.furtherFinishes()
		if !slices.Equal(got, c.want) || moved != c.moved {
			t.Errorf("%v: finishes at %v, moved at %d; want %v and %d", c.rates, got, moved, c.want, c.moved)
		}
	}
}

func TestAStallIsSensitiveIfRoundingCanMoveANanosecond(t *testing.T) {
	for _, c := range []struct {
		weights kindWeights
		ns      int64
		want    bool
	}{
		{kindWeights{5}, 100, false},
		{kindWeights{3, 1}, 101, false},
		{kindWeights{3, 1}, 100, true}, // a quarter is just 25
		{kindWeights{1, 1}, 101, true}, // either may take the rest
	} {
		if got := c.weights.isSensitive(c.ns, 1e-12); got != c.want {
			t.Errorf("%d ns by %v: %t", c.ns, c.weights, got)
		}
	}
}
