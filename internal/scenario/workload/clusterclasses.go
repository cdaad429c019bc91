package workload

import (
	"cmp"
	"iter"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// This file gives the jobs of a log the priorities that a cluster's classes gave them. tier.Classes has the rules.

const (
	unknownClasses notice.Code = "unknown-classes"
	defaultClass   notice.Code = "default-class"
)

// ClusterClasses joins the classes of a cluster to the rows of one log.
type ClusterClasses struct {
	given   priorityClasses
	classes tier.Classes

	hasPodColumn bool // the log names the classes of workloads and of pods apart
	hasNumbers   bool
	namesAClass  bool // of the cluster. Otherwise the log does not show which jobs have the default
}

// rowClasses are those of one job. An unknown class has no name.
type rowClasses struct {
	workload, pods tier.PriorityClass
	unknown        []string
	isDefault      bool // the row does not name the class of its workload
}

// NewClusterClasses takes the priorityClasses of a scenario, and the templates of a log's jobs.
func NewClusterClasses(given map[string]file.PriorityClass, jobs iter.Seq[*workloads.Job]) *ClusterClasses {
	c := &ClusterClasses{given: given}
	for _, name := range c.given.names() {
		c.classes = append(c.classes, given[name].Classes(name)...)
	}

	for j := range jobs {
		c.hasPodColumn = c.hasPodColumn || j.PodPriorityClass != ""
		c.hasNumbers = c.hasNumbers || j.Priority != 0
		c.namesAClass = c.namesAClass || c.has(j.PriorityClass) || c.has(j.PodPriorityClass)
	}
	return c
}

func (c *ClusterClasses) has(name string) bool {
	_, isGiven := c.given[name]
	_, isOfPods := c.classes.OfPods(name)
	return name != "" && (isGiven || isOfPods)
}

// namesOf returns the classes that a row names for its workload and for its pods. Its priority_class may be of either kind.
func (c *ClusterClasses) namesOf(j *workloads.Job) (workload, pods string) {
	name := j.PriorityClass
	given, isGiven := c.given[name]
	switch {
	case isGiven && given.Kind == "": // a user has added this rank
		return name, cmp.Or(j.PodPriorityClass, name)
	case given.Kind == file.WorkloadClass, c.hasPodColumn && !c.has(name):
		return name, j.PodPriorityClass
	}
	return "", cmp.Or(name, j.PodPriorityClass)
}

func (c *ClusterClasses) classesOf(j *workloads.Job) (row rowClasses) {
	workload, pods := c.namesOf(j)
	var isKnown bool
	row.pods, isKnown = c.classes.OfPods(pods)
	if !isKnown {
		row.unknown = append(row.unknown, pods)
	}
	row.workload, isKnown = c.classes.OfWorkload(workload, row.pods)
	if !isKnown {
		row.unknown = append(row.unknown, workload)
	}

	row.isDefault = row.workload.IsDefault && row.workload.Name != workload && row.workload.Name != pods
	return row
}

// decides reports whether the classes replace the priority that the log gives a job. Its own number says more than a
// default or an unknown class does.
func (c *ClusterClasses) decides(j *workloads.Job, row rowClasses) bool {
	hasOtherNumber := j.Priority != 0 && j.Priority != row.workload.Value
	contradictsLog := hasOtherNumber && (row.isDefault || row.unknown != nil)
	return c.namesAClass && row.workload.Name != "" && !contradictsLog
}

// PriorityOf returns the priority of a job's workload.
func (c *ClusterClasses) PriorityOf(j *workloads.Job) int32 {
	if row := c.classesOf(j); c.decides(j, row) {
		return row.workload.Value
	}
	return j.Priority
}

// Gives reports whether a job or its pods get a class, by its name or as the default.
func (c *ClusterClasses) Gives(name string, j *workloads.Job) bool {
	row := c.classesOf(j)
	return c.decides(j, row) && (row.workload.Name == name || row.pods.Name == name)
}

// applyImported gives the jobs the classes of a cluster. isOtherLog is false for the cluster's own history, which says what its pods have.
func (classes priorityClasses) applyImported(jobs *joblist.List, isOtherLog bool, r *stage.Report) (concernsJobs bool) {
	log := sim.Config{Source: jobs}
	cluster := NewClusterClasses(classes, log.DistinctTemplates())
	cluster.note(jobs, r)

	var valuesOfWorkloads []int32
	if isOtherLog && hasBarePriorities(jobs) {
		valuesOfWorkloads = cluster.valuesOnlyOfWorkloads()
	}
	hasClass := func(j *workloads.Job) bool {
		return cluster.decides(j, cluster.classesOf(j)) || slices.Contains(valuesOfWorkloads, j.Priority)
	}
	if !someTemplate(jobs, hasClass) {
		return false
	}

	for _, j := range jobs.Edit() {
		row := cluster.classesOf(j)
		switch {
		case cluster.decides(j, row):
			cluster.set(j, row)
		case slices.Contains(valuesOfWorkloads, j.Priority):
			j.PodPriority = new(int32)
		}
	}
	return true
}

func (c *ClusterClasses) set(j *workloads.Job, row rowClasses) {
	j.Priority = row.workload.Value
	j.NoPreempt = j.NoPreempt || row.pods.NeverPreempts || row.workload.NeverPreempts

	isOnlyOfWorkload := c.given[row.workload.Name].Kind == file.WorkloadClass || row.pods.Value != j.Priority
	if isOnlyOfWorkload && j.PodPriority == nil {
		j.PodPriority = new(row.pods.Value)
	}
	if row.unknown == nil {
		j.PriorityClass = row.workload.Name // as in the Workload that Kueue makes, so that it names the tier
	}
}

// valuesOnlyOfWorkloads returns those that no class of pods has, so that a bare number must stand for a WorkloadPriorityClass.
func (c *ClusterClasses) valuesOnlyOfWorkloads() (values []int32) {
	for _, class := range c.given {
		reachesPods := func(other file.PriorityClass) bool {
			return other.Value == class.Value && other.Kind != file.WorkloadClass
		}
		if !c.given.some(reachesPods) {
			values = append(values, class.Value)
		}
	}
	return values
}

// note names the defaults that decide a priority, and the unknown classes. A log of past months may name classes that have been
// deleted, and manifests may leave some to another repository.
func (c *ClusterClasses) note(jobs *joblist.List, r *stage.Report) {
	var unknown, defaults []string
	for _, j := range jobs.DistinctTemplates() {
		row := c.classesOf(j)
		unknown = append(unknown, row.unknown...)
		if row.isDefault && c.decides(j, row) {
			defaults = lists.AppendNew(defaults, row.workload.Name)
		}
	}

	if defaults != nil {
		slices.Sort(defaults)
		r.Assume(defaultClass, "a job that names no priority class gets the cluster's default, %s", text.List(defaults))
	}
	if unknown == nil || c.hasNumbers {
		return
	}

	slices.Sort(unknown)
	unknown = slices.Compact(unknown)
	consequence := "their jobs have the priority 0"
	if c.hasPodColumn {
		consequence = "their jobs have the priority of their pods, or else 0"
	}
	n := notice.Doubt(unknownClasses, "the log names priority classes that the cluster lacks (%s), so %s", text.Few(unknown, stage.MaxListed), consequence)
	r.Warnings.Add(n.WithRemedy("; ", "add each with --set 'priorityClasses.NAME={value: 100, kind: PriorityClass}'"))
}
