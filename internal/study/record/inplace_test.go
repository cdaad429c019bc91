package record

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

// daily returns a log on 40 nodes whose rows repeat for 120 days. They have %[1]d for the hour at which the day begins.
func daily(t *testing.T, rows, more string) *scenario.Scenario {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
	for day := range 120 {
		log += fmt.Sprintf(rows, 24*day)
	}
	return onFortyNodes(t, log, more)
}

func onFortyNodes(t *testing.T, log, more string) *scenario.Scenario {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	s, _, err := logIn(t, dir, "jobs.csv", "policies: [backfill]\n"+more).Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

const oneNodeOfQuota = "queues: [{name: a, quota: {gpu: 8}}]"

// twoJobs are two jobs of one node and two hours, of which the second is recorded to wait.
func twoJobs(waitSeconds int) string {
	return fmt.Sprintf("%%[1]d,2,8,0,a\n%%[1]d,2,8,%d,a\n", waitSeconds)
}

func TestQuotasAreExceededOnlyByMoreThanRounding(t *testing.T) {
	for wait, want := range map[int]bool{0: true, 6600: true, 7140: false, 7200: false} {
		if got := ExceedsQuotas(daily(t, twoJobs(wait), oneNodeOfQuota)); got != want {
			t.Errorf("after a wait of %d s: %v", wait, got)
		}
	}
}

func TestAFitSetsOneRunAgainstTheRecord(t *testing.T) {
	fitOf := func(wait int, queues string) Fit {
		fit, err := FitOf(t.Context(), daily(t, twoJobs(wait), queues))
		if err != nil {
			t.Fatal(err)
		}
		return fit
	}

	limited, pooled := fitOf(0, oneNodeOfQuota), fitOf(0, "")
	if limited.Matches() || !pooled.Matches() || !pooled.IsCloserThan(limited) || limited.IsCloserThan(pooled) {
		t.Error("jobs that never waited do not fit one pool")
	}
	if tooShort := fitOf(7200, ""); tooShort.Matches() || tooShort.DelaysWork() {
		t.Error("a run without the real waits matches or overstates them")
	}
}

// The job of the whole cluster waits for the first, and the last has room but does not pass it.
func TestWaitingInStrictOrderIsNoFloor(t *testing.T) {
	r, err := Of(t.Context(), daily(t, "%[1]d,4,8,0,a\n%[1]d,1,320,14400,a\n%[1]d,1,8,18000,a\n", ""), nil)
	if err != nil {
		t.Fatal(err)
	}
	if floor, _ := r.Floor(MetricOf("mean")); floor != 0 || !r.audit.InOrder {
		t.Errorf("more nodes leave %v s of %+v", floor, r.audit.Waiting)
	}
}

func TestAPeakCountsOnlyIfJobsWaitedAtIt(t *testing.T) {
	const other = "%[1]d,1,16,0,b\n"
	if peaks := PeaksOf(daily(t, twoJobs(7200)+other, "")); peaks == nil || !slices.Equal(peaks.WaitedAt, []string{"a=8"}) {
		t.Errorf("after waits at a peak: %v", peaks)
	}
	if peaks := PeaksOf(daily(t, twoJobs(600)+other, "")); peaks != nil {
		t.Errorf("after waits below the peak: %v", peaks)
	}
}

// The replay has the second job's wait in both logs. In one, that job really lacked nodes, and in the other it had room.
func TestTheLogRefutesAShortWaitOnMoreNodes(t *testing.T) {
	for _, c := range []struct {
		rows      string
		isRefuted bool
	}{
		{"%[1]d,2,320,0,a\n%[1]d,2,8,7200,a\n", false},
		{"%[1]d,2,320,14400,a\n%[1]d,2,8,0,a\n", true},
	} {
		s := daily(t, c.rows, "")
		today, err := replay(t.Context(), s, false, 1)
		if err != nil {
			t.Fatal(err)
		}
		if wait, err := RealP95(t.Context(), s, today, 0); err != nil || (wait != nil) != c.isRefuted {
			t.Errorf("%q: %+v", c.rows, wait)
		}
	}
}

func TestLongWaitsOfLargeJobsRefuteAWorkDelay(t *testing.T) {
	s := daily(t, "%[1]d,10,160,36000,a\n%[1]d,1,1,0,a\n", "")
	for hours, want := range map[float64]bool{5: true, 8: false, 20: false} {
		run := &metrics.Run{Metrics: metrics.Values{{Name: metrics.WorkDelay, Number: 3600 * hours}}}
		if understatesWorkDelay(s, run) != want {
			t.Errorf("with a work delay of %v hours: %v", hours, !want)
		}
	}
}

func TestOnlyAFewTeamsHavePeaks(t *testing.T) {
	for _, c := range []struct {
		column, other string
		others        int
		wantPeaks     bool
	}{{"team", "b", 1, true}, {"team", "b", 30, false}, {"user", "b", 1, false}, {"team", "b=", 1, true}} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_seconds," + c.column + "\n"
		for day := range 120 {
			log += fmt.Sprintf(twoJobs(7200), 24*day) + fmt.Sprintf("%d,1,16,0,%s%d\n", 24*day, c.other, day%c.others)
		}
		if peaks := PeaksOf(onFortyNodes(t, log, "")); (peaks != nil) != c.wantPeaks {
			t.Errorf("%+v: %v", c, peaks)
		}
	}
}

