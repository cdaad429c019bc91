package workload

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func TestOnlyTheDemandOfATeamGoesByTheRecordedQueue(t *testing.T) {
	job, jobs := &workloads.Job{Queue: file.DefaultQueue, RecordedQueue: "llm"}, &joblist.List{}
	jobs.Append(job)
	for want, scale := range map[string]*file.Scale{"": {Demand: 1.3}, "llm": {TenantDemand: map[string]float64{"llm": 2}}} {
		if got := newDemandFactors(jobs, scale, Platform{Cluster: &clusters.Cluster{Declared: &topology.Cluster{}}}).teamOf(job); got != want {
			t.Errorf("with %+v, the team is %q, want %q", scale, got, want)
		}
	}
}

func TestAFactorCanNameAQueueBesideTenants(t *testing.T) {
	jobs := &joblist.List{}
	ofLLM, ofVision := &workloads.Job{Tenant: "u0", Queue: "llm"}, &workloads.Job{Tenant: "u0", Queue: "vision"}
	jobs.Append(ofLLM)
	jobs.Append(ofVision)
	for key, want := range map[string][2]float64{"llm": {2, 1}, "u0": {2, 2}} {
		scale := &file.Scale{TenantDemand: map[string]float64{key: 2}}
		factors := newDemandFactors(jobs, scale, Platform{Cluster: &clusters.Cluster{Declared: &topology.Cluster{}}})
		if got := [2]float64{factors.of(ofLLM), factors.of(ofVision)}; got != want {
			t.Errorf("with a factor for %s, those of llm and vision are %v, want %v", key, got, want)
		}
	}
}
