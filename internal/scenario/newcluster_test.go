package scenario

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

const twoTeams = `workload:
  jobs:
  - {id: train, tenant: llm, gpus: 16, duration: 6h, submitEvery: 12h, arrivals: random}
  - {id: test, tenant: speech, gpus: 1, duration: 2h, submitEvery: 1h, arrivals: random}
`

func jobsIn(s *Scenario) (jobs []workloads.Job) {
	for i := range s.Config.NumJobs() {
		jobs = append(jobs, s.Config.Job(i))
	}
	return jobs
}

func submissionsIn(s *Scenario) []int64 {
	return lists.Map(jobsIn(s), func(j workloads.Job) int64 { return j.Submit })
}

func TestNoClusterChangesAStatedDemand(t *testing.T) {
	onRacks := func(racks int) []workloads.Job {
		return jobsIn(mustResolve(t, fmt.Sprintf("cluster: {synthetic: {racks: %d, hosts: 2, gpus: 8}}\nworkload: {synthetic: {mix: llm, demandGPUs: 40}, start: empty}", racks)))
	}
	small := onRacks(1)
	if !reflect.DeepEqual(small, onRacks(32)) {
		t.Error("the jobs of 1 and of 32 racks differ")
	}

	var work float64
	for _, j := range small {
		work += float64(j.GPUs) * float64(j.Duration)
	}
	period := float64(small[len(small)-1].Submit)
	if mean := work / period; math.Abs(mean/40-1) > 0.01 {
		t.Errorf("the jobs ask for %.1f GPUs on average, want 40", mean)
	}
	if weeks := period / float64(demand.Week); weeks < 3 || weeks > 5 {
		t.Errorf("the jobs arrive over %.1f weeks, want about 4", weeks)
	}
}

func TestExpectedWork(t *testing.T) {
	const mix = "workload: {synthetic: {mix: llm, jobs: 1024, "
	for text, want := range map[string]*demand.Expected{
		mix + "load: 0.5}}":                          nil,
		mix + "demandGPUs: 64}}":                     {Mix: "llm", MeanGPUs: 64, LargestJobGPUs: 32},
		mix + "demandGPUs: 5, largestJobGPUs: 256}}": {Mix: "llm", MeanGPUs: 5, LargestJobGPUs: 256},
		mix + "demandGPUs: 65}}\nscale: {load: 2}":   {Mix: "llm", MeanGPUs: 130, LargestJobGPUs: 64},
		twoTeams: {MeanGPUs: 10, LargestJobGPUs: 16},
		twoTeams + "scale: {tenantDemand: {speech: 2}}":                                 {MeanGPUs: 12, LargestJobGPUs: 16},
		"workload: {jobs: [{id: a, gpus: 1, duration: 1h, count: 2, submitEvery: 1h}]}": nil,
	} {
		got := mustResolve(t, text).Expected
		if got != nil && want != nil {
			want.PeriodSeconds = got.PeriodSeconds // that of a mix depends on its draws
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s:\nExpected = %+v, want %+v", text, got, want)
		}
	}

	const fourWeeks = 28 * 24 * 3600
	if got := mustResolve(t, twoTeams).Expected.PeriodSeconds; got != fourWeeks {
		t.Errorf("period of the listed jobs = %v s, want %v", got, fourWeeks)
	}
}

func TestTeamsArriveOverOnePeriod(t *testing.T) {
	const team = "workload:\n  jobs:\n  - {id: tune, gpus: 8, duration: 12h, submitEvery: 12h, arrivals: random}\n  - "
	for _, c := range []struct {
		name, other string
		days, mean  float64
		isWarned    bool
	}{
		{"a stated count", "{id: a, gpus: 4, duration: 1d, submitEvery: 1d, count: 365, arrivals: random}", 365, 12, false},
		{"a count by the clock", "{id: a, gpus: 4, duration: 1d, submitEvery: 1d, count: 365}", 365, 12, false},
		{"a short count", "{id: a, gpus: 4, duration: 1d, submitEvery: 1d, count: 7, arrivals: random}", 28, 9, true},
		{"rare jobs", "{id: a, gpus: 9, duration: 10d, submitEvery: 90d, arrivals: random}", 900, 9, false},
		{"long jobs", "{id: a, gpus: 2, duration: 60d, submitEvery: 10d, arrivals: random}", 600, 20, false},
		{"a late team", "{id: a, gpus: 4, duration: 1d, submit: 28d, submitEvery: 1d, arrivals: random}", 56, 10, false},
		{"a service", "{id: a, gpus: 16, duration: 365d}", 28, 24, false},
	} {
		s := mustResolve(t, team+c.other)
		tunes := lists.Filter(jobsIn(s), func(j workloads.Job) bool { return strings.HasPrefix(j.ID, "tune") })
		if days := float64(len(tunes)) / 2; days != c.days {
			t.Errorf("%s: the first team arrives for %g days, want %g", c.name, days, c.days)
		}
		if got := s.Expected.MeanGPUs; math.Abs(got-c.mean) > 1e-6 {
			t.Errorf("%s: the mean is %g GPUs, want %g", c.name, got, c.mean)
		}
		if got := s.Warnings.Has("arrivals-end-early"); got != c.isWarned {
			t.Errorf("%s: warned = %v, want %v", c.name, got, c.isWarned)
		}
	}
}

func TestAMixArrivesAsLongAsTheListedJobs(t *testing.T) {
	const mix = "workload:\n  synthetic: {mix: llm, demandGPUs: 8}\n  start: empty\n"
	alone := mustResolve(t, mix).Config.NumJobs()
	s := mustResolve(t, mix+"  jobs: [{id: a, gpus: 1, duration: 1h, submitEvery: 28d, arrivals: random}]")
	if got, want := s.Config.NumJobs(), 10*alone+10; got != want {
		t.Errorf("there are %d jobs, want the %d of ten times four weeks", got, want)
	}
}

