package sweep

import (
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestTheLineOnTiersDescribesTheAdviceRatherThanAWhatIf(t *testing.T) {
	for _, hasWhatIf := range []bool{true, false} {
		s := madeUpSweep([]Axis{axisOn("checkpoint", "5m", "30m")}, func(values map[string]string) float64 {
			return map[string]float64{"5m": 5, "30m": 1}[values["checkpoint"]]
		})
		s.Today = &Today{At: []int{0}}
		r := reviewOf(s)
		setupsWith(r, "30m")[0].Runs[0].TierFigures = &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(60.0)}}}
		if hasWhatIf {
			r.Effect = ranking.NewEffect("no preemption", &r.Base.Candidate, &r.Base.Candidate)
		}

		var b answer.Brief
		briefing{r}.addTiersOfAdvice(&b)
		if isOfAdvice := b.Tiers.Figures != nil && strings.Contains(b.Tiers.Row, "30m"); isOfAdvice != hasWhatIf {
			t.Errorf("tiers = %+v, want those of the advice: %t", b.Tiers, hasWhatIf)
		}
	}
}

func TestTodaysTiersStandBesideThoseOfAnotherCell(t *testing.T) {
	s := madeUpSweep([]Axis{axisOn("checkpoint", "5m", "30m")}, func(map[string]string) float64 { return 1 })
	s.Today = &Today{At: []int{0}}
	r := reviewOf(s)
	today := &metrics.TierFigures{Waits: []metrics.TierWait{{P95: new(60.0)}}}
	setupsWith(r, "5m")[0].Runs[0].TierFigures = today

	advised := answer.TiersIn("with 30m", &metrics.TierFigures{})
	if got := (briefing{r}).todaysTiersBeside(advised); !reflect.DeepEqual(got, today) {
		t.Errorf("beside another cell: tiers = %+v, want %+v", got, today)
	}
	if got := (briefing{r}).todaysTiersBeside(answer.TiersIn("with 5m", today)); got != nil {
		t.Errorf("beside today's cell: tiers = %+v, want none", got)
	}
}
