package workload

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

type rankCase struct {
	name    string
	classes priorityClasses
	jobs    []workloads.Job
	want    []int32
	warning notice.Code
}

// check returns the jobs after the classes have applied.
func (c rankCase) check(t *testing.T) (ranked []workloads.Job) {
	t.Helper()
	jobs, r := &joblist.List{}, stage.NewReport(&file.File{})
	for i := range c.jobs {
		jobs.Append(&c.jobs[i])
	}
	rankJobs(jobs, Spec{Classes: c.classes, Cluster: &file.Cluster{}}, r)
	if err := r.Err(); err != nil {
		t.Fatalf("%s: %v", c.name, err)
	}

	for i := range jobs.Len() {
		ranked = append(ranked, jobs.Job(i))
	}
	if got := lists.Map(ranked, func(j workloads.Job) int32 { return j.Priority }); !slices.Equal(got, c.want) {
		t.Errorf("%s: priorities = %v, want %v", c.name, got, c.want)
	}
	if len(r.Warnings.Without(c.warning)) > 0 || r.Warnings.Has(c.warning) != (c.warning != "") {
		t.Errorf("%s: warnings = %q, want the code %q", c.name, r.Warnings.Strings(), c.warning)
	}
	return ranked
}

func inClasses(workload, pods string) workloads.Job {
	return workloads.Job{PriorityClass: workload, PodPriorityClass: pods}
}

var clusterClasses = priorityClasses{
	"standard": {Value: 50, Kind: file.PodClass, Default: true},
	"spare":    {Value: 5, Kind: file.PodClass},
	"high":     {Value: 900, Kind: file.WorkloadClass, Pods: &file.PodPriorityClass{Value: 80}},
}

func TestRowsGetTheClassesOfTheirCluster(t *testing.T) {
	none, spare := inClasses("", ""), inClasses("spare", "")
	for _, c := range []rankCase{
		{name: "the default", jobs: []workloads.Job{none, spare}, want: []int32{50, 5}},
		{name: "a log without classes", jobs: []workloads.Job{none, {Priority: 3}}, want: []int32{0, 3}},
		{name: "a retired class", jobs: []workloads.Job{inClasses("old", ""), spare}, want: []int32{0, 5}, warning: unknownClasses},
		{name: "only unknown classes", jobs: []workloads.Job{inClasses("High", ""), none}, want: []int32{0, 0}, warning: unknownClasses},
		{name: "a system class", jobs: []workloads.Job{inClasses("system-cluster-critical", "")}, want: []int32{2e9}},
		{name: "the log's own numbers", jobs: []workloads.Job{{PriorityClass: "old", Priority: 7}, {Priority: 8}, spare}, want: []int32{7, 8, 5}},
		{name: "a retired class of a workload", jobs: []workloads.Job{inClasses("old", "spare")}, want: []int32{5}, warning: unknownClasses},
	} {
		c.classes = clusterClasses
		c.check(t)
	}
}

func TestPodsKeepTheirOwnClass(t *testing.T) {
	jobs := []workloads.Job{inClasses("high", "spare"), inClasses("high", ""), inClasses("", "high"), inClasses("", "")}
	ranked := rankCase{name: "two columns", classes: clusterClasses, jobs: jobs, want: []int32{900, 900, 80, 50}}.check(t)

	if got := lists.Map(ranked, func(j workloads.Job) int32 { return j.PriorityOfPods() }); !slices.Equal(got, []int32{5, 50, 80, 50}) {
		t.Errorf("priorities of the pods = %v, want 5, 50, 80 and 50", got)
	}
	if got := ranked[3].PriorityClass; got != "standard" {
		t.Errorf("the class of a job without one = %q, want standard", got)
	}
}

func TestRanksGoToTheColumnThatHasTheirNames(t *testing.T) {
	slurm := []workloads.Job{{QOS: "normal", Partition: "normal"}, {QOS: "normal", Partition: "spare"}, {QOS: "long", Partition: "normal"}}
	kueue := []workloads.Job{inClasses("w-high", "low"), inClasses("w-low", "high"), inClasses("", "low")}
	onlyPartition := file.PriorityClass{Value: -1, Column: "partition"}

	for _, c := range []rankCase{
		{"partitions", priorityClasses{"normal": {Value: 2}, "spare": {Value: 1}}, slurm, []int32{2, 1, 2}, ""},
		{"QOS", priorityClasses{"normal": {Value: 2}, "long": {Value: 1}}, slurm, []int32{2, 2, 1}, ""},
		{"both", priorityClasses{"normal": {Value: 2}, "spare": {Value: 1}, "long": {Value: 3}}, slurm, []int32{2, 1, 3}, ""},
		{"either", priorityClasses{"normal": {Value: -1}}, slurm, []int32{-1, -1, -1}, ambiguousRanks},
		{"a stated column", priorityClasses{"normal": onlyPartition}, slurm, []int32{-1, 0, -1}, ""},
		{"the column that they cover", priorityClasses{"normal": {Value: 2}, "spare": {Value: 1}},
			append(slices.Clone(slurm), workloads.Job{QOS: "spare", Partition: "normal"}), []int32{2, 1, 2, 2}, ""},
		{"the pods' classes", priorityClasses{"high": {Value: 2}, "low": {Value: 1}}, kueue, []int32{1, 2, 1}, ""},
		{"the workloads' classes", priorityClasses{"w-high": {Value: 2}, "w-low": {Value: 1}}, kueue, []int32{2, 1, 0}, unrankedClasses},
		{"some of the pods' classes", priorityClasses{"high": {Value: 2}},
			[]workloads.Job{inClasses("", "high"), inClasses("", "low")}, []int32{2, 0}, unrankedClasses},
		{"both kinds", priorityClasses{"w-high": {Value: 3}, "w-low": {Value: 1}, "low": {Value: 2}}, kueue, []int32{3, 1, 2}, ""},
	} {
		c.check(t)
	}
}
