package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
)

// In the log, only low is ever preempted.
func TestATargetOnATierDoubtsUnshownVictims(t *testing.T) {
	rows := "submit_hours,duration_hours,gpus,priority_class,recorded_wait_hours,recorded_attempts\n"
	for day := range 30 {
		rows += fmt.Sprintf("%d,6,8,low,0,preempted:0+3600|completed:7200+21600\n", 24*day)
		rows += fmt.Sprintf("%d,1,8,high,0,\n%d,1,8,normal,0,\n", 24*day+1, 24*day+12)
	}
	log := filepath.Join(t.TempDir(), "jobs.csv")
	if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		policy, tier string
		want         bool
	}{
		{"slurm", "high", true},
		{"slurm", "normal", false},
		{"backfill", "high", false},
	} {
		p, err := tryPlan(fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, keep: summary, matrix: {cluster.synthetic.hosts: [1, 2]},
  scenario: {cluster: {synthetic: {hosts: 1, gpus: 8}}, priorityClasses: {high: 3, normal: 2, low: 1}, policies: [%s],
    workload: {trace: {file: %q, priorities: tiers}}}}`, c.policy, log), "v1.0.0")
		if err != nil {
			t.Fatal(err)
		}
		if err := p.SetTargets(t.Context(), []string{"tier." + c.tier + ".p95<=10h"}); err != nil {
			t.Fatal(err)
		}

		dir := t.TempDir()
		run(t, p, Options{Dir: dir})
		if got := finish(t, p, dir).Warnings.Has(size.UnshownVictims); got != c.want {
			t.Errorf("%s under %s: doubt on the victims = %v, want %v", c.tier, c.policy, got, c.want)
		}
	}
}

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
		r.addTiersOfAdvice(&b)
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
	if got := r.todaysTiersBeside(advised); !reflect.DeepEqual(got, today) {
		t.Errorf("beside another cell: tiers = %+v, want %+v", got, today)
	}
	if got := r.todaysTiersBeside(answer.TiersIn("with 5m", today)); got != nil {
		t.Errorf("beside today's cell: tiers = %+v, want none", got)
	}
}
