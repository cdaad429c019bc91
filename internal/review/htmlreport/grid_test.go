package htmlreport

import (
	"math"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/study/sweep"
)

func TestAShadeOnlyRepeatsTheNumber(t *testing.T) {
	for name, c := range map[string]struct {
		texts  []string
		values []float64
		want   []int
	}{
		"one hopeless cell": {[]string{"1", "3", "100"}, []float64{1, 3, 100}, []int{0, 1, strongestShade}},
		"noise":             {[]string{"100", "103"}, []float64{100, 103}, []int{0, 0}},
		"equal texts":       {[]string{"1", "1", "2"}, []float64{0.6, 1.4, 2}, []int{0, 0, strongestShade}},
		"only zeros":        {[]string{"0", "0"}, []float64{0, 0}, []int{0, 0}},
		"words":             {[]string{"overload", "never", "5"}, []float64{math.NaN(), math.Inf(1), 5}, []int{noShade, noShade, 0}},
	} {
		if got := shadesOf(sweep.PageFigure{Texts: c.texts, Values: c.values}); !slices.Equal(got, c.want) {
			t.Errorf("%s: shades = %v, want %v", name, got, c.want)
		}
	}
}

func TestYesAndNoHaveOtherShades(t *testing.T) {
	words := sweep.PageFigure{Texts: []string{"no", "yes", "no"}, Values: slices.Repeat([]float64{math.NaN()}, 3)}
	if got := shadesOf(words); got[0] != got[2] || got[0] <= got[1] {
		t.Errorf("shades = %v, want a darker one for no", got)
	}
}