func TestAnOverrideOfTheLoadReplacesTheDemand(t *testing.T) {
	load, err := file.Set("--set", "workload.synthetic.load", "0.5")
	if err != nil {
		t.Fatal(err)
	}
	f, err := mustResolve(t, "workload: {synthetic: {mix: llm, jobs: 9, demandGPUs: 4}}").Parsed().With(load)
	if err != nil {
		t.Fatal(err)
	}
	if got := f.Workload.Synthetic; got.Load != 0.5 || got.DemandGPUs != 0 {
		t.Errorf("mix = %+v, want only the load", got)
	}
}

func TestCheckpointCostOfAMix(t *testing.T) {
	for field, want := range map[string]time.Duration{"": 30 * time.Second, "checkpointCost: 0s": 0, "checkpointCost: 1m": time.Minute} {
		jobs := jobsIn(mustResolve(t, "workload: {synthetic: {mix: llm, jobs: 200, demandGPUs: 64, "+field+"}}"))
		gang := lists.Find(jobs, func(j *workloads.Job) bool { return j.GPUs >= 32 })
		if got := time.Duration(gang.CheckpointCost); got != want {
			t.Errorf("%q: a checkpoint costs %v, want %v", field, got, want)
		}
	}
}

// The times are part of the meaning of a seed, on every processor.
func TestDeterminismOfRandomArrivals(t *testing.T) {
	s := mustResolve(t, "workload: {jobs: [{id: a, gpus: 1, duration: 1m, count: 3, submit: 1s, submitEvery: 1h, arrivals: random}]}")
	if got, want := submissionsIn(s), []int64{3714021e6, 4595144e6, 8364343e6}; !slices.Equal(got, want) {
		t.Errorf("submissions = %v, want %v", got, want)
	}
}

func TestASeedDrawsRandomArrivals(t *testing.T) {
	first, stated := mustResolve(t, twoTeams), mustResolve(t, twoTeams+"seed: 2")
	redrawn, err := first.WithSeed(2)
	if err != nil {
		t.Fatal(err)
	}

	if got, want := first.Config.NumJobs(), 2*28+24*28; got != want {
		t.Errorf("there are %d jobs, want the %d of four weeks", got, want)
	}
	if slices.Equal(submissionsIn(first), submissionsIn(stated)) {
		t.Error("the seeds 1 and 2 draw the same times")
	}
	if !reflect.DeepEqual(jobsIn(redrawn), jobsIn(stated)) {
		t.Error("WithSeed and a stated seed draw different jobs")
	}
	if first.Hash() != stated.Hash() || first.Demand() != stated.Demand() {
		t.Error("the seed changes the hash")
	}
	if other := mustResolve(t, twoTeams+"  - {id: more, gpus: 1, duration: 1h}"); other.Hash() == first.Hash() || other.Demand() == first.Demand() {
		t.Error("a further job leaves the hash as it is")
	}
}

// Jobs of equal length on one GPU are an M/D/1 queue, whose mean wait the Pollaczek-Khinchine formula gives.
func TestRandomArrivalsWaitAsInAnMD1Queue(t *testing.T) {
	const minutes, load = 36.0, 0.6
	s := mustResolve(t, "cluster: {synthetic: {hosts: 1, gpus: 1}}\npolicies: [gang]\n"+
		"workload: {jobs: [{id: a, gpus: 1, duration: 36m, count: 20000, submitEvery: 1h, arrivals: random}]}")
	e, err := sim.New(s.Config, s.Policies[0].Declaration.New(nil), nil)
	if err != nil {
		t.Fatal(err)
	}
	for e.Step() {
	}

	var waited time.Duration
	for _, row := range e.Finish().Rows() {
		waited += time.Duration(row.FirstStart - row.Submit)
	}
	got, want := waited.Minutes()/float64(s.Config.NumJobs()), minutes*load/(2*(1-load))
	t.Logf("the mean wait is %.1f minutes, and %.1f by the formula", got, want)
	if math.Abs(got/want-1) > 0.05 {
		t.Error("they differ by more than 5 %")
	}
}

func TestAMixGrowsBesideAService(t *testing.T) {
	const mix = "workload:\n  synthetic: {mix: llm, jobs: 100, demandGPUs: 20}\n  jobs: [{id: a, tenant: prod, gpus: 32, duration: 365d"
	for rest, want := range map[string]struct {
		jobs int
		gpus float64
	}{
		"}]\nscale: {demand: 2}":                            {202, 104},
		"}]\nscale: {demand: 2, tenantDemand: {prod: 1}}":   {201, 72},
		", count: 1, submitEvery: 1s}]\nscale: {demand: 2}": {102, 84},
	} {
		s := mustResolve(t, mix+rest)
		if jobs, gpus := len(jobsIn(s)), s.Expected.MeanGPUs; jobs != want.jobs || gpus != want.gpus {
			t.Errorf("%s: %d jobs ask for %g GPUs, want %+v", rest, jobs, gpus, want)
		}
	}

	plain, faster := mustResolve(t, mix+"}]"), mustResolve(t, mix+"}]\nscale: {load: 2}")
	want := plain.Expected.PeriodSeconds / 2
	last := float64(jobsIn(faster)[100].Submit) / 1e9
	if period := faster.Expected.PeriodSeconds; math.Abs(period-want) > 1 || math.Abs(last-want) > 1 {
		t.Errorf("at twice the load, the period is %g s and the last job arrives at %g s, want %g", period, last, want)
	}
}
