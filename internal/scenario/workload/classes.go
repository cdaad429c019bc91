package workload

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// This file gives the jobs of a log the priorities of the classes, QOS or partitions that they name.

// unrankedClasses is the code of the note that asks for the order of a log's classes.
const unrankedClasses notice.Code = "unranked-classes"

type priorityClasses map[string]file.PriorityClass

// rankJobs applies priorityClasses, and reports whether they concern any job.
func rankJobs(jobs *joblist.List, spec Spec, r *stage.Report) bool {
	classes := priorityClasses(spec.Classes)
	if len(classes) == 0 {
		askForRanks(jobs, spec.Workload, r)
		return false
	}

	if classes.some(func(c file.PriorityClass) bool { return c.Kind != "" }) {
		return classes.applyImported(jobs, spec.Workload.Trace.FindQueues, r)
	}
	classes.applyStated(jobs, r)
	return true
}

func (classes priorityClasses) some(holds func(file.PriorityClass) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(classes)), holds)
}

func (classes priorityClasses) names() []string { return slices.Sorted(maps.Keys(classes)) }

// namesIn returns the sorted values that the jobs have in a column, with "" if some job has none.
func namesIn(column tier.Column, jobs *joblist.List) []string {
	names := map[string]bool{}
	for _, j := range jobs.DistinctTemplates() {
		names[column.Of(j)] = true
	}
	return slices.Sorted(maps.Keys(names))
}

func isNamed(name string) bool { return name != "" }

func hasNumbers(jobs *joblist.List) bool {
	return someTemplate(jobs, func(j *workloads.Job) bool { return j.Priority != 0 })
}

func askForRanks(jobs *joblist.List, w *file.Workload, r *stage.Report) {
	hasClasses := someTemplate(jobs, func(j *workloads.Job) bool { return j.PriorityClass != "" })
	if !hasClasses || !w.Trace.ReadTiers || hasNumbers(jobs) {
		return
	}
	if names := namesIn(tier.Class, jobs); len(names) > 1 {
		warnOfUnranked(lists.Filter(names, isNamed), "all jobs have one priority", r)
	}
}

func warnOfUnranked(names []string, consequence string, r *stage.Report) {
	n := notice.Doubt(unrankedClasses, "the order of the log's priority classes (%s) is unknown, so %s", text.Few(names, stage.MaxListed), consequence)
	r.Warnings.Add(n.WithRemedy("; ", "rank them with --set 'priorityClasses={NAME: 2, NAME: 1}'"))
}

// applyImported gives the jobs the classes of a cluster. isOtherLog is false for the cluster's own history, which says what its pods have.
func (classes priorityClasses) applyImported(jobs *joblist.List, isOtherLog bool, r *stage.Report) (concernsJobs bool) {
	if !hasNumbers(jobs) {
		classes.requireAll(jobs, r)
	}
	classes.requireUsed(jobs, r)

	var byValue map[int32]file.PriorityClass
	if isOtherLog && hasBarePriorities(jobs) {
		byValue = classes.onlyOfWorkloads()
	}
	classOf := func(j *workloads.Job) (class file.PriorityClass, isKnown bool) {
		class, isKnown = classes[j.PriorityClass]
		if !isKnown {
			class, isKnown = byValue[j.Priority]
		}
		return class, isKnown
	}

	hasClass := func(j *workloads.Job) bool {
		_, isKnown := classOf(j)
		return isKnown
	}
	if !someTemplate(jobs, hasClass) {
		return false
	}

	for _, j := range jobs.Edit() {
		if class, isKnown := classOf(j); isKnown {
			setClass(j, class)
		}
	}
	return true
}

// onlyOfWorkloads returns the WorkloadPriorityClasses whose value no class of pods has, so that a bare number must stand for them.
func (classes priorityClasses) onlyOfWorkloads() map[int32]file.PriorityClass {
	byValue := map[int32]file.PriorityClass{}
	for _, class := range classes {
		reachesPods := func(c file.PriorityClass) bool { return c.Value == class.Value && c.Kind != file.WorkloadClass }
		if !classes.some(reachesPods) {
			byValue[class.Value] = file.PriorityClass{Value: class.Value, Kind: file.WorkloadClass}
		}
	}
	return byValue
}

