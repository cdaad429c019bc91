package kueue

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// entryCounter counts the entries of all cycles.
type entryCounter struct {
	*admitter
	count int
}

func (c *entryCounter) Cycle(tx *sim.Tx) bool {
	c.entries = nil
	progress := c.admitter.Cycle(tx)
	c.count += len(c.entries)
	return progress
}

// runGrouped runs a policy whose trees form groups above a number of active queues.
func runGrouped(t *testing.T, cfg *sim.Config, p sim.Policy, above int) (r *sim.Result, entries int) {
	t.Helper()
	counter := &entryCounter{admitter: p.Admitter.(*admitter)}
	counter.groupsAbove, p.Admitter = above, counter
	counter.nominates = true
	e, err := sim.New(cfg, p, nil)
	if err != nil {
		t.Fatal(err)
	}
	return e.Run(), counter.count
}

func hostsInRacks(t *testing.T, racks int) *topology.Cluster {
	t.Helper()
	levels := []string{"rack", "host"}
	nodes, err := topology.Synthetic{Levels: levels, Counts: []int{racks, 2}, GPUs: 8}.Nodes()
	if err != nil {
		t.Fatal(err)
	}
	c, err := topology.Build(levels, nodes)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// borrower returns a queue with a quota of eight GPUs.
func borrower(index int, cohort string, p quota.Preemption) quota.Queue {
	g := quota.Group{Covers: [4]bool{true}, Flavors: []quota.FlavorQuota{{}}}
	g.Flavors[0].Quota[topology.GPU].Nominal = 8 * topology.Milli
	return quota.Queue{Name: fmt.Sprint("q", index), Cohort: cohort, Groups: []quota.Group{g}, Preemption: p}
}

func sortBySubmit(jobs []workloads.Job) {
	slices.SortStableFunc(jobs, func(a, b workloads.Job) int { return cmp.Compare(a.Submit, b.Submit) })
	for i := range jobs {
		jobs[i].Row = int64(i)
	}
}

// randomBorrowers overloads twelve queues, most of which wait with one of two kinds of job.
func randomBorrowers(t *testing.T, r *rand.Rand) *sim.Config {
	cfg := &sim.Config{Cluster: hostsInRacks(t, 4+r.IntN(4)), Timing: sim.Instant, Until: 3600 * sec}
	if r.IntN(2) == 0 {
		cfg.Timing = sim.Kubernetes
	}
	policies := []quota.Policy{quota.Never, quota.LowerPriority, quota.Any}
	preemption := quota.Preemption{Within: policies[r.IntN(2)], Reclaim: policies[r.IntN(3)]}
	preemption.WhileBorrow = preemption.Reclaim != quota.Never && r.IntN(4) == 0
	cohorts, strictOneIn := 1+r.IntN(2), 1+r.IntN(12)
	for i := range 12 {
		q := borrower(i, fmt.Sprint("c", i%cohorts), preemption)
		switch limits := &q.Groups[0].Flavors[0].Quota[topology.GPU]; r.IntN(8) {
		case 0:
			limits.Borrowing = quota.Max(8 * topology.Milli)
		case 1:
			limits.Lending = quota.Max(4 * topology.Milli)
		}
		if r.IntN(strictOneIn) == 0 {
			q.Strategy = quota.StrictFIFO
		}
		cfg.Queues = append(cfg.Queues, q)
		pods, gpus := 1+r.Int32N(2), int64(8)
		if pods == 2 {
			gpus = 6
		}
		for n := range 1 + r.IntN(7) {
			j := job(fmt.Sprint(q.Name, "-", n), r.Int64N(400), pods, gpus, 50+r.Int64N(300))
			if r.IntN(10) == 0 {
				j.Priority = 9
			}
			j.Queue = q.Name
			cfg.Jobs = append(cfg.Jobs, j)
		}
	}
	sortBySubmit(cfg.Jobs)
	return cfg
}

// addFlavorLoop adds a queue whose jobs have two PodSets, of which each flavor holds one. They swap
// flavors in every cycle while they wait for nodes, so the number of cycles decides which they get.
func addFlavorLoop(r *rand.Rand, cfg *sim.Config) {
	cfg.Flavors = []topology.Flavor{{Name: "first"}, {Name: "second"}}
	withQuota := func(gpus int64) []quota.Group {
		g := quota.Group{Covers: [4]bool{true}, Flavors: []quota.FlavorQuota{{Flavor: 0}, {Flavor: 1}}}
		for i := range g.Flavors {
			g.Flavors[i].Quota[topology.GPU].Nominal = gpus * topology.Milli
		}
		return []quota.Group{g}
	}
	q := quota.Queue{Name: "loop", Cohort: "lender", Groups: withQuota(0)} // it borrows, so it is not always first
	cfg.Queues = append(cfg.Queues, q)
	cfg.Cohorts = append(cfg.Cohorts, quota.Cohort{Name: "lender", Groups: withQuota(8)})
	for n := range 6 {
		j := job(fmt.Sprint(q.Name, "-", n), r.Int64N(400), 1, 8, 50+r.Int64N(300))
		j.Queue, j.PodSets = q.Name, append(j.PodSets, j.PodSets[0])
		j.PodSets[0].Name, j.PodSets[1].Name = "leader", "worker"
		cfg.Jobs = append(cfg.Jobs, j)
	}
	sortBySubmit(cfg.Jobs)
}

// settings change the queues of a scenario or the parameters of its policy.
var settings = map[string]func(cfg *sim.Config, params map[string]string){
	"plain":        func(*sim.Config, map[string]string) {},
	"fair sharing": func(_ *sim.Config, params map[string]string) { params["fairSharing"] = "on" },
	"lending limits": func(cfg *sim.Config, _ map[string]string) {
		for _, q := range cfg.Queues {
			q.Groups[0].Flavors[0].Quota[topology.GPU].Lending = quota.Max(4 * topology.Milli)
		}
	},
	"nested cohorts": func(cfg *sim.Config, _ map[string]string) {
		cfg.Cohorts = []quota.Cohort{{Name: "c0", Parent: "top"}, {Name: "c1", Parent: "top"}}
	},
	"two flavors": func(cfg *sim.Config, _ map[string]string) {
		cfg.Flavors = []topology.Flavor{{Name: "first"}, {Name: "second"}}
		for i, q := range cfg.Queues {
			second := q.Groups[0].Flavors[0]
			second.Flavor = 1
			cfg.Queues[i].Groups[0].Flavors = append(q.Groups[0].Flavors, second)
		}
	},
}

func TestGroupsChangeNoResult(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for setting, apply := range settings {
		var saved int
		for seed := range uint64(40) {
			r := rand.New(rand.NewPCG(seed, 3))
			cfg := randomBorrowers(t, r)
			name := []string{"gang", "gang-topology"}[r.IntN(2)]
			params := map[string]string{"version": []string{"0.17.0", "0.19.0", "0.20.0", "0.21"}[r.IntN(4)]}
			apply(cfg, params)
			if seed%2 == 0 {
				addFlavorLoop(r, cfg)
			}
			grouped, alone := NewPolicy(name, params), NewPolicy(name, params)
			got, few := runGrouped(t, cfg, grouped, 0)
			want, many := runGrouped(t, cfg, alone, math.MaxInt)
			if a, b := grouped.Admitter.(*admitter).cycle, alone.Admitter.(*admitter).cycle; a != b {
				t.Errorf("%s, seed %d: %d cycles with groups, and %d without", setting, seed, a, b)
			}
			if got.Digest != want.Digest || !reflect.DeepEqual(got.Books, want.Books) || !reflect.DeepEqual(got.Jobs, want.Jobs) {
				t.Errorf("%s, seed %d: the digests, the ledgers or the reasons differ", setting, seed)
			}
			saved += many - few
		}
		if saved < 500 {
			t.Errorf("%s: groups saved %d entries: too few to prove anything", setting, saved)
		}
	}
}

func TestEntriesGrowWithJobsAndNotWithQueues(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	entries := func(setting string, queues int, p quota.Preemption) int {
		cfg := &sim.Config{Cluster: hostsInRacks(t, queues/2), Timing: sim.Instant}
		for i := range queues {
			cfg.Queues = append(cfg.Queues, borrower(i, fmt.Sprint("c", i%2), p))
			for n := range int64(8) {
				j := job(fmt.Sprint(i, "-", n), n, 1, 8, 1000+int64(i)*7)
				j.Queue = cfg.Queues[i].Name
				cfg.Jobs = append(cfg.Jobs, j)
			}
		}
		sortBySubmit(cfg.Jobs)
		params := map[string]string{}
		settings[setting](cfg, params)
		if len(cfg.Flavors) > 0 { // the nodes hold the quota of both
			cfg.Cluster = hostsInRacks(t, queues)
			// With this gate, a skipped head remembers its tried flavors. It then leaves its group, and costs an entry.
			params["gates"] = "FlavorFungibilityPreserveScanProgress=false"
		}
		_, count := runGrouped(t, cfg, NewPolicy("gang-topology", params), fewQueues)
		return count
	}
	for setting := range settings {
		for _, p := range []quota.Preemption{{}, {Within: quota.LowerPriority, Reclaim: quota.Any}} {
			if small, large := entries(setting, 20, p), entries(setting, 200, p); large > 15*small {
				t.Errorf("%s, %+v: %d entries for 20 queues and %d for 200", setting, p, small, large)
			}
		}
	}
}
