package volcano

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// preemptOn runs jobs of one GPU on nodes of one GPU. A job arrives every second and runs for
// longer than all take to arrive.
func preemptOn(t *testing.T, nodes, jobs int, priority func(job int) int32) *evictionBuffers {
	t.Helper()
	var list []topology.Node
	for i := range nodes {
		list = append(list, topology.Node{Name: fmt.Sprint("n", i), GPUModel: "gpu",
			Allocatable: topology.DefaultAllocatable(1)})
	}
	cluster, err := topology.Build([]string{"host"}, list)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant}
	pod := []workloads.PodSet{{Name: "main", Count: 1, Request: topology.Resources{topology.GPU: topology.Milli}}}
	for i := range jobs {
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", i), Row: int64(i), Queue: "q", PodSets: pod,
			Priority: priority(i), Submit: int64(i) * second, Duration: 1000 * second})
	}
	d := Declaration()
	p := d.New(map[string]string{"actions": "allocate, preempt"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	e.Run()
	return &p.Binder.(binder).buffers
}

func TestPreemptSkipsABacklogWithoutVictims(t *testing.T) {
	work := preemptOn(t, 2, 200, func(int) int32 { return 0 })
	if work.visits > 200 {
		t.Errorf("preempt visited %d jobs for a backlog of 200", work.visits)
	}
}

func TestPreemptPollsOnlyTheNodesThatItTries(t *testing.T) {
	const nodes, preemptors = 50, 10
	work := preemptOn(t, nodes, nodes+preemptors, func(job int) int32 { return int32(job / nodes) })
	if work.polls < preemptors || work.polls > 2*preemptors {
		t.Errorf("%d polls for %d preemptors on %d nodes", work.polls, preemptors, nodes)
	}
}

// Every node is partly used, so a pod for a whole node waits although no queue exceeds what it deserves.
func TestReclaimPollsNoNodeWhileNoQueueExceedsItsShare(t *testing.T) {
	const nodes = 20
	cfg, submit := gangsOn(t, nodes)
	cfg.Queues, cfg.Until = append(cfg.Queues, quota.Queue{Name: "other"}), 0
	submit(0, 1000, nodes, 5)
	submit(1, 10, 1, 8)
	cfg.Jobs[0].Queue = "other"
	d := Declaration()
	p := d.New(map[string]string{"actions": "allocate, reclaim", "tiers": "gang(enableReclaimable=false); proportion",
		"queues": "q(weight=1), other(weight=1)"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	if end := e.Run().End; end != 1010*second {
		t.Errorf("the run ends at %d: the second job did not wait for the first", end)
	}
	if polls := p.Binder.(binder).buffers.polls; polls > 0 {
		t.Errorf("%d polls", polls)
	}
}
