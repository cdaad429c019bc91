package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAPlanKeepsOnlyTheCaveatsOnSizesFromTodaysOn(t *testing.T) {
	excess := notice.List{notice.Doubt(notice.ExcessQuotas, "The quotas exceed the GPUs.")}
	for name, c := range map[string]struct {
		atPeaks int
		ofToday notice.List
		want    notice.Weight
	}{
		"fewer nodes":   {35, nil, notice.Background},
		"today's nodes": {50, excess, notice.MayReverse},
	} {
		f := &PolicyResult{
			Today:        &Today{Nodes: 48, point: &Point{Seeds: []Seed{{excessQuotas: c.ofToday}}}},
			sufficient:   &Point{Values: []string{"23"}},
			Alternatives: []Alternative{{Code: OtherPeaks, Nodes: &c.atPeaks, InsteadOf: 23}},
		}
		for _, n := range f.ForPlan(append(f.AlternativeNotes(), excess...)) {
			if n.Weight != c.want {
				t.Errorf("%s: the note %q has the weight %d, want %d", name, n.Code, n.Weight, c.want)
			}
		}
	}
}
