package steps

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// Two small pods are spread over both nodes, so that a whole-node job waits for ten hours unless they are packed.
const fragmented = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
steps: true
workload:
  jobs:
  - {id: small, count: 2, gpus: 1, duration: 10h}
  - {id: whole, submit: 5m, gpus: 8, duration: 1h}
`

func TestStepsBeginAtKueueIfThereAreQuotas(t *testing.T) {
	for queues, want := range map[string]string{"": "default packing gang topology", "queues: [{name: q, quota: {gpu: 16}}]": "default packing topology"} {
		f, err := file.Parse("test", []byte(fragmented+queues))
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Resolve(f, ".")
		if err != nil {
			t.Fatal(err)
		}
		comparison, err := Run(t.Context(), s, study.Options{Replays: 2})
		if err != nil {
			t.Fatal(err)
		}
		d := study.Compare(s, comparison.Stored())
		got := strings.Join(lists.Map(ranking.StepsIn(d.Finding).All, func(step *ranking.Candidate) string { return string(step.Step()) }), " ")
		if got != want || !slices.Equal(d.Recommendation.Changes, []string{"packing"}) || len(d.Runs) != 3 {
			t.Errorf("%q: %d runs, the steps %q, and %q is advised", queues, len(d.Runs), got, d.Recommendation.Changes)
		}
	}
}

// compared runs a scenario, which may read the file log.
func compared(t *testing.T, text, log string) *report.Document {
	t.Helper()
	f, err := file.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"log": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	opts := study.Options{Replays: 2, SkipsReplays: true}
	comparison, err := Run(t.Context(), s, opts)
	if err != nil {
		t.Fatal(err)
	}
	if err := comparison.SettleDoubts(t.Context(), opts); err != nil {
		t.Fatal(err)
	}
	return study.Compare(s, comparison.Stored())
}

// rowsIn names the rows of a document, and marks those that ran once.
func rowsIn(d *report.Document) string {
	return strings.Join(lists.Map(ranking.StepsIn(d.Finding).Rows(), func(c *ranking.Candidate) string {
		if c.Runs[0].RanOnce() {
			return c.Name + " (once)"
		}
		return c.Name
	}), ", ")
}

func TestStepsAreTheCandidatesThatApplyToToday(t *testing.T) {
	// A what-if is replayed here only if it makes the decisions of a step.
	for today, want := range map[string]string{
		"per-pod":       "kube-scheduler, packing, Kueue",
		"gang":          "Kueue, packing, packing and topology",
		"gang-topology": "Kueue with topology",
		"backfill":      "backfill, kube-scheduler (once), Kueue (once), Kueue with topology",
		"yunikorn":      "YuniKorn, packing, kube-scheduler, Kueue, Kueue with topology",
	} {
		d := compared(t, fragmented+"today: "+today, "")
		if got := rowsIn(d); got != want || len(d.Runs) != 3 {
			t.Errorf("%s: %d runs and the rows %q, want %q", today, len(d.Runs), got, want)
		}
		if d.Today.Policy != today || d.Today.Source != "stated" || !slices.Equal(d.Today.Metrics, ranking.StepsIn(d.Finding).All[0].Runs[0].Metrics) {
			t.Errorf("%s: today is %+v", today, d.Today)
		}
	}
}

func TestALogOfAnUnknownSchedulerGetsARowOfBackfill(t *testing.T) {
	d := compared(t, `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true,
  workload: {trace: log, logged: {policyFromFlag: true}}}`, "id,submit_seconds,duration_seconds,gpus\n1,0,60,8\n")
	const want = "kube-scheduler, packing, Kueue, Kueue with topology, backfill"
	if got := rowsIn(d); got != want || d.Today.Policy != "per-pod" || d.Recommendation.Policy != "per-pod" || d.Today.Source != "assumed" || d.Today.Metrics == nil {
		t.Errorf("the rows are %q, and today is %+v", got, d.Today)
	}
}

// One large job waits 100 hours for quota, and a hundred small ones ten hours each for GPUs.
func TestBorrowingHasARowIfItHelpsAlthoughFewJobsWaitForQuota(t *testing.T) {
	d := compared(t, `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, today: gang,
  queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}],
  workload: {jobs: [{id: large, queue: a, count: 2, gpus: 8, duration: 100h},
    {id: x, queue: a, submit: 300h, gpus: 8, duration: 20h}, {id: z, queue: b, submit: 300h, gpus: 8, duration: 10h},
    {id: small, queue: b, count: 100, submit: 301h, gpus: 1, duration: 1s}]}}`, "")
	steps := ranking.StepsIn(d.Finding)
	if steps.All[0].WaitsForQuota() || steps.Recommended != steps.Borrowing {
		t.Errorf("waits for quota: %v; recommended: %s", steps.All[0].WaitsForQuota(), steps.Recommended.Name)
	}
}

func resolved(t *testing.T, f *file.File) *scenario.Scenario {
	t.Helper()
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Otherwise a changed row would find its jobs' work on the cell's own network, where worse uplinks make them shorter.
func TestTheRowsOfACellKeepItsReferenceNetwork(t *testing.T) {
	f, err := file.Parse("test", []byte(strings.Replace(fragmented, "hosts: 2,", "racks: 2, hosts: 2,", 1)+"today: gang\nfabric: h100-ndr\n"))
	if err != nil {
		t.Fatal(err)
	}
	narrow, err := file.Set("test", "fabric.levels.rack.oversubscription", "16")
	if err == nil {
		f, err = f.Vary(narrow)
	}
	if err != nil {
		t.Fatal(err)
	}
	_, rows, err := allChoices(resolved(t, f))
	if err != nil || len(rows) == 0 {
		t.Fatalf("%d rows, %v", len(rows), err)
	}
	for _, r := range rows {
		if r.Config.Reference == nil {
			t.Errorf("the row %s has no reference", r.Setup.Step.Name)
		}
	}
}

func TestKueueAfterKubeSchedulerLetsTheQueuesBorrow(t *testing.T) {
	queues := "today: per-pod\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]\n"
	f, err := file.Parse("test", []byte(strings.ReplaceAll(fragmented, "gpus: 1,", "gpus: 1, queue: b,")+queues))
	if err != nil {
		t.Fatal(err)
	}
	_, rows, err := allChoices(resolved(t, f))
	at := slices.IndexFunc(rows, func(r row) bool { return r.Setup.Step.Name == metrics.GangStep })
	if err != nil || at < 0 || rows[at].Config.Queues[0].Cohort == "" {
		t.Errorf("no row with Kueue has a cohort: %v", err)
	}
}

// Packing clearly pays for the first three jobs, and the others only make the log a large one.
func TestOnALargeLogOnlyTodayAndTheRecommendationGetAllReplays(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const brief = "  - {id: brief, count: 9998, submit: 12h, submitEvery: 2m, gpus: 1, duration: 1ms}\n"
	f, err := file.Parse("test", []byte(fragmented+brief+"today: per-pod\ntiming: kubernetes"))
	if err != nil {
		t.Fatal(err)
	}
	s := resolved(t, f)
	comparison, err := Run(t.Context(), s, study.Options{Replays: study.UsualReplays, SkipsReplays: true})
	if err != nil {
		t.Fatal(err)
	}

	steps := ranking.StepsIn(study.Compare(s, comparison.Stored()).Finding)
	got := lists.Map(steps.Rows(), func(c *ranking.Candidate) int { return len(c.Runs[0].Replays) })
	if want := []int{5, 5, 2}; !slices.Equal(got, want) || steps.Recommended.Step() != metrics.PackingStep {
		t.Errorf("the rows have %v replays, and %q is recommended; want %v and packing", got, steps.Recommended.Name, want)
	}

	s.SetReplays(study.UsualReplays)
	if got := study.ForRivals.Of(s, s.Replays); got != s.Replays {
		t.Errorf("a rival gets %d replays, want the stated %d", got, s.Replays)
	}
}
