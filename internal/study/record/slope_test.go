package record

import (
	"slices"
	"testing"
)

func TestAnUnsteadyP95DoesNotDecideTheMatch(t *testing.T) {
	for _, c := range []struct {
		name          string
		waiting       int     // of 1,000 logged jobs, each for two hours
		replayedShare float64 // of the logged mean wait
		want          Match
	}{
		{"few jobs waited", 55, 1, Good},
		{"few jobs waited, and the mean is far off", 55, 5, Poor},
		{"a tenth waited", 100, 1, Good},
		{"many jobs waited", 200, 1, Poor},
	} {
		waits := slices.Concat(make([]float64, 1000-c.waiting), slices.Repeat([]float64{7200}, c.waiting))
		mean := Statistic("mean", waits)
		log := Reference{waits: Waits{mean: &mean, p95: new(Statistic("p95", waits)), slope: slopeOf(waits)}}

		check := log.Grade(Waits{mean: new(c.replayedShare * mean), p95: new(0.0)})
		if check.Match != string(c.want) || (check.Slope != nil) != (c.waiting <= 100) {
			t.Errorf("%s: the match is %s with the slope %v, want %s", c.name, check.Match, check.Slope, c.want)
		}
	}
}
