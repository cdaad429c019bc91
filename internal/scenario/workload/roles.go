package workload

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// namedSet builds an entry of podSets with its role and its own terms.
func namedSet(p decode.Path, s *file.PodSet, cluster *clusters.Cluster, r *stage.Report) workloads.PodSet {
	role := workloads.Role{MinReady: s.MinReady, Optional: s.Optional, Stagger: int64(s.Stagger),
		EndsJob: s.EndsJob}
	if s.Duration != nil {
		role.Duration = workloads.DelayOf(int64(*s.Duration))
	}
	for i, d := range s.After {
		complete := stage.Enum(r, p.To("after", i, "status"), d.Status, []string{"Ready", "Complete"}, false, true)
		role.After = append(role.After, workloads.Dependency{PodSet: d.PodSet, Complete: complete})
	}
	set := podSetOf(p, s.Name, &s.Pods, cluster, r)
	set.Role = podsets.OrNil(role)
	set.Terms = podsets.OrNil(workloads.Terms{Labels: s.Labels, Spread: spreadsOf(p, s.Spread, cluster, r),
		Affinity:     podTerms(p.To("podAffinity"), s.PodAffinity, cluster, r),
		AntiAffinity: podTerms(p.To("podAntiAffinity"), s.PodAntiAffinity, cluster, r)})
	return set
}

// withLeader expands the short forms mpi and spark.
func withLeader(p decode.Path, j *file.Job, sets []workloads.PodSet, cluster *clusters.Cluster, r *stage.Report) []workloads.PodSet {
	if j.MPI == nil && j.Spark == nil || len(sets) == 0 {
		return sets
	}
	if _, ok := r.OneOf(p, []string{"mpi", "spark", "podSets"}, j.MPI != nil, j.Spark != nil, j.PodSets != nil); !ok {
		return sets
	}
	leader := func(l file.Leader) workloads.PodSet {
		return podSetOf(p, "", &file.Pods{GPUsPerPod: &l.GPUs, CPUPerPod: l.CPU, MemoryPerPod: l.Memory,
			Tolerations: j.Pods.Tolerations}, cluster, r)
	}
	if j.MPI != nil {
		wait := stage.Enum(r, p.To("mpi", "launcherCreationPolicy"), j.MPI.LauncherCreationPolicy,
			[]string{"AtStartup", "WaitForWorkersReady"}, false, true)
		return podsets.MPI(leader(j.MPI.Launcher), sets, wait)
	}
	if n := j.Spark.MinExecutors; n > 0 && (len(sets) > 1 || n > sets[0].Count) {
		r.Fail(p.To("spark", "minExecutors"), "%d: expected at least as many pods, all of one size", n)
	}
	podsets.EditRole(&sets[0]).MinReady = j.Spark.MinExecutors
	return podsets.Spark(leader(j.Spark.Driver), sets)
}
