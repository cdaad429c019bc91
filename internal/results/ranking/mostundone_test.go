package ranking

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestNoHeadlineGivesDelaysThatLeaveOutMostWork(t *testing.T) {
	for undone, want := range map[float64]bool{40: false, 60: true} {
		run := rowOf("volcano", "", "", 0)
		run.Metrics = slices.DeleteFunc(run.Metrics, func(v metrics.Value) bool { return v.Name == metrics.UndoneWork })
		run.Metrics = append(run.Metrics, metrics.Values{{Name: metrics.UndoneWork, Number: undone}, {Name: "work.submitted_gpu_hours", Number: 100}}...)
		delays := metrics.DelaysOf(run.Metrics)
		clause := mostWorkClause(delays)[1:] // a sentence has a capital

		for _, headline := range [][]string{
			Rank(ByPolicy([]metrics.Run{run})).decision(),
			answer.Texts(Decision{Recommendation: &metrics.Recommendation{Before: delays, After: delays}}.Statement().Sentences),
		} {
			if strings.Contains(headline[0], clause) != want {
				t.Errorf("with %v%% undone, the headline is %q", undone, headline)
			}
		}
	}
}
