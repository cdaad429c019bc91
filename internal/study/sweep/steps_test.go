package sweep

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// Four small pods are spread over up to four nodes, so that without packing a whole-node job needs a fifth.
const spreadPods = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, waitForPodsReady: {},
  workload: {jobs: [{id: small, count: 4, gpus: 1, duration: 10h}, {id: whole, submit: 5m, gpus: 8, duration: 1h}]}}`

// storedSweep sweeps a scenario, and reads the result back.
func storedSweep(t *testing.T, scenario string, vary ...string) *Sweep {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	base, err := file.Parse("test", []byte(scenario))
	check(err)
	axes, err := matrix.StudyOf(base, ".", vary)
	check(err)
	axes.Keep = "summary"
	dir := t.TempDir()
	_, err = RunStudy(t.Context(), axes, dir, nil)
	check(err)
	s, err := Read(dir)
	check(err)
	return s
}

func briefOfSteps(t *testing.T, scenario string, vary ...string) string {
	t.Helper()
	var brief strings.Builder
	err := storedSweep(t, scenario, vary...).write(&brief, "brief")
	if err != nil {
		t.Fatal(err)
	}
	return brief.String()
}

func TestJobsThatNeverFitAreNoSignOfRoom(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: backfill,
  workload: {jobs: [{id: job, gpus: 8, duration: 2h}, {id: large, submit: 9h, pods: 3, gpusPerPod: 8, duration: 1h}]}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,3,4"), "Some jobs never finish on 2 nodes.", "With 1 more node")

	roomy := strings.Replace(site, "hosts: 2", "hosts: 4", 1)
	wantInBrief(t, briefOfSteps(t, roomy, "nodes=2,3,4,5"), "On 3 nodes, the work delay stays at 0s", "2 11% undone undone")
}

// Each job really waited for five hours on an idle cluster.
func TestASweepLeadsWithTheRealWaitingThatItLacks(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n0,900000,8,0\n"
	for i := range 80 {
		log += fmt.Sprintf("%d,3600,1,18000\n", i*3*3600)
	}
	log += "950000,3600,16,0\n"
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log.csv}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,3"), "Find out why jobs waited", "3 33% unknown", "cannot tell whether more nodes would help", "Match: Poor")
}

func TestAPolicyWithoutARowHasNoCaveat(t *testing.T) {
	withQuota := strings.Replace(spreadPods, "steps:", "queues: [{name: default, quota: {gpu: 16}}], steps:", 1)
	for _, axis := range []string{"nodes=2,5", "seed=1,2"} {
		brief := briefOfSteps(t, withQuota, axis)
		if strings.Contains(brief, "per-pod") {
			t.Error(brief)
		}
	}
}

func TestStepsReplaceTheRankingOfPolicies(t *testing.T) {
	s := storedSweep(t, spreadPods, "nodes=2,5")
	f, err := s.Finding(s.AllCells())
	if err != nil {
		t.Fatal(err)
	}
	got := strings.Join(f.Sentences, " ")
	if !strings.Contains(got, briefing{f.Review}.worthRemark()) || f.Review.gain() == nil || regexp.MustCompile(`wins|lose|trade-off`).MatchString(got) {
		t.Error(got)
	}
}

func TestASizeThatIsStillBehindDoesNotBoundTheWorth(t *testing.T) {
	delays := func(work, job float64) *ranking.Candidate {
		values := metrics.Values{{Name: "work.jobs", Number: 9}, {Name: metrics.WorkDelay, Number: 60 * work}, {Name: metrics.JobDelay, Number: 60 * job}}
		return &ranking.Candidate{Runs: []*metrics.Run{{Metrics: values}}}
	}
	for earlier, want := range map[*ranking.Candidate]bool{delays(105, 105): true, delays(105, 100): true, delays(100.5, 90): false, delays(200, 100): true} {
		if behind(delays(100, 100), bothDelays...)(&Setup{Candidate: *earlier}) != want {
			t.Errorf("%v: want %v", earlier.Runs[0].Metrics, want)
		}
	}
}

// The operator's hour is little beside these jobs, so Kueue is worth no node.
func TestASweepNamesTheGangsThatNeedAnOperator(t *testing.T) {
	const gangs = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true,
  podCreation: interleaved, notice: {after: 1h, action: suspend}, workload: {jobs: [{id: gang, count: 2, gpus: 16, duration: 100h}]}}`
	if brief := briefOfSteps(t, gangs, "nodes=2,4"); !strings.Contains(brief, "jobs block each other once") {
		t.Error(brief)
	}
}

