package podgroup

import (
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const second = int64(1e9)

var workloadAware = Options{Preemption: true, Victims: Replanning, DisruptionMode: "Pod"}

func podSet(name string, pods int32, gpus int64) workloads.PodSet {
	return workloads.PodSet{Name: name, Count: pods, Request: topology.Resources{topology.GPU: gpus * topology.Milli, topology.Pods: 1}}
}

// simulate runs jobs on hosts of eight GPUs, and calls before ahead of each cycle that has a group to try.
// A disruption budget protects the jobs with the label protected.
func simulate(t *testing.T, o Options, hosts int, jobs []workloads.Job, before func(b *binder, tx *sim.Tx, j int32)) {
	t.Helper()
	nodes := make([]topology.Node, hosts)
	for i := range nodes {
		nodes[i] = topology.Node{Name: fmt.Sprint("n", i), GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(8)}
	}
	cluster, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	for i := range jobs {
		jobs[i].ID, jobs[i].Row = fmt.Sprint("j", i), int64(i)
	}
	admitter, err := kueue.New(kueue.Options{PassThrough: true})
	if err != nil {
		t.Fatal(err)
	}
	policy := sim.Policy{Admitter: admitter, Binder: &watched{binder: &binder{Options: o, profile: plugins.SpreadProfile()}, before: before}}
	cfg := &sim.Config{Cluster: cluster, Jobs: jobs, Queues: []quota.Queue{{Name: "default"}},
		Timing: sim.Timing{Termination: 20 * second}, Until: 2000 * second}
	if slices.ContainsFunc(jobs, func(j workloads.Job) bool { return j.Labels["protected"] != "" }) {
		protected := workloads.PodSelector{Match: []topology.Requirement{{Key: "protected", Operator: topology.Exists}}}
		cfg.Budgets = []workloads.Budget{{Of: protected, UseMax: true}}
	}
	engine, err := sim.New(cfg, policy, nil)
	if err != nil {
		t.Fatal(err)
	}
	engine.Run()
}

type watched struct {
	*binder
	before func(b *binder, tx *sim.Tx, j int32)
}

func (w *watched) Cycle(tx *sim.Tx) bool {
	if j := w.Next(tx); j != order.None {
		w.before(w.binder, tx, j)
	}
	return w.binder.Cycle(tx)
}

func randomJobs(r *rand.Rand, wholeGroups bool) []workloads.Job {
	jobs := make([]workloads.Job, 80)
	for i := range jobs {
		sets := []workloads.PodSet{podSet("workers", 1+r.Int32N(4), 1<<r.IntN(4))}
		if r.IntN(5) == 0 {
			sets = append(sets, podSet("others", 1, r.Int64N(3)))
		}
		jobs[i] = workloads.Job{Submit: int64(i/2) * 10 * second, Duration: (100 + r.Int64N(400)) * second,
			Priority: r.Int32N(6), PodSets: sets}
		if wholeGroups && r.IntN(2) == 0 {
			jobs[i].Labels = map[string]string{podsets.DisruptionModeLabel: "PodGroup"}
		}
	}
	return jobs
}

// withLaunchers gives most jobs a pod without GPUs. Hosts have 128 cores, so some of these pods leave a
// worker too few, and others never do.
func withLaunchers(r *rand.Rand, jobs []workloads.Job) []workloads.Job {
	for i := range jobs {
		workers := jobs[i].PodSets[0]
		workers.Request[topology.CPU] = workers.Request[topology.GPU] * []int64{4, 12, 12, 16}[r.IntN(4)]
		launcher := podSet("launcher", 1, 0)
		launcher.Request[topology.CPU] = []int64{1, 1, 8, 40}[r.IntN(4)] * topology.Milli
		jobs[i].PodSets = [][]workloads.PodSet{{launcher, workers}, {launcher, workers}, {workers, launcher}, {workers}}[r.IntN(4)]
	}
	return jobs
}

// protectSome puts half of the jobs under a budget, and gives some the priority that also stands for
// "any" in the cached dry runs.
func protectSome(r *rand.Rand, jobs []workloads.Job) []workloads.Job {
	for i := range jobs {
		if r.IntN(2) == 0 {
			jobs[i].Labels = map[string]string{"protected": "yes"}
		}
		if r.IntN(6) == 0 {
			jobs[i].Priority = math.MaxInt32
		}
	}
	return jobs
}

func TestFewNodesGiveTheAnswersOfTheWholeCluster(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	withVictims := 0
	compare := func(b *binder, tx *sim.Tx, j int32) {
		if nominations, _ := b.clearNominations(tx, j); len(nominations) > 0 { // as an attempt does
			defer b.nominate(tx, j, nominations)
		}
		held := b.heldBelow(tx.View, j)
		pods := b.placedAlone(tx, j, held)
		if want := len(b.placeOnCopy(tx.View, j, held)); pods != want {
			t.Fatalf("job %d would bind %d pods alone, want %d", j, pods, want)
		}
		if pods == 0 || b.Victims == PodByPod {
			return
		}
		victims, plan := b.reprieve(tx, j, pods, b.candidates(tx.View, j, pods))
		want, wantPlan := b.reprieve(tx, j, pods, candidateList{next: b.scheduled.First()})
		if len(victims)+len(want) == 0 {
			return
		}
		withVictims++
		if !reflect.DeepEqual(victims, want) || !reflect.DeepEqual(plan, wantPlan) {
			t.Fatalf("job %d: victims %v for %v, want %v for %v", j, victims, plan, want, wantPlan)
		}
	}
	inPermit := Options{Preemption: true, PermitTimeout: 60 * second, WaitPercent: 100}
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 35))
		options := workloadAware
		if seed%3 == 0 {
			options = inPermit
		}
		simulate(t, options, 4+r.IntN(12), randomJobs(r, seed%2 == 0), compare)
		simulate(t, workloadAware, 4+r.IntN(12), protectSome(r, randomJobs(r, false)), compare)
		if seed%2 == 1 {
			simulate(t, options, 6+r.IntN(12), withLaunchers(r, randomJobs(r, seed%4 == 1)), compare)
		}
	}
	if withVictims < 100 {
		t.Errorf("%d searches found victims: the test is too easy", withVictims)
	}
}

