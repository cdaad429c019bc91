package reporttest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
	"github.com/gangplan/gangplan/workloads"
	"github.com/google/go-cmp/cmp"
)

const (
	Second = int64(1e9)
	Hour   = 3600 * Second
)

// Golden is GoldenFile for a file in testdata.
func Golden(t *testing.T, name, got string) {
	t.Helper()
	GoldenFile(t, filepath.Join("testdata", name), got)
}

// GoldenFile compares got with a file, or rewrites the file if GANGPLAN_UPDATE is set.
func GoldenFile(t *testing.T, path, got string) {
	t.Helper()
	if os.Getenv("GANGPLAN_UPDATE") != "" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (make golden writes it)", err)
	}
	if got != string(want) {
		t.Errorf("%s is out of date (GANGPLAN_UPDATE=1 rewrites it):\n%s", path, cmp.Diff(string(want), got))
	}
}

// Result has n one-GPU jobs that arrive a minute apart and never start, and one node per GPU model.
func Result(n int, gpus ...int64) *sim.Result {
	cfg := &sim.Config{Cluster: &topology.Cluster{}, Queues: []quota.Queue{{Name: "default"}}, Seed: 1}
	var capacity []int64
	for m, g := range gpus {
		cfg.Cluster.Models = append(cfg.Cluster.Models, "gpu-"+string(rune('a'+m)))
		cfg.Cluster.Nodes = append(cfg.Cluster.Nodes, topology.Node{Name: "node-" + string(rune('a'+m)), Model: int32(m)})
		capacity = append(capacity, g*1000)
	}
	r := &sim.Result{Config: cfg, Policy: "gang", Seed: 1, Digest: 0xabc, Books: ledger.New(capacity)}
	for j := range n {
		submit := int64(j) * 60 * Second
		cfg.Jobs = append(cfg.Jobs, workloads.Job{ID: "job-" + string(rune('A'+j)), Row: int64(j), Submit: submit, Duration: 100 * Second})
		r.Jobs = append(r.Jobs, sim.JobRow{State: sim.Queued, Pods: 1, GPUs: 1000, Submit: submit,
			FirstAdmit: -1, FirstStart: -1, Finish: -1, Work: 100 * Second})
	}
	return r
}

// Finish lets a job start after a wait and finish after its running time, in seconds.
func Finish(row *sim.JobRow, wait, run int64) {
	row.State = sim.Finished
	row.FirstAdmit, row.FirstStart = row.Submit+wait/2*Second, row.Submit+wait*Second
	row.Finish = row.FirstStart + run*Second
	row.RunNanos = run * Second
}

// Get returns a metric that must have a value.
func Get(t *testing.T, vs interface{ Get(string) (float64, bool) }, name string) float64 {
	t.Helper()
	v, ok := vs.Get(name)
	if !ok {
		t.Fatalf("%s is null", name)
	}
	return v
}

