package prometheus

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/prometheus/common/model"
)

// span is a closed period.
type span struct{ from, to instant }

// sampling finds the scrape interval, and the periods in which any pod has samples.
type sampling struct {
	steps map[float64]int // series by the whole seconds between their last two samples
	spans []span          // merged and sorted after each piece
}

// usualInterval stands in, in seconds, while no series has two samples.
const usualInterval = 60

// interval returns the most common time between samples, in seconds.
func (c *sampling) interval() float64 {
	best := float64(usualInterval)
	for _, step := range slices.Sorted(maps.Keys(c.steps)) {
		if c.steps[step] > c.steps[best] {
			best = step
		}
	}
	return best
}

// tolerance is the longest time without a sample that is no gap: one scrape may fail.
func (c *sampling) tolerance() float64 { return 2.5 * c.interval() }

func (c *sampling) add(samples []model.SamplePair) {
	step := math.Inf(1)
	for i := 1; i < len(samples); i++ {
		step = min(step, sampledAt(samples[i])-sampledAt(samples[i-1]))
	}
	if last := len(samples) - 1; last > 0 {
		if c.steps == nil {
			c.steps = map[float64]int{}
		}
		c.steps[max(1, math.Round(sampledAt(samples[last])-sampledAt(samples[last-1])))]++
	}
	// The series is split at every irregular step. merge closes those that are within the tolerance.
	for i, s := range samples {
		at := sampledAt(s)
		if i > 0 && at-sampledAt(samples[i-1]) <= 2*step {
			c.spans[len(c.spans)-1].to = at
		} else {
			c.spans = append(c.spans, span{at, at})
		}
	}
}

func (c *sampling) merge() {
	slices.SortFunc(c.spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	var merged []span
	tolerance := c.tolerance()
	for _, s := range c.spans {
		if last := len(merged) - 1; last >= 0 && s.from-merged[last].to <= tolerance {
			merged[last].to = max(merged[last].to, s.to)
		} else {
			merged = append(merged, s)
		}
	}
	c.spans = merged
}

// gaps returns the parts of a period without samples.
func (c *sampling) gaps(period span) (gaps []span) {
	covered, tolerance := period.from, c.tolerance()
	for _, s := range append(slices.Clone(c.spans), span{period.to, period.to}) {
		if s.from-covered > tolerance {
			gaps = append(gaps, span{covered, s.from})
		}
		covered = s.to
	}
	return gaps
}

// scrapeJitter is by how many seconds two scrapes of a target may come closer than their interval. The
// shards of an exporter are scraped at any time within it.
const scrapeJitter = 0.25

// endsAt reports whether a sample is among the last before a gap or the end of the period, so that
// nothing shows what happened after it.
func (c *sampling) endsAt(sample instant, interval float64) bool {
	at, _ := slices.BinarySearchFunc(c.spans, sample, func(s span, t instant) int { return cmp.Compare(s.to, t) })
	return at == len(c.spans) || c.spans[at].to-sample < interval-scrapeJitter
}

// beginsAt reports whether a sample is among the first after a gap or the start of the period.
func (c *sampling) beginsAt(sample instant, interval float64) bool {
	at, _ := slices.BinarySearchFunc(c.spans, sample, func(s span, t instant) int { return cmp.Compare(s.to, t) })
	return at < len(c.spans) && sample-c.spans[at].from < interval-scrapeJitter
}