// Only one job in thirty would wait for the quota, but it has most of the work.
func TestTheWaitsOfLargeJobsCountByTheirWork(t *testing.T) {
	rows := strings.Repeat("%[1]d,0.01,0.1,0,a\n", 28) + "%[1]d,0.3,4,0,a\n%[1]d,8,8,0,a\n"
	for more, want := range map[string]bool{oneNodeOfQuota: true, "": false} {
		fit, err := FitOf(t.Context(), daily(t, rows, more))
		if err != nil || !fit.Matches() || fit.DelaysWork() != want {
			t.Errorf("with %q: %+v, %v", more, fit.byWork, err)
		}
	}
}

func TestAPurchaseKeepsInferredQuotasAsItsPremise(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_hours,duration_hours,gpus,queue\n0,1,8,a\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	e, err := WithoutGuessedQuotas(logIn(t, dir, "jobs.csv", oneNodeOfQuota+"\nfacts: [{code: inferred-quotas, value: a=8}]"))
	if err != nil || e.Base.Queues == nil || SitePremises(e.Base) == nil {
		t.Fatalf("%+v, %v", e.Base, err)
	}
	if err := StateQuotas(e, "a=16"); err != nil || SitePremises(e.Base) != nil {
		t.Errorf("stated quotas do not replace them: %+v, %v", e.Base, err)
	}
}

// The real scheduler took the long job of queue a first, so the other waited longer than in the replay.
func TestWaitingAtAStatedQuotaIsNoFloor(t *testing.T) {
	const rows = "%[1]d,2,8,14400,a\n%[1]d,4,8,0,a\n%[1]d,1,8,0,b\n"
	r, err := Of(t.Context(), daily(t, rows, "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]"), nil)
	if err != nil {
		t.Fatal(err)
	}
	if floor, _ := r.Floor(MetricOf("p95")); floor != 0 || !r.Pair("p95").TooShort() {
		t.Errorf("larger quotas leave %v s of %+v", floor, r.Pair("p95"))
	}
}

// For a month, only 30 of the 40 nodes run, and the second job waits for the first.
func TestWaitingInADrainIsNoFloor(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 120 {
		wait := 0
		if day/30 == 2 {
			wait = 7200
		}
		log += fmt.Sprintf("%d,2,240,0\n%[1]d,2,48,%d\n", 24*day, wait)
	}

	r, err := Of(t.Context(), onFortyNodes(t, log, ""), nil)
	if err != nil {
		t.Fatal(err)
	}
	if floor, _ := r.Floor(MetricOf("mean")); floor != 0 || r.audit.Waiting.Held < 0.9 {
		t.Errorf("more nodes leave %v s of %+v", floor, r.audit.Waiting)
	}
}

// Once a month, four jobs of the whole cluster wait through an outage of four hours, and then for each other.
func TestMoreNodesMayNotEndTheBacklogOfAnOutage(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 120 {
		log += fmt.Sprintf("%d,1,320,0\n", 24*day+20)
		for job := 0; day%30 == 10 && job < 4; job++ {
			log += fmt.Sprintf("%d,1,320,%d\n", 24*day+job, 4*3600)
		}
	}

	r, err := Of(t.Context(), onFortyNodes(t, log, ""), nil)
	if err != nil {
		t.Fatal(err)
	}
	if mean := r.terms[MetricOf("mean")]; mean.floor < 0.9*mean.recorded || mean.lowFloor >= mean.floor {
		t.Errorf("%+v", mean)
	}
}

// Each day, eight jobs of a tenth of the cluster arrive. Only seven ever run at once, so the last waits.
func TestMoreNodesMayEndTheWaitingBelowALastingCeiling(t *testing.T) {
	rows := strings.Repeat("%[1]d,2,32,0,\n", 7) + "%[1]d,2,32,7200,\n"
	r, err := Of(t.Context(), daily(t, rows, ""), nil)
	if err != nil {
		t.Fatal(err)
	}
	if mean := r.terms[MetricOf("mean")]; !r.audit.WastesGPUs() || mean.floor != mean.recorded || mean.lowFloor != 0 {
		t.Errorf("%+v", mean)
	}
}

