package sweep

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestAnOpenChoiceWarnsOfTheQuotasThatItOffers(t *testing.T) {
	// Today's cell has the lowest job delay, and the larger quota the lowest work delay, so the headline offers both.
	for excess, want := range map[float64]int{16: 1, 0: 0} {
		work := map[string]float64{"1 1": 2, "1 2": 9, "2 1": 1, "2 2": 9}
		s := madeUpSweep([]Axis{axisOn("a", "1", "2"), axisOn("b", "1", "2")}, func(v map[string]string) float64 { return work[v["a"]+" "+v["b"]] })
		s.Today = &Today{At: []int{0, 0}}

		larger := &s.Cells[2]
		larger.ExcessQuota = excess
		lists.Find(larger.Metrics, func(v *metrics.Value) bool { return v.Name == metrics.JobDelay }).Number = 3 * 3600

		r := reviewOf(s)
		if !r.choices[0].headline.IsOpen() || r.Chosen != r.Base {
			t.Fatalf("chosen = %s, want an open choice that keeps today's", r.Chosen.Name)
		}
		if len(r.onQuotas) != want {
			t.Errorf("with an excess of %g GPUs, the sentences are %q, want %d", excess, r.onQuotas, want)
		}
	}
}

func TestTheHeadlineSaysOnceThatTheAdvisedQuotasTimeJobsOut(t *testing.T) {
	for timeouts, want := range map[float64]bool{9: true, 0: false} {
		s := madeUpSweep([]Axis{axisOn("a", "1", "2")}, func(v map[string]string) float64 { return map[string]float64{"1": 9, "2": 1}[v["a"]] })
		s.Today = &Today{At: []int{0}}

		larger := &s.Cells[1]
		larger.ExcessQuota = 16
		larger.outline = larger.Run()
		larger.outline.Setup = &metrics.Setup{QuotaSurplus: &hardware.QuotaSurplus{GPUs: 64, QuotaGPUs: 80}}
		for _, name := range []string{metrics.Requeues, "evictions.pods_ready", "window.quota_reserved_unused"} {
			larger.Metrics = append(larger.Metrics, metrics.Value{Name: name, Number: timeouts})
		}

		b := briefing{reviewOf(s)}.brief()
		isInHeadline := slices.Contains(b.Sentences, answer.Sentence{Role: answer.Reservation, Text: timeoutsSentence})
		if isStated := slices.Contains(b.Stated, notice.ExcessQuotas); isInHeadline != want || isStated != want {
			t.Errorf("with %g timeouts, the headline has them: %t, and the caveat is left out: %t, want %t", timeouts, isInHeadline, isStated, want)
		}
	}
}
