package size

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// Each day on two nodes, one job waits four hours for lack of nodes. Another waits nine hours if two small ones are spread, and
// the log gives it some hours.
func siteThatMaySpread(t *testing.T, recordedHours int) *study.Evaluator {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,10,4,0\n%[1]d,10,4,0\n%d,1,8,%d\n", 24*day, 24*day+1, recordedHours)
		log += fmt.Sprintf("%d,4,8,0\n%[1]d,4,8,0\n%[1]d,4,8,4\n", 24*day+12)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	const site = "cluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: log.csv, start: empty}\npolicies: [per-pod, gang-topology]\ntoday: per-pod"
	return &study.Evaluator{Base: parse(t, site), Dir: dir}
}

func TestAnotherSchedulerGetsNoCreditForTheErrorOfTodaysReplay(t *testing.T) {
	packs := func(s *scenario.Scenario) (*scenario.Scenario, error) {
		own := new(*s)
		return own, own.Select([]string{"gang-topology"})
	}
	for _, c := range []struct {
		recordedHours int
		target        string
		wantNodes     string
	}{
		{0, "p95<=210m", "3"}, // the site packs, and waits four hours
		{9, "p95<=6h", "2"},   // it spreads, and waits nine
	} {
		e := siteThatMaySpread(t, c.recordedHours)
		targets, err := ParseTargets([]string{c.target})
		if err != nil {
			t.Fatal(err)
		}
		q, err := Ask(nil, e, targets)
		if err != nil {
			t.Fatal(err)
		}
		q.OwnRange = true
		a, err := Find(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		if got := label(a.Policies[1].Answer); got != c.wantNodes {
			t.Errorf("%+v: %s needs %s nodes", c, a.Policies[1].Policy, got)
		}

		// A sweep judges today's nodes alike.
		by, err := NewEstimator(t.Context(), e, "per-pod", Terms{Targets: targets})
		if err == nil {
			by, err = by.Rescheduled(packs)
		}
		if err != nil {
			t.Fatal(err)
		}
		packed, err := packs(by.search.q.given)
		if err != nil {
			t.Fatal(err)
		}
		estimate, err := by.Of(t.Context(), packed, nil)
		if meets := estimate.Verdict == decide.Meets; err != nil || meets != (c.wantNodes == "2") {
			t.Errorf("%+v: estimate on today's nodes = %+v, with the error %v", c, estimate, err)
		}
	}
}