// The two gangs block each other, and later the small pods keep a whole-node job waiting.
func TestSeveralStepsGetTheirWorthTogether(t *testing.T) {
	const both = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true,
  podCreation: interleaved, notice: {after: 5h, action: suspend}, workload: {jobs: [{id: gang, count: 2, gpus: 16, duration: 1h},
  {id: small, submit: 20h, count: 2, gpus: 1, duration: 10h}, {id: whole, submit: 21h, gpus: 8, duration: 1h}]}}`
	s := storedSweep(t, both, "nodes=2,4")
	wantWorth(t, s, 0, 2)
	if changes := reviewOf(s).recommendation().Changes; !slices.Equal(changes, []string{"gang-admission"}) {
		t.Errorf("changes = %v, want only gang admission, since that Kueue packs too", changes)
	}
}

// The last job of the log would, repeated, hold one of the two nodes from the start.
func TestASweepSaysIfTheStartOfItsLogDecides(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	for hours, want := range map[int]string{1: "", 100: "If the cluster started empty"} {
		log := "submit_seconds,duration_seconds,gpus\n"
		for i := range 40 {
			log += strings.Repeat(fmt.Sprintf("%d,3600,8\n", i*3*3600), 2)
		}
		log += fmt.Sprintf("%d,%d,8\n", 120*3600, hours*3600)
		if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log.csv, start: warm}, facts: [{code: guessed, field: seed, value: "1"}]}` // with facts, gangplan has written it
		brief := briefOfSteps(t, site, "nodes=2,3")
		if !strings.Contains(brief, want) || strings.Contains(brief, "started empty") != (want != "") {
			t.Errorf("after a job of %d hours:\n%s", hours, brief)
		}
		if brief := briefOfSteps(t, site, "workload.start=empty,warm"); strings.Contains(brief, "started empty") {
			t.Errorf("with the start as an axis:\n%s", brief)
		}
	}
}

// Repeated, the two small jobs at the end are spread over both nodes, and keep the large ones waiting unless they are packed.
func TestAChangeThatOnlyGuessedJobsNeedSaysSoAtOnce(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_seconds,duration_seconds,gpus\n"
	for i := range 40 {
		log += fmt.Sprintf("%d,3600,8\n", i*3*3600)
	}
	log += strings.Repeat("432000,360000,1\n", 2)
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: gang,
  workload: {trace: log.csv, start: warm}, facts: [{code: may-pack}]}` // with facts, gangplan has written it
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,3"), "If the cluster started empty")
}

func TestOnlyTodaysClusterMustHoldTheRecordedStarts(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_seconds,duration_seconds,gpus,recorded_wait_seconds\n" + strings.Repeat("0,3600,8,0\n", 4)
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	for hosts, want := range map[string]int{"4": 0, "3": 1} {
		site := "{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: " + hosts + ", gpus: 8}}, workload: {trace: log.csv}}"
		got := storedSweep(t, site, "cluster.synthetic.hosts=1,2").Warnings.Only(notice.LogExceedsCluster)
		if len(got) != want {
			t.Errorf("%s hosts today: got %q, want %d warnings", hosts, got.Strings(), want)
		}
	}
}

// The first two jobs are spread over both nodes, unless they are packed.
func TestASweepOfASupposedSchedulerAlsoAnswersForSlurm(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus\n0,10,4\n0.01,10,4\n0.1,5,8\n0.2,5,8\n"
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true,
  workload: {trace: log.csv, start: empty, logged: {policyFromFlag: true}}}`
	brief := briefOfSteps(t, site, "nodes=2,3")
	wantInBrief(t, brief, "If you run kube-scheduler, ", "If you run Slurm, on 3 nodes, the work delay falls from 1.2h to 0s", "backfill")
}

