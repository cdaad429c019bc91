package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheStoredRecommendationDecidesAndNotTheRanking(t *testing.T) {
	for minutes, want := range map[float64]string{40: "+ packing", 10: RecommendedRow} {
		today := fromToday("gang", metrics.DefaultStep, 50)
		after := metrics.Delays{WorkSeconds: 60 * minutes, JobSeconds: 60 * minutes}
		today.Setup.Step.Recommendation = &metrics.Recommendation{Changes: []string{"packing"}, After: after}

		steps := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 40), borrowingWithPacking(minutes)).steps
		isMarked := steps.mark() != nil
		if steps.Recommended.Name != want || isMarked == (want == RecommendedRow) {
			t.Errorf("after %v minutes, the row is %q; marked: %v", minutes, steps.Recommended.Name, isMarked)
		}
	}
}

func TestRunsWithoutAChoiceRecommendTheirBestRow(t *testing.T) {
	for minutes, want := range map[float64]string{29: "pack pods", 10: "pack pods and let the queues borrow"} {
		steps := besideKubernetes(fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, 30), borrowingWithPacking(minutes)).steps
		if steps.Recommendation.Action != want || steps.ForToday() != nil {
			t.Errorf("with a combination of %v minutes: %+v", minutes, steps.Recommendation)
		}
	}
}

func TestASmallGainHasNoPrice(t *testing.T) {
	for minutes, hasPrice := range map[float64]bool{40: false, 30: true} {
		steps := besideKubernetes(fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, minutes)).steps
		if price := steps.price(); (price != "") != hasPrice {
			t.Errorf("after %v minutes: %q", minutes, price)
		}
	}
}

func TestADeclinedSetupIsNamedOnlyIfItLooksBetter(t *testing.T) {
	for seconds, isNamed := range map[float64]bool{600: true, 3500: false, 9000: false} {
		declined := &metrics.Declined{Action: "pack pods", After: metrics.Delays{WorkSeconds: seconds}, Reason: metrics.MayBeChance}
		notes := DeclinedNotes(&metrics.Recommendation{After: metrics.Delays{WorkSeconds: 3600}, Declined: declined})
		if (notes != nil) != isNamed {
			t.Errorf("with %v s: %v", seconds, notes)
		}
	}
}
