package quotas

import (
	"slices"
	"testing"
)

func TestRoundedGainsAddUpToNoMoreThanTheNewGPUs(t *testing.T) {
	for _, c := range []struct{ gains, want []float64 }{
		{[]float64{32600, 17500, 13900}, []float64{32600, 17000, 13900}},
		{[]float64{32600, 17400, 14000}, []float64{32600, 17400, 14000}},
	} {
		got := slices.Clone(c.gains)
		if withoutSurplus(got); !slices.Equal(got, c.want) {
			t.Errorf("the gains %v become %v, want %v", c.gains, got, c.want)
		}
	}
}