// Forty small jobs spread over all nodes, and keep a whole-node job waiting. The site's job waited half as long again.
func TestWaitingBesideSpreadPodsIsNoSureFloor(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 20 {
		log += strings.Repeat(fmt.Sprintf("%d,5,1,0\n", 24*day), 40) + fmt.Sprintf("%d,1,8,21600\n%d,1,320,0\n", 24*day+1, 24*day+12)
	}
	for policy, want := range map[string]bool{"per-pod": true, "backfill": false} {
		s := onFortyNodes(t, log, "")
		if err := s.Select([]string{policy}); err != nil {
			t.Fatal(err)
		}
		r, err := Of(t.Context(), s, nil)
		if err != nil {
			t.Fatal(err)
		}
		if mean := r.terms[MetricOf("mean")]; r.HasHoldsOfLog() != want || mean.floor == 0 || (mean.lowFloor == 0) != want {
			t.Errorf("under %s: %+v", policy, mean)
		}
	}
}

func TestTheErrorByJobTellsWhoWaited(t *testing.T) {
	for rows, isExact := range map[string]bool{twoJobs(7200): true, "%[1]d,2,8,7200,a\n%[1]d,2,8,0,a\n": false} {
		fit, err := FitOf(t.Context(), daily(t, rows, oneNodeOfQuota))
		if err != nil || !fit.Matches() || (fit.jobError < 1) != isExact {
			t.Errorf("%q: %v, %v", rows, fit.jobError, err)
		}
	}
}

func TestWhatShowsAChangeInPlace(t *testing.T) {
	fitOf := func(hours, jobError float64) Fit {
		recorded, simulated := 4*3600.0, hours*3600
		return Fit{log: Reference{waits: Waits{mean: &recorded, p95: &recorded}}, waits: Waits{mean: &simulated, p95: &simulated},
			byWork: Pair{recorded, simulated}, jobError: jobError}
	}
	for name, c := range map[string]struct {
		without, with Fit
		want          bool
	}{
		"both match on average":    {fitOf(4.5, 10), fitOf(4, 1), true},
		"other jobs wait":          {fitOf(4.5, 10), fitOf(4, 10), false},
		"half of the gain is real": {fitOf(6, 10), fitOf(2, 6), false},
		"the site beats both":      {fitOf(8, 10), fitOf(5, 11), true},
		"only single jobs differ":  {fitOf(4.05, 10), fitOf(4, 2), true},
		"minutes are left to gain": {fitOf(4.1, 10), fitOf(3.95, 2), true},
		"too few nodes":            {fitOf(40, 10), fitOf(20, 6), false},
	} {
		if got := c.with.ShowsChangeInPlace(c.without); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestOnlyACloserRunRulesOutAChangeThatGains(t *testing.T) {
	without := Fit{byWork: Pair{Predicted: 1000}, jobError: 10}
	for _, c := range []struct {
		wait, jobError float64
		want           bool
	}{{500, 11, true}, {500, 13, false}, {850, 11, true}, {950, 11, false}, {1500, 11, false}, {950, 8, true}} {
		with := Fit{byWork: Pair{Predicted: c.wait}, jobError: c.jobError}
		if got := with.LeavesChangeInDoubt(without); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

// kueueObjects has a ClusterQueue of one node with two LocalQueues, and another that is never full. %s adds fields to the first.
const kueueObjects = `
flavors: [{name: any}]
queues:
  - {name: team, resourceGroups: [{flavors: [{name: any, quota: {gpu: 8}}]}]%s}
  - {name: other, resourceGroups: [{flavors: [{name: any, quota: {gpu: 80}}]}]}
localQueues: [{name: a, clusterQueue: team}, {name: b, clusterQueue: team}, {name: c, clusterQueue: other}]
`

func TestTheAuditKnowsTheHardQuotasOfClusterQueues(t *testing.T) {
	const rows = "%[1]d,2,8,0,a\n%[1]d,2,8,7200,b\n%[1]d,9,16,0,c\n"
	for fields, want := range map[string]int64{"": 8000, ", cohort: all": 0} {
		s := daily(t, rows, fmt.Sprintf(kueueObjects, fields))
		log, _ := recordedLog(s, byTeam)
		first, second := log.Jobs[0], log.Jobs[1]
		if first.Quota != want || second.Quota != want {
			t.Errorf("with %q: quotas = %d and %d, want %d", fields, first.Quota, second.Quota, want)
		}
		if want > 0 && first.Queue != second.Queue {
			t.Errorf("queues = %s and %s, want one for both LocalQueues", first.Queue, second.Queue)
		}
	}
}

func TestLocalQueuesExceedTheirQuotaTogether(t *testing.T) {
	for wait, want := range map[int]bool{0: true, 7200: false} {
		rows := fmt.Sprintf("%%[1]d,2,8,0,a\n%%[1]d,2,8,%d,b\n", wait)
		if got := ExceedsQuotas(daily(t, rows, fmt.Sprintf(kueueObjects, ""))); got != want {
			t.Errorf("after a wait of %d s: exceeded = %v, want %v", wait, got, want)
		}
	}
}
