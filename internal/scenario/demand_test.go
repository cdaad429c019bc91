package scenario

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

func resolveWorkload(t *testing.T, fields string) *Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 32, gpus: 8}}\n"+fields))
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func submissions(s *Scenario) string {
	var list []string
	for _, j := range s.Config.Expanded().Jobs {
		list = append(list, fmt.Sprintf("%s@%s+%s", j.ID, file.Duration(j.Submit), file.Duration(j.Duration)))
	}
	return strings.Join(list, " ")
}

func TestDemandAndWarmStart(t *testing.T) {
	const twoWeeks = "workload: {jobs: [{id: a, count: 2, submitEvery: 13d, gpus: 8, duration: 10h}]}\n"
	const twoTenants = "workload: {jobs: [{id: a, tenant: x, gpus: 1, duration: 1h}, {id: b, tenant: y, submit: 2h, gpus: 1, duration: 1h}]}\n"
	for _, c := range []struct{ fields, want, assumed string }{
		{twoWeeks + "scale: {demand: 2}", "a-0@0s+10h a-1~2@6d+10h a-0~2@7d+10h a-1@13d+10h", "whole weeks"},
		{twoWeeks + "scale: {demand: 3}", "a-0@0s+10h a-1~3@2d+10h a-0~3@3d+10h a-1~2@6d+10h a-0~2@7d+10h a-1@13d+10h", "rotated by days"},
		{twoTenants + "scale: {tenantDemand: {y: 2}}", "a@0s+1h b~2@0s+1h b@2h+1h", "rotated by hours"},
		{twoTenants + "scale: {demand: 2, tenantDemand: {y: 0}}", "a@0s+1h a~2@2h+1h", "1.00 times"},
		{"workload: {jobs: [{id: a, gpus: 1, duration: 1h}]}\nscale: {demand: 2}", "a@0s+1h a~2@0s+1h", "submitted at once"},
		{"workload: {start: warm, jobs: [{id: a, count: 2, submitEvery: 1h, gpus: 1, duration: 210m}]}",
			"a-0~-1@0s+1h30m a-1~-1@0s+2h30m a-1~-2@0s+30m a-0@0s+3h30m a-1@1h+3h30m", "submitted every 2h"},
		{"workload: {start: warm, jobs: [{id: a, count: 2, submitEvery: 1s, gpus: 1, duration: 1h}]}", "a-0@0s+1h a-1@1s+1h", "one batch"},
		{"workload: {start: warm, jobs: [{id: a, count: 2, submitEvery: 2h, gpus: 1, duration: 30d}]}", "a-0@0s+30d a-1@2h+30d", "too short"},
	} {
		s := resolveWorkload(t, c.fields)
		if got := submissions(s); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.fields, got, c.want)
		}
		if assumed := strings.Join(s.Assumptions.Strings(), "\n"); !strings.Contains(assumed, c.assumed) {
			t.Errorf("%s\nno assumption says %q:\n%s", c.fields, c.assumed, assumed)
		}
	}
}

func TestCopiesStayWhereTheLogHasItsJobs(t *testing.T) {
	s := resolveWorkload(t, `scale: {demand: 2}
workload:
  jobs:
  - {id: stray, gpus: 8, duration: 1h}
  - {id: a, count: 48, submit: 300d, submitEvery: 1h, gpus: 8, duration: 1h}`)
	perDay := map[int64]int{}
	for _, j := range s.Config.Expanded().Jobs {
		perDay[j.Submit/demand.Day]++
	}
	if got, want := fmt.Sprint(perDay), "map[0:2 300:48 301:48]"; got != want {
		t.Errorf("jobs by day: %s, want %s", got, want)
	}
}

