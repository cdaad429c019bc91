package ranking

import (
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheStoredRecommendationDecidesAndNotTheRanking(t *testing.T) {
	for minutes, isOwnRow := range map[float64]bool{40: false, 10: true} {
		today := fromToday("gang", metrics.DefaultStep, 50)
		after := metrics.Delays{WorkSeconds: 60 * minutes, JobSeconds: 60 * minutes}
		today.Setup.Step.Recommendation = &metrics.Recommendation{Changes: []string{"packing"}, After: after}

		steps := besideKubernetes(today, fromToday("gang", metrics.PackingStep, 40), borrowingWithPacking(minutes)).steps
		if steps.Recommended.IsRecommendedRow != isOwnRow || !steps.briefRow(steps.Recommended).IsAdvised {
			t.Errorf("after %v minutes, the recommendation has a row of its own: %v, want %v", minutes, steps.Recommended.IsRecommendedRow, isOwnRow)
		}
	}
}

func TestStepsWithoutARecommendationAdviseNothing(t *testing.T) {
	slow, fast := stepRun{work: 50, job: 50}, stepRun{work: 10, job: 10}
	f := Rank(policiesWith(true, [...]stepRun{slow, fast, fast, fast, slow}))
	got := (&answer.Answer{Brief: Brief(f)}).Result()
	if got.Ruling.Kind != answer.Report || slices.ContainsFunc(got.Rows, func(row answer.Row) bool { return row.Advised }) {
		t.Errorf("the answer is %+v, want a report without an advised row", got)
	}
}

func TestTheRecommendationIsTheOnlyVerdictOfSteps(t *testing.T) {
	f := withPackingAdvised(fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, 30))
	if f.Outcome != "" || f.Best != nil || f.Beaten != nil {
		t.Errorf("the policies have the outcome %q, with %q against %q", f.Outcome, f.Best, f.Beaten)
	}

	got := (&answer.Answer{Brief: Brief(f)}).Result()
	if want := answer.ToDo("gang", []string{"packing"}, false); !reflect.DeepEqual(got.Ruling, want) || !got.Rows[1].Advised {
		t.Errorf("the answer is %+v, want %+v with its row", got, want)
	}
}

func TestASmallGainHasNoPrice(t *testing.T) {
	for minutes, hasPrice := range map[float64]bool{40: false, 30: true} {
		steps := withPackingAdvised(fromToday("gang", metrics.DefaultStep, 50), fromToday("gang", metrics.PackingStep, minutes)).steps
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
