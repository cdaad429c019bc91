package ranking

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/reporttest"
	"github.com/gangplan/gangplan/internal/results/answer"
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

func TestAChangeIsNotBlamedForTodaysOverload(t *testing.T) {
	loaded := func(load float64) *Candidate {
		c := measuredAs("gang", 0, map[string]float64{"window.seconds": steadySeconds, "window.offered_load": load})
		return having(&c, "work.jobs", 1000)
	}
	for today, want := range map[float64]string{0.8: "is then overloaded", 1.2: "is overloaded either way"} {
		e := Effect{Before: EffectSide{Setup: loaded(today)}, After: EffectSide{Setup: loaded(1.5)}}
		if got := strings.Join(answer.Texts(e.Sentences(nil)), " "); !strings.Contains(got, want) {
			t.Errorf("a load of %v today: %q, want %q", today, got, want)
		}
	}
}
