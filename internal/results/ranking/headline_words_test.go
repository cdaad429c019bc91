package ranking

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheWordsOnHeldGPUs(t *testing.T) {
	var got strings.Builder
	for _, heldByLevelRows := range [][]float64{{10, 20}, {200, 300}, {10, 100}, {10, 300}, {1, 2, 3, 4, 5, 100}} {
		rows := []*Candidate{having(replayedRow("loser", 300, 300), metrics.HeldHours, 100)}
		for i, held := range heldByLevelRows {
			rows = append(rows, having(replayedRow(fmt.Sprint("row", i), 100, 100), metrics.HeldHours, held))
		}

		w := headlineWriter{Headline: rankRows(rows...).headline}
		fmt.Fprintln(&got, heldByLevelRows, w.sideEffects())
	}
	reporttest.Golden(t, "held.golden", got.String())
}

func TestTheWordsOnTheTeamsThatLose(t *testing.T) {
	today := measuredAs("gang", 0, nil)
	today.Runs[0].Teams = []metrics.Team{{Name: "a"}, {Name: "b"}, {Name: "c"}}
	large := TeamLoss{"a", 3600, new(36_000.0)}
	slight := TeamLoss{"b", 40_000, new(43_000.0)}
	doubled := TeamLoss{"c", 600, new(1200.0)}

	var got strings.Builder
	for _, losers := range [][]TeamLoss{nil, {slight}, {slight, doubled}, {large, slight}, {large, slight, doubled}} {
		e := Effect{Before: EffectSide{Setup: &today}, Losers: losers}
		fmt.Fprintln(&got, strings.Join(e.onTeams(), " "))
	}
	reporttest.Golden(t, "teams.golden", got.String())
}

func TestTheLossOfGangNamesTheJobDelayOnlyIfThatAloneDecides(t *testing.T) {
	perPod := replayedRow("per-pod", 100, 100)
	for workMinutes, want := range map[float64]bool{100: true, 300: false} {
		gang := having(replayedRow("gang", 300, 300), metrics.WorkDelay, 60*workMinutes)

		got := measureOfLoss(gang, perPod) != ""
		if got != want {
			t.Errorf("work delay of %g minutes: names the job delay = %t, want %t", workMinutes, got, want)
		}
	}
}