// applyStated replaces the log's own numbers, which may be scores. A job that names nothing of the ranks gets the priority 0.
func (classes priorityClasses) applyStated(jobs *joblist.List, r *stage.Report) {
	classes.requireUsed(jobs, r)
	isRanked := func(name string) bool {
		_, isListed := classes[name]
		return isListed
	}

	// Negative values single out the lower tiers. Beside any others, a forgotten class would silently become the lowest.
	listsHigherTiers := classes.some(func(c file.PriorityClass) bool { return c.Value >= 0 })
	logged := lists.Filter(namesIn(tier.Class, jobs), isNamed)
	values := lists.Distinct(lists.Map(logged, func(name string) int32 { return classes[name].Value }))
	switch {
	case listsHigherTiers && slices.ContainsFunc(logged, isRanked):
		classes.requireAll(jobs, r)
	case len(values) < len(logged):
		warnOfUnranked(logged, "some of them have one priority", r)
	}

	// Slurm's default QOS is called normal, as many partitions are, so a column that tells jobs apart comes first.
	dividesJobs := func(column tier.Column) bool { return len(namesIn(column, jobs)) > 1 }
	columns := lists.Filter(tier.Columns, dividesJobs)
	if len(columns) == 0 {
		columns = tier.Columns
	}

	for _, j := range jobs.Edit() {
		var class file.PriorityClass
		if at := slices.IndexFunc(columns, func(c tier.Column) bool { return isRanked(c.Of(j)) }); at >= 0 {
			class = classes[columns[at].Of(j)]
		}
		setClass(j, class)
	}
}

func setClass(j *workloads.Job, class file.PriorityClass) {
	j.Priority = class.Value
	j.NoPreempt = j.NoPreempt || class.PreemptionPolicy == "Never"
	if class.Kind == file.WorkloadClass && j.PodPriority == nil {
		j.PodPriority = new(int32)
	}
}

// requireAll refuses a job whose class has no value.
func (classes priorityClasses) requireAll(jobs *joblist.List, r *stage.Report) {
	for i, j := range jobs.DistinctTemplates() {
		if _, isKnown := classes[j.PriorityClass]; isKnown || j.PriorityClass == "" {
			continue
		}
		job := jobs.Job(i)
		r.Fail(decode.At("workload", "trace"), "%sunknown priority class %s: expected one of %s; add it to priorityClasses, or give --columns priority_class=none",
			ErrorPrefix(job.ID, job.Row), decode.Quote(j.PriorityClass), text.ListAndHint(j.PriorityClass, classes.names()))
		return
	}
}

// requireUsed refuses a stated name that no job has, which would rank nothing. A cluster may have classes that its log lacks.
func (classes priorityClasses) requireUsed(jobs *joblist.List, r *stage.Report) {
	var known []string
	for _, column := range tier.Columns {
		known = append(known, lists.Filter(namesIn(column, jobs), isNamed)...)
	}
	known = lists.Distinct(known)

	for _, name := range classes.names() {
		at, class := decode.At("priorityClasses", name), classes[name]
		stage.Enum(r, at.To("kind"), class.Kind, []string{file.PodClass, file.WorkloadClass}, false, true)
		stage.Enum(r, at.To("preemptionPolicy"), class.PreemptionPolicy, []string{"PreemptLowerPriority", "Never"}, false, true)

		switch {
		case class.Kind != "" || slices.Contains(known, name):
		case len(known) == 0:
			r.Fail(at, "the log names no class, QOS or partition: give its column with --columns priority_class=COLUMN")
		default:
			r.Fail(at, "no job of the log has this class, QOS or partition: expected one of %s", text.ListAndHint(name, known))
		}
	}
}
