package study

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// countedJobs counts how often jobs are copied and templates are looked up.
type countedJobs struct {
	*joblist.List
	copies, lookups int
}

func (c *countedJobs) Job(i int) workloads.Job {
	c.copies++
	return c.List.Job(i)
}

func (c *countedJobs) Template(i int) *workloads.Job {
	c.lookups++
	return c.List.Template(i)
}

func TestARunMakesFewPassesOverItsJobs(t *testing.T) {
	const jobs = 1000
	f, err := file.Parse("tenants.yaml", []byte(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 2, gpus: 8}}
workload:
  jobs:
  - {id: a, tenant: a, count: 500, submitEvery: 1h, gpus: 8, duration: 1h}
  - {id: b, tenant: b, count: 500, submitEvery: 1h, gpus: 8, duration: 1h}
policies: [backfill]
`))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, "")
	if err != nil {
		t.Fatal(err)
	}
	source := &countedJobs{List: s.Config.Source.(*joblist.List)}
	s.Config.Source = source
	outcomes, err := Run(t.Context(), s.Config, Choices(s), Options{})
	if err != nil {
		t.Fatal(err)
	}
	Compare(&scenario.Scenario{}, outcomes)
	// The engine copies a job for its stable id, and the report for its tenant's waits.
	if copies, lookups := source.copies/jobs, source.lookups/jobs; copies > 2 || lookups > 13 {
		t.Errorf("each job is copied %d times, and its template is looked up %d times", copies, lookups)
	}
}
