package size

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestARowShowsTheSeedThatMissesTheTarget(t *testing.T) {
	of := func(v float64) metrics.Values { return metrics.Values{{Name: metrics.Availability, Number: v}} }
	q := &Question{}
	q.Targets = []Target{{Metric: metrics.Availability, Op: ">=", Value: 0.99}}
	for enoughSeeds, want := range map[bool]string{true: "1.000", false: "1.000, worst seed 0.900"} {
		p := Point{Metrics: of(1), Low: of(0.9), High: of(1), Seeds: make([]Seed, 10), each: []bool{enoughSeeds}}
		if got := p.targetCell(q, metrics.Availability); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
