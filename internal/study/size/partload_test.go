package size

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// Queue a brings work for 2.5 nodes. Two would meet the target until the log ends.
func TestNoPurchaseLeavesAQueueOverloaded(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 56}}]\nscale: {quotas: proportional}\n"
	rows := daily(5, "12,8,a") + daily(1, "4,8,b")
	_, f := sizeLog(t, 8, rows, queues, "p95<=200h")
	if !slices.Equal(f.Choice.Quotas, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 24}}) || f.Today.point.OverloadedPart() != "the quota of a" {
		t.Errorf("%+v: %q", f.Choice, f.Sentences)
	}
	if _, f := sizeLog(t, 8, rows, queues+"policies: [per-pod]", "p95<=200h"); !f.Today.Met {
		t.Errorf("a policy that ignores the quota: %q", f.Sentences)
	}
}

func TestOneBurstOverloadsNoQueue(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 56}}]\nscale: {quotas: proportional}\n"
	if _, f := sizeLog(t, 8, daily(6, "4,8,b")+strings.Repeat("252,60,8,a\n", 10), queues, "p90<=1h"); !f.Today.Met {
		t.Error(f.Sentences)
	}
}

func TestOverloadIsNoErrorOfTheSimulation(t *testing.T) {
	const more = "queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 56}}]\nscale: {quotas: proportional}\nrecord: {waits: {p50: 1s}}"
	a, f := sizeLog(t, 8, daily(2, "16,8,a")+daily(6, "4,8,b"), more, "p50<=1h")
	if got := answer.Only(f.shortToday(a.question, answer.Figures), answer.Reservation); len(got) != 1 || !strings.Contains(got[0].Text, "the quota of a") {
		t.Error(got)
	}
}

func TestASmallQueueDoesNotDecideTheSize(t *testing.T) {
	const queues = "queues: [{name: a, quota: {gpu: 1}}, {name: b, quota: {gpu: 63}}]\nscale: {quotas: proportional}\n"
	if _, f := sizeLog(t, 8, daily(2, "13,1,a")+daily(6, "20,8,b"), queues, "p95<=200h"); !f.Today.Met {
		t.Error(f.Sentences)
	}
}

func TestNoPurchaseLeavesAGPUModelOverloaded(t *testing.T) {
	site := parse(t, `cluster: {nodes: [{name: h, gpus: 8, gpuModel: h100}, {name: v, gpus: 64, gpuModel: v100}]}
policies: [backfill]
workload: {jobs: [{id: j, count: 100, submitEvery: 2h, gpus: 8, duration: 5h, gpuModels: [h100]}]}`)
	_, f := findAnswer(t, askOf(t, site, []string{"nodes=2..8"}, "p95<=100h").adding(nil))
	if got := f.Choice.Owned.Purchase(); got != "2 nodes of h100" {
		t.Errorf("%s: %q", got, f.Sentences)
	}
}

func TestABurstIsNamedBesideAPool(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const pool = "prices: {nodeHour: {default: 10}}\nrented: [{name: cloud, gpus: 8, nodeHour: 50, max: "
	if _, f := sizeLog(t, 2, daily(2, "4,8,a")+strings.Repeat("252,1,8,a\n", 20), pool+"2}]", "max<=30m"); f.Burst == nil || f.Burst.Jobs != 20 {
		t.Errorf("%+v: %q", f.Burst, f.Sentences)
	}
	_, f := sizeLog(t, 2, daily(8, "20,8,a")+strings.Repeat("252,1,8,a\n", 5), pool+"8}]", "p95<=30m")
	if f.Burst != nil || f.Choice.point.Nodes() != 8 {
		t.Errorf("nodes that save rent: %q", f.Sentences)
	}
}

// Twice as many jobs came on the first ten days as on the last ten.
func TestTheLaterJobsCanNeedFewerNodes(t *testing.T) {
	rows := daily(3, "4,8,a")
	for day := range 10 {
		rows += strings.Repeat(fmt.Sprintf("%d,4,8,a\n", 24*day), 3)
	}
	a, f := sizeLog(t, 2, rows, "", "p95<=1m")
	later, err := a.LeastUnder(t.Context(), WithoutJobsBetween(0, int64(10*24*time.Hour)), 2)
	if err != nil || label(f.Answer) != "6" || later == nil || later.Nodes() != 3 {
		t.Errorf("the whole log takes %v nodes, and its end %v: %v", f.Answer, later, err)
	}
}

// One job from the first day holds a node to the end, and the first days have a peak.
func TestTheLaterJobsMeetTheEarlierOnes(t *testing.T) {
	rows := "0,500,8,a\n" + daily(3, "4,8,a") + strings.Repeat("24,4,8,a\n", 9)
	a, _ := sizeLog(t, 2, rows, "", "p95<=1m")
	later, err := a.LeastUnder(t.Context(), OnlyJobsSince(int64(10*24*time.Hour)), 2)
	if err != nil || later == nil || later.Nodes() != 4 {
		t.Errorf("the last days take %v nodes: %v", later, err)
	}
}

// The jobs bring more work than the large node can do, but only a stated size keeps them from the small ones.
func TestAGuessedPodSizeOverloadsNoPart(t *testing.T) {
	dir := t.TempDir()
	log := "submit_hours,duration_hours,gpus,tenant\n" + daily(2, "16,8,a")
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}

	for gang, want := range map[string]string{"": "", "gang: {gpusPerPod: 8}": "the nodes of h100"} {
		f := parse(t, "cluster: {nodes: [{name: h, count: 1, gpus: 8, gpuModel: h100}, {name: a, gpus: 7, gpuModel: a100}]}\n"+
			"policies: [backfill]\nworkload: {trace: jobs.csv, "+gang+"}")
		targets, err := ParseTargets([]string{"p95<=300d"})
		if err != nil {
			t.Fatal(err)
		}
		q, err := Ask([]string{"nodes=2..4"}, &study.Evaluator{Base: f, Dir: dir}, targets)
		if err != nil {
			t.Fatal(err)
		}

		_, result := findAnswer(t, q.adding(nil))
		if got := result.Today.point.OverloadedPart(); got != want {
			t.Errorf("%q: overloaded part = %q, want %q", gang, got, want)
		}
	}
}
