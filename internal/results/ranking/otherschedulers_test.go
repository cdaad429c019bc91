package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Kueue with topology has delays of 20 minutes.
func TestWhetherNativeGangsNeedKueue(t *testing.T) {
	for _, c := range []struct {
		policy  string
		minutes float64
		ignores []string
		want    kueueNeed
	}{
		{"native-gang", 19, nil, kueueIsNotNeeded},
		{"native-gang", 21, nil, kueueIsUnclear},
		{"native-gang", 24, nil, kueueIsAhead},
		{"native-gang", 10, []string{"queue quotas"}, kueueKeepsQuotas},
		{"backfill", 21, nil, kueueIsNoQuestion},
	} {
		today := fromToday(c.policy, metrics.DefaultStep, c.minutes)
		today.Setup.Ignores = c.ignores
		if got, _ := besideKubernetes(today).steps.needOfKueue(); got != c.want {
			t.Errorf("%+v: need = %v", c, got)
		}
	}
}

// Kueue with topology has delays of 20 minutes.
func TestAFasterWhatIfIsAdvisedOrHasAnObjection(t *testing.T) {
	for _, c := range []struct {
		work, job float64 // today's, in minutes
		want      objection
	}{
		{40, 40, noObjection},
		{25, 25, gainsLittle},
		{10, 30, delaysWork},
		{30, 10, delaysJobs},
	} {
		today := fromToday("backfill", metrics.DefaultStep, c.work)
		for i := range today.Metrics {
			if today.Metrics[i].Name == metrics.JobDelay {
				today.Metrics[i].Number = 60 * c.job
			}
		}

		s := besideKubernetes(today).steps
		topology := s.whatIfs()[len(s.whatIfs())-1]
		if got := s.objectionTo(topology); got != c.want || s.FasterScheduler() == "" {
			t.Errorf("%+v: objection = %v, in the sentence %q", c, got, s.FasterScheduler())
		}
	}
}

func TestNoMoveToARowThatIgnoresARequiredTopology(t *testing.T) {
	for _, setting := range []string{notice.RequiredTopology, notice.SharedDomain} {
		s := besideKubernetes(fromToday("backfill", metrics.DefaultStep, 400)).steps
		if len(s.FasterWhatIfs()) == 0 {
			t.Fatal("no what-if is faster, even with all rules")
		}

		for _, c := range s.whatIfs() {
			c.setup().Ignores = []string{setting}
		}
		if faster := s.FasterWhatIfs(); len(faster) > 0 {
			t.Errorf("%q are advised, although they ignore %s", names(faster), setting)
		}
	}
}