// Pods of the lowest priority share most hosts with pods of the highest, so evicting them makes no room.
func TestAPreemptionChangesFewNodes(t *testing.T) {
	t.Run("workers", func(t *testing.T) { testFewNodesChange(t) })
	t.Run("launcher", func(t *testing.T) { testFewNodesChange(t, podSet("launcher", 1, 0)) })
}

func testFewNodesChange(t *testing.T, otherSets ...workloads.PodSet) {
	const hosts, preemptors = 400, 20
	job := func(submit int64, priority, pods int32, gpus int64) workloads.Job {
		return workloads.Job{Submit: submit * second, Duration: 5000 * second, Priority: priority,
			PodSets: []workloads.PodSet{podSet("workers", pods, gpus)}}
	}
	var jobs []workloads.Job
	for i := range int64(hosts / 2) {
		jobs = append(jobs, job(i, 1, 1, 8))
	}
	jobs = append(jobs, job(hosts, 99, hosts/2, 7), job(hosts+1, 0, hosts/2, 1))
	const firstPreemptor = 2 * hosts
	for i := range int32(preemptors) {
		preemptor := job(int64(firstPreemptor+30*i), 2+i, 2, 8)
		preemptor.PodSets = slices.Concat(otherSets, preemptor.PodSets)
		jobs = append(jobs, preemptor)
	}
	first, last := -1, 0
	simulate(t, workloadAware, hosts, jobs, func(_ *binder, tx *sim.Tx, _ int32) {
		_, last, _ = tx.Changes(sim.Physical, -1)
		if first < 0 && tx.Now() >= firstPreemptor*second {
			first = last
		}
	})
	if changes := last - first; changes < preemptors || changes > 100*preemptors {
		t.Errorf("%d preemptions on %d hosts changed a node %d times", preemptors, hosts, changes)
	}
}
