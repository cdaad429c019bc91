package advise

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestSpareQuotaIsNamedOnlyWhereBorrowingIsForbidden(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 4, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 24}}]\n" +
		"workload: {jobs: [{id: a, queue: a, gpus: 8, duration: 1h, count: 40, submitEvery: 30m}, {id: b, queue: b, gpus: 8, duration: 1h, count: 20, submitEvery: 1h}]}\n"
	for _, c := range []struct {
		policy             string
		forbid             []string
		names, offersLever bool
	}{{"gang", []string{"borrowing"}, true, true}, {"slurm", []string{"borrowing"}, true, false}, {"gang", nil, false, false}} {
		q := ask(parse(t, site), "", c.policy)
		q.Forbid = c.forbid
		a := find(t, q)
		if a.notes.Has(SpareQuota) != c.names || a.OffersReclaim() != c.offersLever {
			t.Errorf("%+v: the answer has the note: %t, and offers reclaim: %t", c, a.notes.Has(SpareQuota), a.OffersReclaim())
		}
		if spare := a.spareQueues(); c.names && (len(spare) != 1 || spare[0].name != "b" || spare[0].quota != 24 || spare[0].used < 7 || spare[0].used > 9) {
			t.Errorf("%+v: spare queues = %+v, want b with 8 of its 24 GPUs", c, spare)
		}
	}
}

func TestAQueueWhoseWaitIsUnknownHasNoQuotaToSpare(t *testing.T) {
	const site = "cluster: {synthetic: {hosts: 4, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 24}}]\n" +
		"workload: {jobs: [{id: a, queue: a, gpus: 8, duration: 1h, count: 40, submitEvery: 30m}, {id: b, queue: b, gpus: 24, duration: 1h, count: 6}]}\n"
	q := ask(parse(t, site), "", "gang")
	q.Forbid = []string{"borrowing"}
	a := find(t, q)
	for i, g := range a.lastStep().run.Groups {
		a.lastStep().run.Groups[i].Metrics = lists.Filter(g.Metrics, func(v metrics.Value) bool { return v.Name != "wait.mean_seconds" })
	}
	if spare := a.spareQueues(); len(spare) > 0 {
		t.Errorf("spare queues = %+v, want none, since the jobs of b wait for hours", spare)
	}
}
