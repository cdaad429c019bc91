package kube

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// taskGuess is the duration of an initializer or the like that has no annotation.
const taskGuess = time.Minute

// setTasks gives their own durations to the PodSets that run before or after a job's work.
func (m *Manifests) setTasks(o *Object, g *gang, j *workloads.Job) error {
	durations := make([]int64, len(g.parts))
	for i := range g.parts {
		var err error
		p := &g.parts[i]
		if durations[i], err = annotated(p.in, p.at, &p.template.Metadata, DurationAnnotation); err != nil {
			return err
		}
	}
	main := largestSet(j)
	if j.Duration < 0 {
		j.Duration = durations[main]
	}
	for i, task := range tasksOf(j, main) {
		if !task {
			continue
		}
		s := &j.PodSets[i]
		if durations[i] < 0 {
			if durations[i] = int64(taskGuess); s.Request[topology.GPU] > 0 && g.begin.IsZero() {
				durations[i] = cmp.Or(max(0, j.Duration), m.options.Duration, durations[i])
			}
			m.warn(notice.Guessed("the step %s of a %s takes %s: annotate its pod template with %s",
				decode.Printable(s.Name), o.Kind, time.Duration(durations[i]), DurationAnnotation))
		}
		podsets.EditRole(s).Duration = workloads.DelayOf(durations[i])
	}
	return nil
}

// largestSet returns the last PodSet with the most GPUs, or else pods. It does the job's work.
func largestSet(j *workloads.Job) (main int) {
	gpus := func(i int) int64 { return int64(j.PodSets[i].Count) * j.PodSets[i].Request[topology.GPU] }
	for i := range j.PodSets {
		if cmp.Or(cmp.Compare(gpus(i), gpus(main)), cmp.Compare(j.PodSets[i].Count, j.PodSets[main].Count)) >= 0 {
			main = i
		}
	}
	return main
}

// tasksOf marks the PodSets that cannot run with the main one: those that complete before another
// starts, and those that start after it has completed. Such dependencies point to earlier PodSets.
func tasksOf(j *workloads.Job, main int) []bool {
	tasks, late := make([]bool, len(j.PodSets)), make([]bool, len(j.PodSets))
	for i, s := range j.PodSets {
		if s.Role == nil {
			continue
		}
		late[i] = slices.ContainsFunc(s.Role.After, func(d workloads.Dependency) bool {
			k := j.PodSetIndex(d.PodSet)
			return k >= 0 && (late[k] || d.Complete && (k == main || i != main && waitsFor(j, k, main)))
		})
		tasks[i] = late[i]
		for _, d := range s.Role.After {
			if k := j.PodSetIndex(d.PodSet); k >= 0 && d.Complete && !late[i] {
				tasks[k] = true
			}
		}
	}
	return tasks
}

// waitsFor reports whether one PodSet depends directly on another, as a launcher on its workers.
func waitsFor(j *workloads.Job, set, other int) bool {
	r := j.PodSets[set].Role
	return r != nil && slices.Contains(r.After, workloads.Dependency{PodSet: j.PodSets[other].Name})
}

// readStatus finds the times of an operator's job, for which each has its own fields.
func (g *gang) readStatus(o *Object) (err error) {
	checked := func(text string) time.Time {
		t, bad := time.Parse(time.RFC3339, text)
		if bad != nil && text != "" && text != "null" {
			err = o.Fail(At("status"), "%s: expected a time such as 2025-01-31T12:00:00Z", decode.Quote(text))
		}
		return t
	}
	g.begin = checked(cmp.Or(o.text("status", "startTime"), o.text("status", "lastSubmissionAttemptTime")))
	g.end = checked(cmp.Or(o.text("status", "completionTime"), o.text("status", "endTime"),
		o.text("status", "terminationTime")))
	resumed := parseTime(g.meta.CreationTimestamp)
	for _, c := range decode.Items(decode.Child(o.node, "status", "conditions")) {
		at := checked(scalar(decode.Child(c, "lastTransitionTime")))
		// Volcano's conditions have no type, and the phase as their status.
		switch scalar(decode.Child(c, "type")) + strings.TrimSuffix(scalar(decode.Child(c, "status")), "True") {
		case "Running":
			g.begin = cmp.Or(g.begin, at)
		case "SuspendedFalse":
			resumed = at
		case "Complete", "Completed", "Succeeded", "Failed", "Aborted", "Terminated":
			g.end = cmp.Or(g.end, at)
		}
	}
	if g.begin.IsZero() && !g.end.IsZero() {
		g.begin, g.roughTimes = resumed, true
	}
	return err
}
