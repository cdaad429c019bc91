package plan

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/size"
)

// losersByTable returns the Losers of a plan, with those teams that lose by its table of teams and with no others.
//
// The advice has found its losers on today's nodes, whereas the table also has the purchase. Changes that the decision does not need
// are in no table, and so keep their losers.
func (s *steps) losersByTable(p *Plan) []advise.Loser {
	table := size.CompareTeams(p.Today.Teams, p.TeamsAfter, p.Log)
	if table == nil || len(p.Changes) > 0 && !p.MakesChanges() {
		return p.Losers
	}

	kind := metrics.ByQueue
	isTenant := func(c answer.TeamChange) bool {
		return slices.ContainsFunc(s.advice.Setups, func(r metrics.Run) bool { return r.Group(metrics.ByTenant, c.Team) != nil })
	}
	if slices.ContainsFunc(table.Changes, isTenant) {
		kind = metrics.ByTenant
	}
	return withTeamsOf(table, kind, p.Losers)
}

// withTeamsOf returns some losers without the teams that a table spares, and with all that lose by it. Those it adds get a kind.
func withTeamsOf(table *answer.Teams, kind metrics.GroupKind, losers []advise.Loser) []advise.Loser {
	const hour = 3600
	agreed := append([]advise.Loser{}, losers...)
	for _, c := range table.Changes {
		isTeam := func(l advise.Loser) bool {
			return l.Name == c.Team && (l.Kind == metrics.ByQueue || l.Kind == metrics.ByTenant)
		}
		switch {
		case c.Outcome != answer.Loses:
			agreed = slices.DeleteFunc(agreed, isTeam)
		case c.Rise() > 0 && !slices.ContainsFunc(agreed, isTeam):
			agreed = append(agreed, advise.Loser{Kind: kind, Name: c.Team, Before: *c.Today.JobDelaySeconds / hour, After: *c.After.JobDelaySeconds / hour})
		}
	}
	return agreed
}
