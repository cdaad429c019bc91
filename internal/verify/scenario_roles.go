package verify

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// convertRoles gives a job the PodSets of its groups. created_when is a phrase that names the group
// to wait for, such as "all workers ready".
func convertRoles(groups []any, out *file.Job) error {
	for _, raw := range groups {
		g, _ := raw.(map[string]any)
		if err := onlyKeys("group", g, "name", "pods", "gpus_per_pod", "slots_per_pod", "created_when"); err != nil {
			return err
		}
		set := file.PodSet{Name: asString(g["name"]), Pods: file.Pods{Pods: int32(number(g["pods"])),
			GPUsPerPod: milli(number(g["gpus_per_pod"]) + number(g["slots_per_pod"]))}}
		if when := asString(g["created_when"]); when != "" {
			i := slices.IndexFunc(out.PodSets, func(s file.PodSet) bool { return strings.Contains(when, s.Name) })
			if i < 0 || !strings.HasSuffix(when, " ready") && !strings.HasSuffix(when, " running") {
				return cannot("a group created when %q", when)
			}
			set.After = []file.Dependency{{PodSet: out.PodSets[i].Name}}
		}
		out.PodSets = append(out.PodSets, set)
	}
	return nil
}

func diagnosis(r *caseRun, _ any) (any, error) {
	details := lists.Map(r.result.Findings, func(f sim.Finding) string { return f.Detail })
	return strings.Join(details, "; "), nil
}

// countStarted counts the jobs that have, or have not, passed their barrier.
func countStarted(started bool) measureFunc {
	return func(r *caseRun, _ any) (any, error) {
		return countJobs(r.result, func(row sim.JobRow) bool { return (row.FirstStart >= 0) == started }), nil
	}
}

// boundPerJob returns the number of bindings that every job has, or all numbers if they differ.
func boundPerJob(r *caseRun, _ any) (any, error) {
	bound := make([]float64, r.result.NumJobs())
	for _, t := range r.transitions {
		if t.Kind == sim.Bind {
			bound[t.Job]++
		}
	}
	if slices.Min(bound) != slices.Max(bound) {
		return bound, nil
	}
	return bound[0], nil
}

// boundOf counts the bindings of the PodSets with a name.
func boundOf(name string) measureFunc {
	return func(r *caseRun, _ any) (any, error) {
		n := 0.0
		for _, t := range r.transitions {
			if t.Kind == sim.Bind && r.podSetOf(podOfJob{t.Job, t.Rank}).Name == name {
				n++
			}
		}
		return n, nil
	}
}