// Simulate runs a policy on two nodes of four GPUs with the given jobs.
func Simulate(t *testing.T, policy string, change func(cfg *sim.Config), jobs ...workloads.Job) (*sim.Result, sim.Transitions) {
	t.Helper()
	nodes := []topology.Node{
		{Name: "n1", GPUModel: "H100", Allocatable: topology.DefaultAllocatable(4)},
		{Name: "n2", GPUModel: "H100", Allocatable: topology.DefaultAllocatable(4)},
	}
	c, err := topology.Build([]string{"host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &sim.Config{Cluster: c, Jobs: jobs, Creation: sim.Interleaved, Seed: 7,
		Queues: []quota.Queue{{Name: "default", Nominal: quota.Amounts{8000}, Covers: [4]bool{true}}}}
	if change != nil {
		change(cfg)
	}
	declared, ok := policies.Lookup(policy)
	if !ok {
		t.Fatalf("no policy %s", policy)
	}
	var transitions sim.Transitions
	e, err := sim.New(cfg, declared.New(nil), &transitions)
	if err != nil {
		t.Fatal(err)
	}
	return e.Run(), transitions
}

// Gang is a job of some one-GPU pods; times are in seconds.
func Gang(id string, submit int64, pods int32, duration int64) workloads.Job {
	return workloads.Job{ID: id, Submit: submit * Second, Duration: duration * Second, Tenant: "team", PodSets: []workloads.PodSet{{Name: "main", Count: pods,
		Request: topology.Resources{1000, 12_000, 96 << 30, 1}}}}
}

// DeadlockingJobs is two gangs that each need the whole cluster and arrive together.
func DeadlockingJobs() []workloads.Job {
	return []workloads.Job{Gang("A", 0, 8, 600), Gang("B", 0, 8, 600)}
}

// Contention runs four jobs that would each fit one host: two across racks with uplinks at half NIC
// speed, one across hosts, and one that does not communicate.
func Contention(t *testing.T) *sim.Result {
	model := &workloads.ModelProfile{Name: "m", GradientBytes: 10e9, Compute: Second}
	over := func(id string, nodes ...string) workloads.Job {
		j := workloads.Job{ID: id, Duration: 600 * Second, Model: model}
		for _, n := range nodes {
			j.PodSets = append(j.PodSets, workloads.PodSet{Name: n, Count: 1, Node: n, Request: topology.Resources{2000, 1000, 1 << 30, 1}})
		}
		return j
	}
	r, _ := Simulate(t, "per-pod", func(cfg *sim.Config) {
		var nodes []topology.Node
		for _, name := range []string{"a1", "a2", "b1", "b2"} {
			nodes = append(nodes, topology.Node{Name: name, GPUModel: "H100", Path: []string{name[:1]}, Allocatable: topology.DefaultAllocatable(4)})
		}
		c, err := topology.Build([]string{"rack", "host"}, nodes)
		if err != nil {
			t.Fatal(err)
		}
		p := fabric.Profile{Name: "test", DomainGPUs: 4, DomainBusBW: 100, NICs: 1, NICGBps: 10, NetEfficiency: 1,
			Intra: fabric.Latency{B0: 1}, Inter: fabric.Latency{B0: 1}}
		f, err := fabric.New(p, c, map[string]fabric.Level{"rack": {Oversubscription: 4, Efficiency: 1}})
		if err != nil {
			t.Fatal(err)
		}
		cfg.Cluster, cfg.Fabric, cfg.Sharing = c, f, sim.Fluid
	}, over("A", "a1", "b1"), over("B", "a2", "b2"), over("C", "a1", "a2"), Gang("D", 0, 1, 100))
	return r
}

// FitsTerminal fails the test if a line exceeds 100 columns.
func FitsTerminal(t *testing.T, text string) {
	t.Helper()
	for line := range strings.Lines(text) {
		if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > 100 {
			t.Errorf("%d columns: %s", n, line)
		}
	}
}

// FullResult fills every field of summary.json, for golden files that expose format changes.
func FullResult() *sim.Result {
	r := Result(3, 8, 4)
	r.End = 10 * Hour
	Finish(&r.Jobs[0], 10, 600)
	r.Books.Move(0, ledger.NoDemand, ledger.Held, 3000)
	r.Books.Move(1, ledger.NoDemand, ledger.Running, 2000)
	r.Books.Advance(r.End)
	r.Books.Settle(1, &ledger.Stretch{Milli: 2000, Useful: 9 * Hour, Unshared: 10 * Hour, Wall: 10 * Hour})
	r.AtRisk.AddProduct(2000, uint64(Hour))
	r.Reserved.AddProduct(1000, uint64(Hour))
	r.Config.Cluster.Levels = []string{"rack", "host"}
	r.Last = sim.Sample{Time: r.End, Free: 7000, Fragment: 500, Largest: []int64{6000, 4000, 7000}, Unusable: []int64{1000, 3000}}
	r.Samples = []sim.Sample{{Free: 12_000, Fragment: 0, Largest: []int64{8000, 8000, 12_000}, Unusable: []int64{0, 0}},
		{Time: 8 * Hour, Free: 9000, Fragment: 1001, Largest: []int64{5001, 4000, 7000}, Unusable: []int64{3001, 1000}}}
	r.Findings = []sim.Finding{{Kind: sim.Starvation, Time: 5 * Hour, Jobs: []int32{1, 2}, Detail: "waits behind a job that never fits"}}
	r.Config.Until = r.End
	r.Jobs[1].Message, r.Jobs[2].Message = "there is no rack", "there is no rack"
	return r
}

func JSON(t *testing.T, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	return string(b) + "\n"
}
