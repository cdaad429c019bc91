package answer

import "testing"

func TestTheChanceRoundsTheMarginDownAndEndsAt85Percent(t *testing.T) {
	for margin, want := range map[float64]float64{0: 0.5, 0.09: 0.5, 0.1: 0.7, 0.19: 0.7, 0.2: 0.8, 0.3: 0.85, 0.5: 0.85, 10: 0.85} {
		if got := ChanceOfMargin(margin); got != (Chance{want, want}) {
			t.Errorf("a margin of %g has the chance %+v, want %g", margin, got, want)
		}
	}
}

func TestEachSizeIsMeasuredAgainstThatWithHeadroom(t *testing.T) {
	buying := &Odds{Today: 25, Fewest: 30, WithHeadroom: 42, Headroom: 0.2} // a busier month has added 6 nodes
	for name, c := range map[string]struct {
		odds  *Odds
		nodes int
		want  Chance
	}{
		"nothing was measured":           {nil, 30, Chance{}},
		"too few":                        {buying, 29, Chance{}},
		"the fewest":                     {buying, 30, Chance{0.5, 0.5}},
		"a tenth more":                   {buying, 33, Chance{0.7, 0.7}},
		"short of a busier month":        {buying, 41, Chance{0.7, 0.7}},
		"with headroom":                  {buying, 42, Chance{0.8, 0.8}},
		"far more":                       {buying, 200, Chance{0.85, 0.85}},
		"today between the sizes":        {&Odds{Today: 12, Fewest: 10, WithHeadroom: 14, Headroom: 0.2}, 12, Chance{Low: 0.5}},
		"today far above the headroom":   {&Odds{Today: 50, Fewest: 10, WithHeadroom: 12, Headroom: 0.2}, 50, Chance{0.8, 0.8}},
		"spare nodes without a headroom": {&Odds{Today: 50, Fewest: 10, Headroom: 0.2}, 50, Chance{Low: 0.5}},
		"the smallest size of a sweep":   {&Odds{Fewest: 40, MayBeFewer: true}, 40, Chance{Low: 0.5}},
	} {
		if got := c.odds.Of(c.nodes); got != c.want {
			t.Errorf("%s: chance = %+v, want %+v", name, got, c.want)
		}
	}
}
