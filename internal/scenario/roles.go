package scenario

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// namedSet builds an entry of podSets with its role and its own terms.
func (r *resolver) namedSet(p decode.Path, s *file.PodSet) workloads.PodSet {
	role := workloads.Role{MinReady: s.MinReady, Optional: s.Optional, Stagger: int64(s.Stagger),
		EndsJob: s.EndsJob}
	if s.Duration != nil {
		role.Duration = workloads.DelayOf(int64(*s.Duration))
	}
	for i, d := range s.After {
		complete := enum(r, p.To("after", i, "status"), d.Status, []string{"Ready", "Complete"}, false, true)
		role.After = append(role.After, workloads.Dependency{PodSet: d.PodSet, Complete: complete})
	}
	set := r.podSet(p, s.Name, &s.Pods)
	set.Role = podsets.OrNil(role)
	set.Terms = podsets.OrNil(workloads.Terms{Labels: s.Labels, Spread: r.spreads(p, s.Spread),
		Affinity:     r.podTerms(p.To("podAffinity"), s.PodAffinity),
		AntiAffinity: r.podTerms(p.To("podAntiAffinity"), s.PodAntiAffinity)})
	return set
}

// withLeader expands the short forms mpi and spark.
func (r *resolver) withLeader(p decode.Path, j *file.Job, sets []workloads.PodSet) []workloads.PodSet {
	if j.MPI == nil && j.Spark == nil || len(sets) == 0 {
		return sets
	}
	if _, ok := r.oneOf(p, []string{"mpi", "spark", "podSets"}, j.MPI != nil, j.Spark != nil, j.PodSets != nil); !ok {
		return sets
	}
	leader := func(l file.Leader) workloads.PodSet {
		return r.podSet(p, "", &file.Pods{GPUsPerPod: &l.GPUs, CPUPerPod: l.CPU, MemoryPerPod: l.Memory,
			Tolerations: j.Pods.Tolerations})
	}
	if j.MPI != nil {
		wait := enum(r, p.To("mpi", "launcherCreationPolicy"), j.MPI.LauncherCreationPolicy,
			[]string{"AtStartup", "WaitForWorkersReady"}, false, true)
		return podsets.MPI(leader(j.MPI.Launcher), sets, wait)
	}
	if n := j.Spark.MinExecutors; n > 0 && (len(sets) > 1 || n > sets[0].Count) {
		r.fail(p.To("spark", "minExecutors"), "%d: expected at least as many pods, all of one size", n)
	}
	podsets.EditRole(&sets[0]).MinReady = j.Spark.MinExecutors
	return podsets.Spark(leader(j.Spark.Driver), sets)
}
