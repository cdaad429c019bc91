package plan

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
)

func TestTheTableOfTeamsDecidesWhichTeamsLose(t *testing.T) {
	team := func(name string, outcome answer.TeamOutcome, hoursAfter float64) answer.TeamChange {
		return answer.TeamChange{Team: name, Outcome: outcome,
			Today: answer.TeamFigures{JobDelaySeconds: new(3600.0)}, After: answer.TeamFigures{JobDelaySeconds: new(3600 * hoursAfter)}}
	}
	table := &answer.Teams{Changes: []answer.TeamChange{
		team("helped-by-nodes", answer.Gains, 0.5), team("level", answer.IsLevel, 1), team("always", answer.Loses, 2), team("only-after", answer.Loses, 3),
	}}
	loser := func(kind metrics.GroupKind, name string, hoursAfter float64) advise.Loser {
		return advise.Loser{Kind: kind, Name: name, Before: 1, After: hoursAfter}
	}
	onTodaysNodes := []advise.Loser{
		loser(metrics.ByQueue, "helped-by-nodes", 4), loser(metrics.ByQueue, "always", 4), loser(metrics.BySize, "64", 4), loser(metrics.ByTenant, "level", 4),
	}

	want := []advise.Loser{onTodaysNodes[1], onTodaysNodes[2], loser(metrics.ByQueue, "only-after", 3)}
	if got := withTeamsOf(table, metrics.ByQueue, onTodaysNodes); !slices.Equal(got, want) {
		t.Errorf("losers = %+v, want %+v", got, want)
	}
}