func TestASweepOfDemandLeadsWithItsDelays(t *testing.T) {
	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: backfill,
  workload: {jobs: [{id: job, count: 4, submitEvery: 1h, gpus: 8, duration: 2h}]}}`
	if !reviewOf(storedSweep(t, site, "scale.load=1,2")).effectLeads() {
		t.Error("the effect of the load does not lead")
	}
}

// As in TestEachSizeHasTheWaitThatTheLogLeaves, but nobody has named the scheduler.
func TestTheAnswerForSlurmHasTheWaitThatTheLogLeaves(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 20 {
		log += fmt.Sprintf("%d,2,16,0\n%[1]d,2,8,7200\n%d,1,8,3600\n", 24*day, 24*day+12)
	}
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true,
  workload: {trace: log.csv, logged: {policyFromFlag: true}}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,3"), "If you run Slurm, on 3 nodes, the logged jobs would have had a p95 wait between 60m and 1.2h")
}

// A heavy user asks for more than the node has. Fair share lets the light user's jobs pass, and the work waits as long.
func TestASweepOfAnOverloadedClusterComparesItsSizes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_seconds,duration_seconds,gpus,tenant\n"
	for day := range 20 {
		log += strings.Repeat(fmt.Sprintf("%d,14400,8,heavy\n", day*86400), 7)
		log += strings.Repeat(fmt.Sprintf("%d,60,8,light\n", day*86400+1000), 6)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log.csv, start: empty}}`
	r := reviewOf(storedSweep(t, site, "nodes=1,2"))
	if o := (briefing{r}).brief().Overload; o != nil || !r.sizeLeads() || r.named.gpus() != 16 {
		t.Errorf("overload = %+v, and the size leads = %v with %d GPUs; want no overload, and 16 GPUs", o, r.sizeLeads(), r.named.gpus())
	}

	busier := strings.Replace(site, "steps: true", "scale: {demand: 3}, replays: 1, steps: true", 1)
	if o := (briefing{reviewOf(storedSweep(t, busier, "nodes=1,2"))}).brief().Overload; o == nil || !o.IsOfLargestSize || o.GPUs != 16 {
		t.Errorf("overload = %+v, want that of the largest size, with 16 GPUs", o)
	}
	wantInBrief(t, briefOfSteps(t, strings.Replace(site, "steps: true, today: backfill", "policies: [backfill]", 1), "nodes=1,2"), "delays keep growing")
}

func TestASweepSaysThatEverySizeHasTodaysBacklog(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,20,64,0\n1,6,64,19\n1,6,64,25\n1,6,64,31\n20,1,8,18\n100,1,8,0\n"
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill], cluster: {synthetic: {hosts: 8, gpus: 8}},
  workload: {trace: log.csv, completeFrom: 10h, logged: {}}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=8,10"), "The replay of every size begins with today's backlog.")
}

// On day 10, thirty jobs of user a each need the whole cluster for a quarter of an hour.
func TestASweepOfSizesNamesABurst(t *testing.T) {
	t.Chdir(t.TempDir())
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,user\n"
	for day := range 20 {
		for job := 0; day == 10 && job < 30; job++ {
			log += fmt.Sprintf("%d,0.25,16,%d,a\n", 24*day, 900*job)
		}
		log += fmt.Sprintf("%d,1,16,0,b\n", 24*day+12)
	}
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log.csv}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,4"), "Buy no nodes for one burst of user a: the burst's 30 jobs had 100% of the waiting")
}

// Queue a can borrow the node of b just before b needs it.
func TestASweepWithoutStepsQualifiesItsRecommendation(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue\n"
	for day := range 4 {
		log += strings.Repeat(fmt.Sprintf("%d,4,8,a\n", 24*day), 4) + fmt.Sprintf("%d,1,8,b\n", 24*day+7)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [backfill],
  queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}], workload: {trace: log.csv, start: empty}}`
	wantInBrief(t, briefOfSteps(t, site, "nodes=2,3"), "Let the queues borrow.", "jobs of queue b", "This log is too short")
}

func TestASweepSaysIfItsRecommendationHasMoreReplays(t *testing.T) {
	wantInBrief(t, briefOfSteps(t, spreadPods, "nodes=2,3"), "means of 5 replays")
}

func TestStepsThatOnlyTheAxesCompleteGetAChoice(t *testing.T) {
	s := storedSweep(t, `{apiVersion: gangplan/v1, kind: Scenario, steps: true, cluster: {synthetic: {gpus: 8}},
  workload: {jobs: [{id: small, count: 2, gpus: 1, duration: 10h}, {id: whole, submit: 5m, gpus: 8, duration: 1h}]}}`, "cluster.synthetic.hosts=2,3")
	if r := s.Recommendation; !r.HasChanges() || r.Changes[0] != "packing" || s.RecommendedFor != s.Cells[0].Digest {
		t.Errorf("the recommendation is %+v for %s, want packing for %s", r, s.RecommendedFor, s.Cells[0].Digest)
	}
}
