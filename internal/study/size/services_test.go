package size

import (
	"fmt"
	"math"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestAServiceAddsItsOwnNodes(t *testing.T) {
	const teams = `seed: 1
policies: [gang]
prices: {nodeHour: {default: 10}}
workload:
  start: %s
  jobs:
  - {id: test, gpus: 4, duration: 6h, submitEvery: 6h, arrivals: random}
  - {id: big, gpus: 64, duration: 1h, submitEvery: 14d, count: 2, arrivals: random}
%s`
	for _, start := range []string{"empty", "warm"} {
		without, alone := findAnswer(t, askAsSize(t, fourNodes+fmt.Sprintf(teams, start, ""), nil, "p95<=2h"))
		for service, added := range map[string]int{"gpus: 32, duration: 365d": 4, "gpus: 8, duration: 28d": 1, "gpus: 8, count: 2, duration: 70d": 2} {
			with, f := findAnswer(t, askAsSize(t, fourNodes+fmt.Sprintf(teams, start, "  - {id: serve, "+service+"}"), nil, "p95<=2h"))
			if with.Count != without.Count || with.question.nodesAt(0) != without.question.nodesAt(0)+added {
				t.Errorf("%s: the range is %s to %s, want %d above %s to %s", service, with.From, with.To, added, without.From, without.To)
			}
			want := alone.sufficient.Nodes() + added
			if got, cost := f.sufficient.Nodes(), *f.Choice.ExtraPerHour; got != want || cost != float64(10*want) {
				t.Errorf("%s start, %s: %d nodes for %g, want %d for %d", start, service, got, cost, want, 10*want)
			}
		}
	}
}

const teamAndService = `seed: 1
policies: [gang]
workload:
  jobs:
  - {id: test, tenant: lab, gpus: 8, duration: 20h, submitEvery: 12h, arrivals: random}
  - id: serve
    tenant: prod.eu
    gpus: 16
    duration: 365d
`

func TestSettingsOfAServiceAloneKeepItAService(t *testing.T) {
	_, plain := findAnswer(t, askAsSize(t, fourNodes+teamAndService, nil, NewClusterTarget))
	for more, added := range map[string]int{
		"    submit: 1h": 0,
		"  rules: [{when: {tenant: prod.eu}, set: {priority: 5}}]": 0,
		"scale: {tenantDemand: {prod.eu: 2}}":                      2,
	} {
		_, f := findAnswer(t, askAsSize(t, fourNodes+teamAndService+more, nil, NewClusterTarget))
		if got, want := f.sufficient.Nodes(), plain.sufficient.Nodes()+added; got != want || !f.decisive().Seeds[0].isBesideServices {
			t.Errorf("%s: %d nodes with the notes %v, want %d beside the service", more, got, f.Notes, want)
		}
	}
}

func TestAServiceThatAnotherJobNamesStaysAJob(t *testing.T) {
	const follower = "  - {id: next, gpus: 1, duration: 1h, afterJobs: [{job: serve, kind: after}]}"
	_, f := findAnswer(t, askAsSize(t, fourNodes+teamAndService+follower, nil, NewClusterTarget))
	if f.decisive().Seeds[0].isBesideServices {
		t.Error("the service was taken out, want it as a job")
	}
}

func TestATargetOnAServiceAloneKeepsItAJob(t *testing.T) {
	for group, want := range map[string]bool{
		"tenant.prod.eu": true, "priority.5": true, "priority.0": true, "size.gpus_9_32": true,
		"tenant.lab": false, "size.gpus_2_8": false, "queue.default": false,
	} {
		_, f := findAnswer(t, askAsSize(t, fourNodes+teamAndService+"    priority: 5", []string{"nodes=8,9"}, group+".wait.p95_seconds<=1h"))
		if isJob := !f.decisive().Seeds[0].isBesideServices; isJob != want || f.sufficient == nil {
			t.Errorf("%s: the answer is %v, and the service is a job: %v, want %v", group, f.Answer, isJob, want)
		}
	}
}

func TestASizeWithoutRoomForAServiceHasTheSameDemand(t *testing.T) {
	a, _ := findAnswer(t, askAsSize(t, fourNodes+teamAndService, []string{"nodes=2,8"}, NewClusterTarget))
	if warnings := a.first.warnings; warnings.Has("jobs-change") {
		t.Errorf("warnings = %v, want none on other jobs", warnings)
	}
}

func TestAServiceTakesTheQuotaOfItsQueue(t *testing.T) {
	c := &sim.Config{Queues: []quota.Queue{{Name: "other"}, {Name: "prod"}}}
	prod := &c.Queues[1]
	prod.Covers[topology.GPU], prod.Nominal[topology.GPU] = true, 12*topology.Milli
	service := &workloads.Job{Queue: "prod", PodSets: []workloads.PodSet{{Count: 1, Request: topology.Resources{topology.GPU: 8 * topology.Milli}}}}

	if fits := takeQuota(c, service); !fits || prod.Nominal[topology.GPU] != 4*topology.Milli {
		t.Errorf("fits = %v and leaves %d milli-GPU, want 4 GPUs", fits, prod.Nominal[topology.GPU])
	}
	if takeQuota(c, service) {
		t.Error("a second service fits into 4 GPUs")
	}
}

func TestMadeUpJobsHaveTheirPeriod(t *testing.T) {
	for workload, want := range map[string]float64{
		"{jobs: [{id: a, gpus: 8, duration: 5d, submitEvery: 1d, arrivals: random}]}": 50,
		"{synthetic: {mix: deep-learning, demandGPUs: 1600}}":                         6,
	} {
		s, _, err := (&study.Evaluator{Base: parse(t, fourNodes+"workload: "+workload)}).Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := math.Round(s.Expected.PeriodSeconds / (24 * 3600)); got != want {
			t.Errorf("%s: %g days, want %g", workload, got, want)
		}
	}
}
