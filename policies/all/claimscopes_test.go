package all_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// scoper has the methods by which a controller spares the engine its questions about unchanged queues.
type scoper interface {
	ReasonScope(class int32, why sim.Reason) (int32, bool)
	ChangedScopes(undelivered []sim.Signal) []int32
}

type namedPolicy struct {
	name  string
	given params
}

var policiesWithQuota = []namedPolicy{
	{"gang", nil},
	{"gang", params{"strategy": "StrictFIFO"}},
	{"gang", params{"version": "0.17", "fairSharing": "on"}},
	{"gang-topology", nil},
	{"volcano", nil},
	{"yunikorn", nil},
	{"backfill", nil},
	{"slurm", nil},
}

// runAsking returns a run and the number of reasons that the engine asked for. Without scopes, the engine asks about
// every waiting job of every queue in each instant.
func runAsking(t *testing.T, cfg *sim.Config, policy namedPolicy, withScopes bool) (o outcome, asked int) {
	t.Helper()
	d, _ := policies.Lookup(policy.name)
	p := d.New(policy.given)
	admitter, binder := p.Admitter, p.Binder
	p.Admitter, p.Binder = countingAdmitter{admitter, &asked}, countingBinder{binder, &asked}

	if s, ok := admitter.(scoper); ok && withScopes {
		p.Admitter = struct {
			sim.Admitter
			sim.ReasonClassifier
			scoper
		}{p.Admitter, countingClassifier{admitter.(sim.ReasonClassifier), &asked}, s}
	}
	if s, ok := binder.(scoper); ok && withScopes {
		p.Binder = struct {
			sim.Binder
			sim.ReasonClassifier
			scoper
		}{p.Binder, countingClassifier{binder.(sim.ReasonClassifier), &asked}, s}
	}

	e, err := sim.New(cfg, p, &o.tape)
	if err != nil {
		t.Fatal(err)
	}
	o.Result = e.Run()
	return o, asked
}

func teamQueue(team int, gpus int64) quota.Queue {
	g := quota.Group{Covers: [quota.Resources]bool{topology.GPU: true}, Flavors: []quota.FlavorQuota{{}}}
	g.Flavors[0].Quota[topology.GPU].Nominal = gpus * topology.Milli
	return quota.Queue{Name: fmt.Sprint("team", team), Groups: []quota.Group{g}}
}

// randomTeams overloads the quotas of twelve teams, on a cluster that has room for a part of their backlog or for all of it.
// Jobs come and end on whole tens of seconds, so that events of different teams meet in one cycle.
func randomTeams(t *testing.T, r *rand.Rand) *sim.Config {
	const teams = 12
	var queues []quota.Queue
	cohorts := 1 + r.IntN(4)
	for team := range teams {
		q := teamQueue(team, 4+4*r.Int64N(2))
		if r.IntN(3) > 0 {
			q.Cohort = fmt.Sprint("cohort", r.IntN(cohorts))
			q.Preemption.Reclaim = []quota.Policy{quota.Never, quota.Any}[r.IntN(2)]
		}
		if q.Cohort != "" && r.IntN(2) == 0 {
			q.Groups[0].Flavors[0].Quota[topology.GPU].Borrowing = quota.Max(2 * topology.Milli)
		}
		q.Preemption.Within = []quota.Policy{quota.Never, quota.LowerPriority}[r.IntN(2)]
		if r.IntN(4) == 0 {
			q.Strategy = quota.StrictFIFO
		}
		queues = append(queues, q)
	}

	var jobs []workloads.Job
	sizes := 1 + r.Int32N(4)
	memory := r.Int64N(2) * 800 * topology.GiB // a job within its quota can then wait beside free GPUs
	for i := range int64(180) {
		j := job(i/4*10, 50+10*r.Int64N(40), 4-r.Int32N(sizes))
		j.Queue, j.Priority = queues[r.IntN(teams)].Name, r.Int32N(8)/7
		j.PodSets[0].Request[topology.Memory] = memory
		if r.IntN(40) == 0 {
			j.PodSets[0].Charge = &workloads.Charge{Request: topology.Resources{topology.GPU: topology.Milli / 2}}
		}
		jobs = append(jobs, j)
	}

	cfg := cluster(t, 10+r.IntN(40), 8, jobs...)
	cfg.Queues = queues
	cfg.Timing = []sim.Timing{sim.Instant, sim.Kubernetes}[r.IntN(2)]
	if r.IntN(3) == 0 {
		cfg.Timing.AdmitterCycle = 7 * second // quota is then often released while the Admitter is busy
	}
	if r.IntN(2) == 0 {
		cfg.Prices = &sim.Prices{GPUHour: []float64{2}}
	}
	if r.IntN(4) == 0 {
		cfg.Until = 600 * second
	}
	cfg.PodsReady = sim.PodsReady{Enabled: true, Timeout: 900 * second, BackoffLimit: 2, BlockAdmission: r.IntN(8) == 0}
	cfg.Actions = []sim.Action{{Time: 300 * second, Do: sim.DoDown, Job: -1}, {Time: 700 * second, Do: sim.DoUp, Job: -1}}
	for range r.IntN(5) {
		gpus := quota.Item{FR: quota.FR(topology.GPU), Amount: (4 + r.Int64N(12)) * topology.Milli}
		cfg.Calendar = append(cfg.Calendar,
			sim.CalendarEntry{Do: sim.DoSetQuota, At: r.Int64N(900) * second, Queue: r.Int32N(teams), Quota: []quota.Item{gpus}})
	}
	return cfg
}

func TestAskingChangedQueuesEqualsAskingAll(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range samples(6, 60) {
		cfg := randomTeams(t, rand.New(rand.NewPCG(seed, 5)))
		for _, policy := range policiesWithQuota {
			got, _ := runAsking(t, cfg, policy, true)
			want, _ := runAsking(t, cfg, policy, false)
			if !reflect.DeepEqual(got.Books, want.Books) || !reflect.DeepEqual(got.Idle, want.Idle) {
				t.Errorf("seed %d, %v: the accounts differ", seed, policy)
			}
			if !slices.Equal(got.tape, want.tape) || !slices.Equal(got.Jobs, want.Jobs) {
				t.Errorf("seed %d, %v: the transitions or the reasons of the jobs differ", seed, policy)
			}
		}
	}
}

// independentTeams gives each team a hard quota of 4 GPUs, a backlog, and free GPUs for all of it.
func independentTeams(t *testing.T, teams int) *sim.Config {
	var queues []quota.Queue
	var jobs []workloads.Job
	for team := range teams {
		q := teamQueue(team, 4)
		queues = append(queues, q)
		for n := range int32(8) {
			j := job(int64(team), 1000+37*int64(team)+int64(n), 1+n%4)
			j.Queue = q.Name
			jobs = append(jobs, j)
		}
	}
	cfg := cluster(t, 3*teams, 8, jobs...)
	cfg.Queues, cfg.Timing = queues, sim.Kubernetes
	return cfg
}

func TestQuestionsGrowWithTheTeamsAndNotWithTheirSquare(t *testing.T) {
	for _, policy := range policiesWithQuota {
		_, few := runAsking(t, independentTeams(t, 4), policy, true)
		_, many := runAsking(t, independentTeams(t, 24), policy, true)
		if few == 0 || many > 9*few {
			t.Errorf("%v: six times the teams ask for %d reasons, against %d", policy, many, few)
		}
	}
}
