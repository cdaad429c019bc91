package workload

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestGuessedRequestsExhaustNoQuota(t *testing.T) {
	var q quota.Queue
	q.Covers[topology.GPU], q.Covers[topology.CPU] = true, true
	q.Nominal[topology.GPU], q.Nominal[topology.CPU] = 50_000, 200_000
	want := workloads.PerGPU()
	want[topology.CPU] = 4000
	if got := RequestsWithin([]quota.Queue{q}); got != want {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestANamespaceOrQueueIsNoUser(t *testing.T) {
	for job, want := range map[*workloads.Job]string{
		{Tenant: "a"}:                        "a",
		{Tenant: "a", Namespace: "a"}:        "",
		{Tenant: "a", RecordedQueue: "a"}:    "",
		{Tenant: "a", Queue: "a", User: "u"}: "u",
	} {
		if got := userlimit.UserOf(job); got != want {
			t.Errorf("%+v: %q, want %q", job, got, want)
		}
	}
}
