package record

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// An estimate scales the recorded wait by the ratio of two simulated ones. If one of them is a mean of replays, the other
// has to be one too, or the luck of today's first replay would count as a gain or a loss of every other cluster.

// FirstReplay returns the waits that the record corrects, as simulated once on the recorded cluster.
func (r *Record) FirstReplay() metrics.Values {
	names := slices.Sorted(maps.Keys(r.terms))
	return lists.Map(names, func(name string) metrics.Value { return metrics.Value{Name: name, Number: r.terms[name].today} })
}

// SetMeans takes the waits of FirstReplay as means of all replays.
func (r *Record) SetMeans(means metrics.Values) {
	r.meanToday = map[string]float64{}
	for name := range r.terms {
		if seconds, isFinite := means.Get(name); isFinite {
			r.meanToday[name] = toMillis(seconds)
		}
	}
}

// adoptMeans takes over the means of a stored match, since a changed scenario cannot replay the recorded cluster.
func (r *Record) adoptMeans(m *file.Match) {
	r.meanToday = map[string]float64{}
	for name := range r.terms {
		if mean, isStored := m.MeanToday[storedKey(name)]; isStored {
			r.meanToday[name] = float64(mean) / 1e9
		}
	}
}

// ForMeans returns the record whose estimates take a mean of replays. It accepts nil.
func (r *Record) ForMeans() *Record {
	if r == nil {
		return nil
	}
	other := *r
	other.terms = maps.Clone(r.terms)
	for name, seconds := range r.meanToday {
		t := other.terms[name]
		t.today = seconds
		other.terms[name] = t
	}
	return &other
}
