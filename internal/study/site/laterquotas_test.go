package site

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
)

// logWithCut has 20 days. For the first ten, queue a runs a job of 16 GPUs and then, after that has ended, two of 8. From then
// on it submits two of 8, of which the second waits for some hours. Queue b always waits at 8 GPUs.
func logWithCut(laterWait int) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,queue\n"
	for day := range 20 {
		at := 24 * day
		if day < 10 {
			log += fmt.Sprintf("%d,2,16,0,a\n%[1]d,2,8,2,a\n%[1]d,2,8,2,a\n", at)
		} else {
			log += fmt.Sprintf("%d,2,8,0,a\n%d,2,8,%d,a\n", at, at+2-laterWait, laterWait)
		}
		log += fmt.Sprintf("%d,2,8,0,b\n%[1]d,2,8,2,b\n", at+12)
	}
	return log
}

// quotasOfA returns the GPUs that the calendar of the cluster as it was gives queue a, and its quota of today.
func quotasOfA(t *testing.T, s *Site) (history []int64, today int64) {
	t.Helper()
	resolved, err := s.Scenario()
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range resolved.AsItWas().Config.Calendar {
		history = append(history, entry.Quota[0].Amount/topology.Milli)
	}
	return history, quotas.GPUsOf(&resolved.Config.Queues[0]) / topology.Milli
}

func TestALoweredQuotaIsReplayedWithItsHistory(t *testing.T) {
	table := filepath.Join(t.TempDir(), "quotas.csv")
	if err := os.WriteFile(table, []byte("queue,gpus,from\na,8,10d\na,8,15d\nb,8,\na,16,\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, stated := range []string{"", "a=16,a=8@10d,b=8", table} {
		s := settle(t.Context(), t, logWithCut(2), Options{Policy: "backfill", Quotas: stated})
		if history, today := quotasOfA(t, s); !slices.Equal(history, []int64{16, 8}) || today != 8 {
			t.Errorf("quotas %q: a has had %v and has %d, want [16 8] and 8", stated, history, today)
		}
		if isGuessed := s.Shown.Lowered != ""; isGuessed != (stated == "") || s.Shown.Borrowing || s.Base.Facts.Has(notice.FactMisdatedQuotas) {
			t.Errorf("quotas %q: facts = %+v, want a guess only without stated quotas", stated, s.Base.Facts)
		}

		logged, _, err := record.AsLogged(s.Evaluator)
		if err == nil {
			err = record.SelectToday(logged, "backfill")
		}
		if err != nil {
			t.Fatal(err)
		}
		fit, err := record.FitOf(t.Context(), logged)
		if share := record.Audit(logged).QuotaShare; err != nil || !fit.Matches() || share < 0.99 {
			t.Errorf("quotas %q: match = %v with %.2f of the waiting at quotas (%v), want true and 1", stated, fit.Matches(), share, err)
		}
	}
}

func TestATeamThatOnlySubmitsLessKeepsItsPeak(t *testing.T) {
	s := settle(t.Context(), t, logWithCut(0), Options{Policy: "backfill"})
	if history, today := quotasOfA(t, s); history != nil || today != 16 {
		t.Errorf("a has had %v and has %d, want no history and 16", history, today)
	}
}

func TestTheLogContradictsAWrongDate(t *testing.T) {
	for stated, want := range map[string]bool{
		"a=16,a=8@10d,b=8":    false,
		"a=16,a=8@5d,b=8":     true,
		"a=16,a=8@15d,b=8":    true,
		"a=16,a=8@10d,b=8@5d": true,
	} {
		s := settle(t.Context(), t, logWithCut(2), Options{Policy: "backfill", Quotas: stated})
		if got := s.Base.Facts.Has(notice.FactMisdatedQuotas); got != want {
			t.Errorf("%s: contradicted = %v, want %v", stated, got, want)
		}
	}
}

func TestAPeriodHasTheQuotaOfItsEnd(t *testing.T) {
	for to, want := range map[string]int64{"9d": 16, "19d": 8} {
		s := settle(t.Context(), t, logWithCut(2), Options{Policy: "backfill", Quotas: "a=16,a=8@10d,b=8"}, periodField+".to="+to, "queues[a].quota.gpu=4")
		today, err := s.ResolveAsIs(s.Today())
		if err != nil {
			t.Fatal(err)
		}
		_, whatIf := quotasOfA(t, s)
		if got := quotas.GPUsOf(&today.Config.Queues[0]) / topology.Milli; got != want || whatIf != 4 {
			t.Errorf("up to %s: the quota goes from %d to %d, want from %d to 4", to, got, whatIf, want)
		}
	}
}

func TestAQuotaThatBeganAfterTheLogIsLeftOutAndNamed(t *testing.T) {
	for stated, want := range map[string]int64{"a=16,a=8@30d,b=8": 16, "a=16,a=8@10d,b=8": 8} {
		s := settle(t.Context(), t, logWithCut(2), Options{Policy: "backfill", Quotas: stated})
		if _, today := quotasOfA(t, s); today != want || s.Base.Facts.Has(notice.FactLaterQuotas) != (want == 16) {
			t.Errorf("%s: a has %d GPUs, with the facts %v; want %d, and a fact only on a later quota", stated, today, s.Base.Facts, want)
		}
	}
}