// A search over the factor needs both properties.
func TestMoreDemandAddsJobsAndTheIntendedWork(t *testing.T) {
	var original float64
	var before []workloads.Job
	hashes := map[string]bool{}
	for _, factor := range []float64{1, 1.2, 1.5, 2, 2.7} {
		s := resolveWorkload(t, fmt.Sprintf("workload: {synthetic: {mix: llm, jobs: 2000, load: 0.2}}\nscale: {demand: %v}", factor))
		jobs, work := s.Config.Expanded().Jobs, 0.0
		submitted := map[string]int64{}
		for _, j := range jobs {
			work += float64(j.TotalGPUs()) * float64(j.Duration)
			submitted[j.ID] = j.Submit
		}
		if factor == 1 {
			original = work
		}
		if math.Abs(work/original/factor-1) > 0.05 {
			t.Errorf("a factor of %v gives %.2f times the work", factor, work/original)
		}
		if slices.ContainsFunc(before, func(j workloads.Job) bool { return submitted[j.ID] != j.Submit }) {
			t.Errorf("a factor of %v moves or removes a job of the smaller one", factor)
		}
		if hashes[s.Demand()] {
			t.Errorf("a factor of %v has the hash of another", factor)
		}
		before, hashes[s.Demand()] = jobs, true
	}
}

func TestAdditionsAreNotScaledAndRulesReachThem(t *testing.T) {
	s := resolveWorkload(t, `scale: {demand: 2}
workload:
  jobs: [{id: a, count: 2, submitEvery: 1h, gpus: 16, duration: 1h}, {id: b, gpus: 1, duration: 1h}]
  synthetic: {mix: llm, jobs: 50, load: 0.1, submit: 30d}
  rules:
  - {when: {minGPUs: 16}, set: {priority: 7, topology: {required: rack}}}
  - {when: {maxGPUs: 8}, set: {requestedTime: 5h}}
events: [{at: 100d, do: deleteJob, job: b}]`)
	other, err := s.WithSeed(2)
	if err != nil {
		t.Fatal(err)
	}
	if submissions(other) == submissions(s) {
		t.Error("the seed does not change the synthetic jobs")
	}
	for _, s := range []*Scenario{s, other} {
		jobs, drawn := s.Config.Expanded().Jobs, 0
		for _, j := range jobs {
			if strings.HasPrefix(j.ID, "synthetic-") && j.Submit >= 30*demand.Day {
				drawn++
			}
			large := j.TotalGPUs() >= 16_000
			if (j.Priority == 7) != large || (j.PodSets[0].Topology.Level == "rack") != large || (j.RequestedTime != 0) != (j.TotalGPUs() <= 8000) {
				t.Errorf("the rules are not applied to %+v", j)
			}
		}
		if drawn != 50 || len(jobs) != 56 || jobs[s.Config.Actions[0].Job].ID != "b" {
			t.Errorf("%d of %d jobs are drawn, want 50 of 56, and the event names %s", drawn, len(jobs), jobs[s.Config.Actions[0].Job].ID)
		}
	}
}

func TestResampledDaysKeepWeekdayAndTimeOfDay(t *testing.T) {
	const workload = "workload: {resample: days, jobs: [{id: a, count: 28, submit: 9h, submitEvery: 1d, gpus: 1, duration: 1h}]}\n"
	first := resolveWorkload(t, workload)
	second, err := first.WithSeed(2)
	if err != nil {
		t.Fatal(err)
	}
	direct := resolveWorkload(t, workload+"seed: 2")
	if submissions(second) == submissions(first) || submissions(second) != submissions(direct) || first.Hash() != direct.Hash() {
		t.Errorf("seed 2 must differ from seed 1 in its jobs alone, however it is set:\n%s\n%s", submissions(second), submissions(direct))
	}
	jobs := second.Config.Expanded().Jobs
	if len(jobs) != 28 {
		t.Fatalf("%d jobs, want one for each of 28 days", len(jobs))
	}
	for day, j := range jobs {
		var source, target int
		if _, err := fmt.Sscanf(j.ID, "a-%d@%d", &source, &target); err != nil {
			t.Fatal(j.ID, err)
		}
		if target != day || source%7 != day%7 || j.Submit != int64(day)*demand.Day+9*3600e9 {
			t.Errorf("day %d has %s at %s", day, j.ID, file.Duration(j.Submit))
		}
	}
}

func TestAWarmStartEndsTheAssumptionOfAnEmptyOne(t *testing.T) {
	for start, want := range map[string]bool{"empty": true, "warm": false} {
		s := resolveWorkload(t, "facts: [{code: overfilled-quotas, value: 1m to 1h}]\nworkload: {start: "+start+", jobs: [{id: a, duration: 1m, gpus: 8}]}")
		if s.Assumptions.Has(notice.OverfilledQuotas) != want {
			t.Errorf("%s: %v", start, s.Assumptions)
		}
	}
}
