package record

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

// An estimate shrinks the recorded wait by the ratio of two replays. If today's waits far longer than the log, a change of the scheduler
// may only mend that error, as when the site packs pods already. This file gives the change no credit for that.

// MayBeInPlace reports whether a site could have some changes although its scenario lacks them. That is not so if one lets jobs pass a
// limit, since a log shows whether they do. A change may be joined to its prerequisites, as in a scenario's record.changes.
func MayBeInPlace(changes []string) bool {
	for _, change := range changes {
		for name := range strings.SplitSeq(change, " + ") {
			if slices.Contains([]string{"borrowing", metrics.QuotasChange, metrics.UserLimitsChange}, name) {
				return false
			}
		}
	}
	return len(changes) > 0
}

// isOverstated reports whether the replays of the recorded cluster have too much of a wait for a good match.
func (r *Record) isOverstated(metric string) bool {
	t := r.terms[metric]
	if mean, hasMean := r.meanToday[metric]; hasMean {
		t.today = mean
	}
	return Pair{t.recorded, t.today}.TooLong()
}

// OverstatesSomeWait reports whether AfterChanges would alter an estimate. r may be nil.
func (r *Record) OverstatesSomeWait() bool {
	return r != nil && slices.ContainsFunc(slices.Collect(maps.Keys(r.terms)), r.isOverstated)
}

// WaitsOn is FirstReplay for the recorded cluster with other settings. The error is that of the run.
func (r *Record) WaitsOn(ctx context.Context, changed *scenario.Scenario) (metrics.Values, error) {
	outcome, err := replay(ctx, changed, changed.Config.Feedback, changed.Replays)
	if err != nil {
		return nil, err
	}
	waits := r.waitsIn(changed, outcome)

	var values metrics.Values
	for _, name := range slices.Sorted(maps.Keys(waits)) {
		values = append(values, metrics.Value{Name: name, Number: waits[name]})
	}
	return values, nil
}

// AfterChanges returns the record for changes that MayBeInPlace. first and means are their simulated waits on the recorded cluster, and
// are nil if those are unknown. An overstated wait is then scaled from that of the changes, and at least from the recorded one. So
// they gain only what they wait less than the log, and further nodes still shorten the recorded wait in proportion.
func (r *Record) AfterChanges(first, means metrics.Values) *Record {
	other := *r
	other.terms, other.meanToday, other.discounted = maps.Clone(r.terms), maps.Clone(r.meanToday), map[string]bool{}
	for name, t := range r.terms {
		if !r.isOverstated(name) {
			continue
		}
		baseline := func(today float64, changed metrics.Values) float64 {
			seconds, _ := changed.Get(name)
			return min(today, max(t.recorded, toMillis(seconds)))
		}

		t.today = baseline(t.today, first)
		other.terms[name], other.discounted[name] = t, true
		if mean, hasMean := r.meanToday[name]; hasMean {
			other.meanToday[name] = baseline(mean, means)
		}
	}
	return &other
}

// Discounts reports whether AfterChanges has given a metric another baseline than today's settings have. Sizes under the two
// then do not compare. r may be nil.
func (r *Record) Discounts(metric string) bool { return r != nil && r.discounted[waitBehind(metric)] }
