package record

import "testing"

func TestTheWaitsOfTheWorkDecideBetweenTwoFits(t *testing.T) {
	fit := func(waits ...Pair) (f Fit) {
		for _, p := range waits {
			f.byPart = append(f.byPart, workPart{waits: p, work: 1})
		}
		return f
	}
	for name, c := range map[string]struct {
		withQuotas, pool Fit
		want             bool
	}{
		"the pool lacks the waiting":       {fit(Pair{5502, 5920}), fit(Pair{5502, 4}), true},
		"the quotas add far too much":      {fit(Pair{1200, 30000}), fit(Pair{1200, 500}), false},
		"one model makes up for the other": {fit(Pair{3600, 3600}, Pair{0, 60}), fit(Pair{3600, 0}, Pair{0, 3600}), true},
	} {
		if got := c.withQuotas.DelaysTheSameWork(c.pool); got != c.want {
			t.Errorf("%s: the quotas stay = %t, want %t", name, got, c.want)
		}
	}
}
