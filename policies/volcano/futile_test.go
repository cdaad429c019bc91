package volcano

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// gangsOn returns a cluster of nodes with eight GPUs, and a function that submits a job to it.
func gangsOn(t *testing.T, nodes int) (*sim.Config, func(submit, duration int64, pods int32, gpus int64)) {
	t.Helper()
	list, err := topology.Synthetic{Levels: []string{"host"}, Counts: []int{nodes}, GPUs: 8}.Nodes()
	if err != nil {
		t.Fatal(err)
	}
	cluster, err := topology.Build([]string{"host"}, list)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: cluster, Queues: []quota.Queue{{Name: "q"}}, Timing: sim.Instant, Until: 3600 * second}
	return cfg, func(submit, duration int64, pods int32, gpus int64) {
		set := workloads.PodSet{Name: "main", Count: pods, Request: topology.Resources{topology.GPU: gpus * topology.Milli}}
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: fmt.Sprint("j", len(cfg.Jobs)), Row: int64(len(cfg.Jobs)),
			Queue: "q", PodSets: []workloads.PodSet{set}, Submit: submit * second, Duration: duration * second})
	}
}

// preemptByDRF runs preempt with drf's vote. Unless bounded, it makes every attempt that drf may allow.
func preemptByDRF(t *testing.T, cfg *sim.Config, bounded bool) (r *sim.Result, visits int64) {
	t.Helper()
	d := Declaration()
	p := d.New(map[string]string{"actions": "allocate, preempt", "tiers": "priority, gang; drf, nodeorder, binpack"})
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := p.Binder.(binder).scheduler
	s.preemptable[1].endsWithDRF = bounded
	return e.Run(), s.buffers.visits
}

func TestLeavingOutFutileAttemptsChangesNoResult(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var saved int64
	for seed := range uint64(100) {
		r := rand.New(rand.NewPCG(seed, 7))
		cfg, submit := gangsOn(t, 12)
		if seed%2 == 0 {
			cfg.Timing = sim.Kubernetes
		}
		for i := range int64(25) {
			pods, gpus := 1+r.Int32N(8), int64(8)
			if r.IntN(8) == 0 {
				gpus = 4
			}
			if r.IntN(2) == 0 {
				pods, gpus = 1, 1<<r.IntN(4)
			}
			submit(40*i+r.Int64N(40), 50+r.Int64N(400), pods, gpus)
		}
		got, few := preemptByDRF(t, cfg, true)
		want, many := preemptByDRF(t, cfg, false)
		if got.Digest != want.Digest || !reflect.DeepEqual(got.Books, want.Books) || !reflect.DeepEqual(got.Jobs, want.Jobs) {
			t.Errorf("seed %d: the digests, the ledgers or the reasons differ", seed)
		}
		saved += many - few
	}
	if saved < 1000 {
		t.Errorf("%d attempts were left out: too few to prove anything", saved)
	}
}

// drf lets a gang take only half the pods of an equal one.
func TestPreemptSkipsGangsThatDRFWouldRollBack(t *testing.T) {
	const backlog = 50
	cfg, submit := gangsOn(t, 8)
	submit(0, 10_000, 8, 8)
	for i := range int64(backlog) {
		submit(1+i, 10, 8, 8)
	}
	_, few := preemptByDRF(t, cfg, true)
	_, many := preemptByDRF(t, cfg, false)
	if few > 0 || many < backlog*backlog/2 {
		t.Errorf("%d attempts, and %d without the bound", few, many)
	}
}
