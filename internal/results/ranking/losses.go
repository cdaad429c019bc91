package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Loss is a group of jobs that one of the best candidates serves worse than another candidate
// does. Both means can hide such a group, for example a large job that is postponed again and again.
type Loss struct {
	Under   string            `json:"under"`   // the candidate
	Against string            `json:"against"` // the candidate that serves the group best
	Kind    metrics.GroupKind `json:"kind"`
	Name    string            `json:"name"`
	// Metric is the group's job delay in seconds, or its undone work in GPU-hours.
	Metric       string  `json:"metric"`
	Value        float64 `json:"value"`
	AgainstValue float64 `json:"against_value"`

	label, against string // the words for the group, and for the other candidate with its preposition
	isTenant       bool   // the log has the group as a tenant, even if it is a single user
}

// groupMeasures holds the measures of one group, by seed.
type groupMeasures struct {
	label          string
	delays, undone []float64
}

// TrimGroups drops the metrics of a run's groups that no ranking reads, for a caller with many runs.
func TrimGroups(r *metrics.Run) {
	for i := range r.Groups {
		g := &r.Groups[i]
		isUnread := func(v metrics.Value) bool {
			countsTier := g.Kind == metrics.ByPriority && v.Name == "work.jobs" // see TopTierColumn
			return v.Name != metrics.JobDelay && v.Name != metrics.UndoneWork && v.Name != metrics.QuotaGPUHours && !countsTier
		}
		g.Metrics = slices.Clone(slices.DeleteFunc(g.Metrics, isUnread))
	}
}

// groups returns the candidate's groups and users, except those that are the only one of their kind.
func (c *Candidate) groups() (keys []metrics.GroupKey, measures map[metrics.GroupKey]*groupMeasures) {
	measures = map[metrics.GroupKey]*groupMeasures{}
	ofKind := map[metrics.GroupKind]int{}
	for _, r := range c.Runs {
		for _, g := range slices.Concat(r.Groups, r.Users) {
			key := metrics.GroupKey{Kind: g.Kind, Name: g.Name}
			if measures[key] == nil {
				measures[key] = &groupMeasures{label: g.Label()}
				keys = append(keys, key)
				ofKind[g.Kind]++
			}
			m := measures[key]
			if v, ok := g.Metrics.Get(metrics.JobDelay); ok {
				m.delays = append(m.delays, v)
			}
			if v, ok := g.Metrics.Get(metrics.UndoneWork); ok {
				m.undone = append(m.undone, v)
			}
		}
	}
	return slices.DeleteFunc(keys, func(k metrics.GroupKey) bool { return ofKind[k.Kind] == 1 }), measures
}

// findLosses lists the losses under each of the best, the largest first.
func (f *Finding) findLosses() {
	keys := map[*Candidate][]metrics.GroupKey{}
	measures := map[*Candidate]map[metrics.GroupKey]*groupMeasures{}
	for _, c := range f.all {
		keys[c], measures[c] = c.groups()
	}
	for _, c := range f.best {
		tables := map[*Candidate]*answer.Teams{} // against each other candidate
		var losses []Loss
		for _, key := range keys[c] {
			var worst *Loss
			for _, other := range f.all {
				loss := lossAgainst(measures[c][key], measures[other][key])
				if loss != nil && loss.Metric == metrics.JobDelay && (key.Kind == metrics.ByQueue || key.Kind == metrics.ByTenant) {
					if _, isCompared := tables[other]; !isCompared {
						tables[other] = compareTeams(other, c)
					}
					if isSpared(key.Name, tables[other]) {
						continue
					}
				}
				if loss != nil && (worst == nil || byLoss(*loss, *worst) < 0) {
					loss.Under, loss.Against, loss.Kind, loss.Name = c.key(), other.key(), key.Kind, key.Name
					loss.against = other.under()
					worst = loss
				}
			}
			if worst == nil {
				continue
			}
			if worst.isTenant = key.Kind == metrics.ByTenant; worst.isTenant && TenantsAreUsers(c.Runs[0]) {
				worst.Kind, worst.label = metrics.ByUser, (&metrics.Group{Kind: metrics.ByUser, Name: key.Name}).Label()
			}
			losses = append(losses, *worst)
		}
		slices.SortStableFunc(losses, byLoss)
		f.Losses = append(f.Losses, losses...)
	}
}

// isSpared reports whether a table of teams, which may be nil, has a team that does not lose. That table alone decides who of
// the teams loses, so that no caveat contradicts it.
func isSpared(team string, table *answer.Teams) bool {
	return table != nil && slices.ContainsFunc(table.Changes, func(c answer.TeamChange) bool { return c.Team == team && c.Outcome != answer.Loses })
}

// TenantsAreUsers reports whether the teams of a run are its queues, and so none is a tenant of the log.
func TenantsAreUsers(r *metrics.Run) bool {
	return slices.ContainsFunc(r.Teams, func(t metrics.Team) bool {
		return t.Name != "" && r.Group(metrics.ByTenant, t.Name) == nil && r.Group(metrics.ByQueue, t.Name) != nil
	})
}

// Losses lists the groups that fare worse under one candidate than under another, the largest first. It leaves out the users,
// because a recommendation is chosen by these losses.
func Losses(under, against *Candidate) []Loss {
	return slices.DeleteFunc(LossesWithUsers(under, against), func(l Loss) bool { return l.Kind == metrics.ByUser && !l.isTenant })
}

// LossesWithUsers is Losses for a caveat.
func LossesWithUsers(under, against *Candidate) []Loss {
	f := &Finding{all: []*Candidate{under, against}, best: []*Candidate{under}}
	f.findLosses()
	return f.Losses
}

// lossAgainst returns nil unless a group fares worse than under another candidate. A shorter delay
// there does not count if it comes from leaving the group's work undone.
func lossAgainst(own, other *groupMeasures) *Loss {
	if other == nil {
		return nil
	}
	const rounding = 1 + 1e-12
	undone, otherUndone := stats.Mean(own.undone), stats.Mean(other.undone)
	delay, otherDelay := stats.Mean(own.delays), stats.Mean(other.delays)
	switch {
	case undone > otherUndone*rounding:
		return &Loss{Metric: metrics.UndoneWork, Value: undone, AgainstValue: otherUndone, label: own.label}
	case otherUndone > undone*rounding, own.delays == nil, other.delays == nil:
		return nil
	case delay > otherDelay && FarApart(delay, otherDelay):
		return &Loss{Metric: metrics.JobDelay, Value: delay, AgainstValue: otherDelay, label: own.label}
	}
	return nil
}

// byLoss orders undone work before delay, and then the larger difference first.
func byLoss(a, b Loss) int {
	if a.Metric != b.Metric && a.Metric == metrics.UndoneWork {
		return -1
	}
	if a.Metric != b.Metric {
		return 1
	}
	return cmp.Compare(b.Value-b.AgainstValue, a.Value-a.AgainstValue)
}
