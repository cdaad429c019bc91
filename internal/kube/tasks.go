package kube

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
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
			durations[i] = meanRunTime(g.pods, s.Name)
		}
		if durations[i] < 0 {
			if durations[i] = int64(taskGuess); s.Request[topology.GPU] > 0 && g.status.begin.IsZero() {
				durations[i] = cmp.Or(max(0, j.Duration), m.options.Duration, durations[i])
			}
			m.notes.Add(notice.KindGuessed.Note("guessed-step", "the step %s of a %s takes %s: annotate its pod template with %s",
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

// meanRunTime returns the ns for which the succeeded pods of a role ran, or -1 if none shows it.
func meanRunTime(pods []*podRun, role string) int64 {
	pods = lists.Filter(pods, func(p *podRun) bool {
		return strings.EqualFold(p.role, role) && p.phase == "Succeeded" && !p.ended.IsZero()
	})
	if len(pods) == 0 {
		return -1
	}
	var mean time.Duration
	for _, p := range pods {
		mean += interval{p.started, p.ended}.length() / time.Duration(len(pods))
	}
	return int64(mean.Round(time.Millisecond))
}
