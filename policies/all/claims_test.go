package all_test

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// countingBinder counts calls of Why. It hides ReasonClassifier, so the engine asks job by job.
type countingBinder struct {
	sim.Binder
	asked *int
}

func (b countingBinder) Why(v sim.View, j int32) sim.Reason {
	*b.asked++
	return b.Binder.Why(v, j)
}

type countingAdmitter struct {
	sim.Admitter
	asked *int
}

func (a countingAdmitter) Why(v sim.View, j int32) sim.Reason {
	*a.asked++
	return a.Admitter.Why(v, j)
}

// runCounting returns a run and the number of reasons that the engine asked for.
func runCounting(t *testing.T, cfg *sim.Config, policy string, byClass bool) (o outcome, asked int) {
	d, _ := policies.Lookup(policy)
	p := d.New(nil)
	classifier, _ := p.Binder.(sim.ReasonClassifier)
	ofQueued, _ := p.Admitter.(sim.ReasonClassifier)
	p.Admitter, p.Binder = countingAdmitter{p.Admitter, &asked}, countingBinder{p.Binder, &asked}
	if byClass && ofQueued != nil {
		p.Admitter = struct {
			sim.Admitter
			sim.ReasonClassifier
		}{p.Admitter, ofQueued}
	}
	if byClass && classifier != nil {
		p.Binder = struct {
			sim.Binder
			sim.ReasonClassifier
		}{p.Binder, classifier}
	}
	e, err := sim.New(cfg, p, &o.tape)
	if err != nil {
		t.Fatal(err)
	}
	o.Result = e.Run()
	return o, asked
}

// Memory runs out first, so a long backlog claims many free GPUs.
func TestClaimsByClassEqualClaimsByJob(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	byClass, byJob := map[string]int{}, map[string]int{}
	for seed := range samples(4, 24) {
		r := rand.New(rand.NewPCG(seed, 4))
		var jobs []workloads.Job
		for i := range int64(200) {
			j := job(i, 20+r.Int64N(300), 1+r.Int32N(4)/3)
			j.Priority, j.PodSets[0].Request[topology.Memory] = r.Int32N(10)/9, (400+r.Int64N(3)*600)*topology.GiB
			if seed%4 >= 2 && i%4 == 0 {
				j.AntiAffinity = []workloads.PodTerm{{Level: "rack"}}
			}
			jobs = append(jobs, j)
		}
		cfg := cluster(t, 8+r.IntN(8), 16, jobs...)
		cfg.Timing = []sim.Timing{sim.Instant, sim.Kubernetes}[seed%2]
		cfg.PodsReady = sim.PodsReady{Enabled: true, Timeout: 900 * second, BackoffLimit: 2}
		cfg.Actions = []sim.Action{{Time: 300 * second, Do: sim.DoDown, Job: -1}, {Time: 900 * second, Do: sim.DoUp, Job: -1}}
		for _, name := range []string{"per-pod", "gang", "native-gang", "volcano", "yunikorn", "backfill"} {
			got, few := runCounting(t, cfg, name, true)
			want, many := runCounting(t, cfg, name, false)
			if !reflect.DeepEqual(got.Books, want.Books) || !slices.Equal(got.tape, want.tape) || !slices.Equal(got.Jobs, want.Jobs) {
				t.Errorf("seed %d, %s: the ledgers or the reasons differ", seed, name)
			}
			byClass[name] += few
			byJob[name] += many
		}
	}
	for name, few := range byClass {
		if 2*few > byJob[name] {
			t.Errorf("%s: %d questions with classes, %d without", name, few, byJob[name])
		}
	}
}

func TestBacklogOfAnotherModelIsNotWalked(t *testing.T) {
	questions := func(n int64) int {
		var jobs []workloads.Job
		for i := range n {
			j := job(100*i, []int64{5000, 1}[i%2], 1)
			j.PodSets[0].Models = []string{[]string{"gpu", "idle"}[i%2]}
			jobs = append(jobs, j)
		}
		cfg := cluster(t, 2, 2, jobs...)
		nodes := slices.Clone(cfg.Cluster.Nodes)
		nodes[1].GPUModel, cfg.Timing = "idle", sim.Kubernetes
		var err error
		if cfg.Cluster, err = topology.Build(cfg.Cluster.Levels, nodes); err != nil {
			t.Fatal(err)
		}
		_, asked := runCounting(t, cfg, "gang-topology", true)
		return asked
	}
	if small, large := questions(100), questions(1000); small == 0 || large > 13*small {
		t.Errorf("ten times the jobs ask for %d reasons, against %d", large, small)
	}
}

type countingClassifier struct {
	sim.ReasonClassifier
	asked *int
}

func (c countingClassifier) ClassReason(v sim.View, class int32) (sim.Reason, bool) {
	*c.asked++
	return c.ReasonClassifier.ClassReason(v, class)
}

func TestBacklogWithTermsOrRolesIsAskedByClass(t *testing.T) {
	for feature, add := range map[string]func(*workloads.Job){
		"terms": func(j *workloads.Job) { j.AntiAffinity = []workloads.PodTerm{{Level: "host"}} },
		"roles": func(j *workloads.Job) {
			j.PodSets = append(j.PodSets, workloads.PodSet{Name: "launcher", Count: 1,
				Role: &workloads.Role{After: []workloads.Dependency{{PodSet: "main"}}}})
		},
	} {
		var jobs []workloads.Job
		for i := range int64(100) {
			j := job(i, 300, 1)
			j.PodSets[0].Request[topology.Memory] = topology.DefaultAllocatable(16)[topology.Memory]
			add(&j)
			jobs = append(jobs, j)
		}
		cfg := cluster(t, 8, 16, jobs...)
		cfg.Timing = sim.Kubernetes
		for _, name := range []string{"per-pod", "native-gang", "yunikorn"} {
			d, _ := policies.Lookup(name)
			p, asked, instants := d.New(nil), 0, 0
			p.Binder = struct {
				sim.Binder
				sim.ReasonClassifier
			}{countingBinder{p.Binder, &asked}, countingClassifier{p.Binder.(sim.ReasonClassifier), &asked}}
			e, err := sim.New(cfg, p, nil)
			if err != nil {
				t.Fatal(err)
			}
			for e.Step() {
				instants++
			}
			if asked == 0 || asked > 5*instants {
				t.Errorf("%s, %s: %d questions in %d instants", feature, name, asked, instants)
			}
		}
	}
}
