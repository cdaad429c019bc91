package lookback

import (
	"maps"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A Burst is a few days whose jobs had most of the waiting of a far longer log.
type Burst struct {
	From    string  `json:"from,omitempty"` // the date of its first day, if the log has dates
	FromDay int     `json:"from_day"`       // counts from 0, as the days of the log do
	Days    int     `json:"days"`
	Share   float64 `json:"share_of_waiting"`
}

// burst returns the days in a row whose jobs waited most, among the jobs since some time. It is nil unless they had most of the waiting.
// The waits of a short log, or a few short waits, are no burst.
func (c *Collector) burst(site Site, from int64) *Burst {
	const days, leastDays, leastShare, leastMeanSeconds = 4, 14, 2.0 / 3, 60

	waits, jobs := map[int64]float64{}, 0
	for _, g := range c.groups {
		for _, j := range g.jobs {
			if j.at >= from && j.wait >= 0 {
				waits[(j.at-from)/day] += float64(j.wait / int64(time.Second)) // whole numbers add up alike in any order
				jobs++
			}
		}
	}
	all := lists.Sum(slices.Collect(maps.Values(waits)))
	if c.lastSubmission()-from < leastDays*day || all <= float64(jobs*leastMeanSeconds) {
		return nil
	}

	first, most := int64(0), 0.0
	for _, start := range slices.Sorted(maps.Keys(waits)) {
		var sum float64
		for i := range int64(days) {
			sum += waits[start+i]
		}
		if sum > most {
			first, most = start, sum
		}
	}
	if most < leastShare*all {
		return nil
	}

	b := &Burst{FromDay: int((from-site.Origin)/day + first), Days: days, Share: most / all}
	if !site.Start.IsZero() {
		b.From = site.dateOf(from + first*day)
	}
	return b
}
