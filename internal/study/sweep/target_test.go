package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/size"
)

// sweepForTarget sweeps two nodes along one axis. target may be "".
func sweepForTarget(t *testing.T, workload, axis, target string) *Sweep {
	t.Helper()
	return sweepForTargets(t, fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, matrix: {%s},
  scenario: {cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [backfill], workload: %s}}`, axis, workload), strings.Fields(target))
}

func TestALogThatSizeRefusesGetsNoSize(t *testing.T) {
	log := "submit_hours,duration_hours,gpus\n"
	for hour := range 10 {
		log += strings.Repeat(fmt.Sprintf("%d,1,8\n", hour), 3)
	}
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, target := range []string{"p95<=30m", ""} {
		s := sweepForTarget(t, fmt.Sprintf("{trace: %q}", path), "nodes: [2, 4]", target)
		if v := verdictsOf(s)[0]; s.Refusal == nil || s.Refusal.Obstacle != size.TooShort || v.Chosen != "" || len(v.Values) != 2 {
			t.Errorf("target %q: refusal = %+v and verdict = %+v, want a short log, two rows and no size", target, s.Refusal, v)
		}
	}
}

func TestTheLargestDemandThatMeetsTheTargetIsNamed(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const jobs = "{jobs: [{id: a, gpus: 8, duration: 1h, count: 40, submitEvery: 1h}]}"
	for axis, want := range map[string]string{"scale.load: [1, 1.5, 3]": "1.5", `"workload.jobs[0].submitEvery": [20m, 40m, 1h]`: "40m"} {
		if got := verdictsOf(sweepForTarget(t, jobs, axis, "p95<=30m"))[0].Chosen; got != want {
			t.Errorf("%s: chosen = %q, want %q", axis, got, want)
		}
	}
}

func TestAVerdictQuotesTheTargetThatIsMissed(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const jobs = `{jobs: [{id: a, tenant: often, gpus: 1, duration: 10m, count: 80, submitEvery: 1h},
  {id: b, tenant: rare, gpus: 8, duration: 2h, count: 3, submit: 30h, submitEvery: 1m}]}`
	const met, missed = "p50<=1h", "tenant.rare.wait.p95_seconds<=10m"

	for _, axis := range []string{"nodes: [1, 2]", "scale.load: [1, 1.5]"} {
		s := sweepForTarget(t, jobs, axis, met+" "+missed)
		wantInBrief(t, verdictsOf(s)[0].Sentence, "rare")
	}
}

func TestOnlyAnEstimateOfSeveralSeedsIsAMedian(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for arrivals, want := range map[string]bool{"": false, ", arrivals: random": true} {
		workload := "{jobs: [{id: a, gpus: 8, duration: 1h, count: 10, submitEvery: 1h" + arrivals + "}]}"
		s := sweepForTarget(t, workload, "nodes: [2, 3]", "p95<=30m")
		if got := s.Review(s.AllCells()).sizeMeasure().IsMedian; got != want {
			t.Errorf("%s: median = %v, want %v", workload, got, want)
		}
	}
}

func TestMadeUpJobsAreJudgedOnTheSeedsOfSize(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const jobs = "{jobs: [{id: a, gpus: 8, duration: 1h, count: 10, submitEvery: 1h, arrivals: random}]}"
	for axes, want := range map[string][2]int{"nodes: [2, 3]": {9, 10}, "nodes: [2, 3], seed: [1, 2, 3]": {3, 3}} {
		e := sweepForTarget(t, jobs, axes, "p95<=30m").Estimates[0]
		if got := [2]int{e.SeedsNeeded, e.Seeds}; got != want {
			t.Errorf("%s: needed and all seeds = %v, want %v", axes, got, want)
		}
	}
}

func TestTheWorkOfAServiceAfterThePeriodIsNoOverload(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const jobs = "{jobs: [{id: a, gpus: 8, duration: %s, count: 200, submitEvery: 4h, arrivals: random}, {id: serve, gpus: 8, duration: 365d}]}"
	for duration, want := range map[string]bool{"1h": false, "20h": true} {
		s := sweepForTarget(t, fmt.Sprintf(jobs, duration), "nodes: [2, 3], seed: [1]", "p95<=30m")
		if got := (caveats{s.Review(s.AllCells())}).notes().Has(notice.Overloaded); got != want {
			t.Errorf("jobs of %s: overloaded = %v, want %v", duration, got, want)
		}
	}
}

func TestOnlyALogOfSomePeriodMayHaveABusierMonth(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for hoursApart, want := range map[int]bool{0: false, 24: true} {
		rows := "submit_hours,duration_hours,gpus\n"
		for i := range 40 {
			rows += strings.Repeat(fmt.Sprintf("%d,1,1\n", i*hoursApart), 20)
		}
		log := filepath.Join(t.TempDir(), "log.csv")
		if err := os.WriteFile(log, []byte(rows), 0o666); err != nil {
			t.Fatal(err)
		}

		s := sweepForTarget(t, fmt.Sprintf("{trace: {file: %q}}", log), "cluster.synthetic.hosts: [2, 100]", "max<=1m")
		if got := (caveats{reviewOf(s)}).busierMonthNotes() != nil; got != want {
			t.Errorf("jobs %d hours apart: has the note = %v, want %v", hoursApart, got, want)
		}
	}
}
