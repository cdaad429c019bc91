package lookback

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/model/recorded"
)

func TestOnlyAFewDaysWithMostOfTheWaitingAreABurst(t *testing.T) {
	for name, c := range map[string]struct {
		days   int64
		waitOn func(day int64) int64 // in days
		want   *Burst
	}{
		"a burst":      {30, func(d int64) int64 { return map[int64]int64{3: 1, 10: 4, 13: 5}[d] }, &Burst{FromDay: 10, Days: 4, Share: 0.9}},
		"steady waits": {30, func(int64) int64 { return 1 }, nil},
		"no waits":     {30, func(int64) int64 { return 0 }, nil},
		"a short log":  {7, func(d int64) int64 { return map[int64]int64{3: 1}[d] }, nil},
	} {
		var all Collector
		for d := range c.days {
			j := job("a", 8, d, c.waitOn(d), 1)
			all.Add(&j, recorded.LogOf(&j))
		}
		if got := all.Stored(Site{}, "").Burst; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: burst = %+v, want %+v", name, got, c.want)
		}
	}
}
