package size

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// Each day a has two jobs at once and b three, so a lacks one node.
func TestJobsThatNeverFitToday(t *testing.T) {
	if testing.Short() {
		t.Skip("makes many whole searches")
	}
	const queues = "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 56}}]\nscale: {quotas: proportional}\n"
	for _, c := range []struct {
		name, job string
		isAllowed bool
		nodes     int
		quotas    []quotagap.RaisedQuota
		isNamed   bool
	}{
		{"in the queue that waits", "12,1,24,a", false, 10, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 24}}, true},
		{"in another queue", "12,1,64,b", false, 10, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 16}, {Queue: "b", Today: 56, GPUs: 64}}, true},
		{"in both", "12,1,24,a\n14,1,72,b", false, 12, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 24}, {Queue: "b", Today: 56, GPUs: 72}}, true},
		{"on the nodes that the waits need", "12,1,16,a", false, 9, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 16}}, false},
		{"allowed", "12,1,64,b", true, 9, []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 16}}, false},
	} {
		for _, forPlan := range []bool{false, true} {
			_, f := sizeLog(t, 8, daily(2, "4,8,a")+daily(3, "4,8,b")+c.job+"\n", queues, "p95<=1m", func(q *Question) {
				q.AllowNeverFits = c.isAllowed
				q.ForPlan = forPlan
			})
			if f.Choice == nil || f.Choice.point.Nodes() != c.nodes || label(f.Answer) != fmt.Sprint(c.nodes) || !slices.Equal(f.Choice.Quotas, c.quotas) {
				t.Errorf("%s: %+v: %q", c.name, f.Choice, f.Sentences)
			}
			if isNamed := nodesUnder(f, OversizedJobs) == 9; isNamed != c.isNamed || f.Burst != nil {
				t.Errorf("%s: %q", c.name, f.Sentences)
			}
		}
	}
}

// No node has the model of the job x, and the job y needs eight more of the rare kind than today.
func TestOnlyJobsThatAPurchaseCanFitCount(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	site := parse(t, `cluster: {nodes: [{name: a, count: 40, gpus: 8, gpuModel: a100}, {name: h, gpus: 8, gpuModel: h100}]}
policies: [backfill]
workload:
  jobs:
  - {id: j, count: 100, submitEvery: 1h, gpus: 8, duration: 30m}
  - {id: x, submit: 10h, gpus: 8, duration: 1h, gpuModels: [b200]}
  - {id: y, submit: 20h, gpus: 72, duration: 1h, gpuModels: [h100]}`)
	q, err := Ask(nil, &study.Evaluator{Base: site}, []Target{{Metric: "wait.p90_seconds", Op: "<=", Value: 60}})
	if err != nil {
		t.Fatal(err)
	}
	q.OwnRange = true
	_, f := findAnswer(t, q)
	if f.Choice == nil || f.Choice.Owned.Purchase() != "8 nodes of h100" {
		t.Fatalf("%+v: %q", f.Choice, f.Sentences)
	}
	if got := nodesUnder(f, OversizedJobs); got != 41 {
		t.Errorf("nodes without the job y = %d, want today's 41", got)
	}
}

// The peak of the log is far below today's nodes, most of which belong to an idle queue.
func TestTheRangeHasRoomForAQueueBesideIdleOnes(t *testing.T) {
	const queues = "policies: [gang]\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 152}}]\nscale: {quotas: proportional}\n"
	_, f := sizeLog(t, 20, daily(3, "4,8,a"), queues, "p95<=1m")
	if label(f.Answer) != "22" {
		t.Error(f.Sentences)
	}
}

// The queues a and b lack one node each, and the job of c needs sixteen.
func TestALargeJobDoesNotCoarsenTheOtherQuotas(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const queues = "policies: [gang]\nscale: {quotas: proportional}\n" +
		"queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}, {name: c, quota: {gpu: 8}}]\n"
	_, f := sizeLog(t, 3, daily(2, "4,8,a")+daily(2, "4,8,b")+"12,12,136,c\n", queues, "p95<=1m")
	want := []quotagap.RaisedQuota{{Queue: "a", Today: 8, GPUs: 16}, {Queue: "b", Today: 8, GPUs: 16}, {Queue: "c", Today: 8, GPUs: 136}}
	if f.Choice == nil || !slices.Equal(f.Choice.Quotas, want) {
		t.Errorf("%+v: %q", f.Choice, f.Sentences)
	}
}

// Today's two nodes do 1,920 GPU-hours, and the waits take a third node.
func TestAJobBeyondTheClusterGetsNodesOnlyForEnoughWork(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for jobs, want := range map[string]struct {
		nodes   int
		outlier string
	}{
		"12,1,64,a":            {3, "asks for 64 GPUs (8 nodes)"},
		"12,10,64,a":           {8, ""},
		"12,8,32,a\n36,1,64,a": {4, "asks for 64 GPUs (8 nodes)"},
	} {
		_, f := sizeLog(t, 2, daily(3, "4,8,a")+jobs+"\n", "", "p95<=1m")
		said := strings.Join(f.Notes.Only(OutlierJobs).Sentences(), "")
		if f.Choice == nil || f.Choice.point.Nodes() != want.nodes || !strings.Contains(said, want.outlier) || (said == "") != (want.outlier == "") {
			t.Errorf("%q: %q", jobs, f.Sentences)
		}
	}
}

// The large job makes those of two days wait, unless they have nodes beside its eight.
func TestAnOversizedJobIsNoBurst(t *testing.T) {
	_, f := sizeLog(t, 2, daily(3, "4,8,a")+"23.5,30,64,a\n", "", "p95<=1m")
	if label(f.Answer) != "10" || !f.Notes.Has(OversizedJobs) || f.Burst != nil {
		t.Error(f.Sentences)
	}
}
