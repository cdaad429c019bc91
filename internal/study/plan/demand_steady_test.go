package plan

import "testing"

func TestOnlyADemandWithoutARiseOrAWideSpreadIsSteady(t *testing.T) {
	for _, c := range []struct {
		weeks []float64
		want  bool
	}{
		{[]float64{52, 41, 36, 48}, true},
		{[]float64{40}, true},
		{[]float64{40, 41, 42, 50}, false},
		{[]float64{80, 60, 45, 40}, false},
	} {
		if got := isSteady(c.weeks); got != c.want {
			t.Errorf("isSteady(%v) = %v, want %v", c.weeks, got, c.want)
		}
	}
}
