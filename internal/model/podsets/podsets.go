package podsets

import (
	"maps"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// OrNil returns nil for a zero value, which is how a PodSet says that it has no role or no terms.
func OrNil[T workloads.Role | workloads.Terms](v T) *T {
	if reflect.ValueOf(v).IsZero() {
		return nil
	}
	return &v
}

// EditRole gives a PodSet a copy of its role and returns it, since jobs share roles.
func EditRole(s *workloads.PodSet) *workloads.Role {
	var role workloads.Role
	if s.Role != nil {
		role = *s.Role
	}
	s.Role = &role
	return s.Role
}

// MPI puts a launcher before the workers. With wait it is created once they are ready.
func MPI(launcher workloads.PodSet, workers []workloads.PodSet, wait bool) []workloads.PodSet {
	launcher.Name, launcher.Role = "launcher", &workloads.Role{EndsJob: true}
	for i := 0; wait && i < len(workers); i++ {
		launcher.Role.After = append(launcher.Role.After, workloads.Dependency{PodSet: workers[i].Name})
	}
	return append([]workloads.PodSet{launcher}, workers...)
}

// Spark puts a driver before the executors, which are created once it is ready.
func Spark(driver workloads.PodSet, executors []workloads.PodSet) []workloads.PodSet {
	driver.Name, driver.Role = "driver", &workloads.Role{EndsJob: true}
	sets := []workloads.PodSet{driver}
	for _, s := range executors {
		if s.Name == workloads.WorkersPodSet {
			s.Name = "executor"
		}
		role := EditRole(&s)
		role.After = append(slices.Clip(role.After), workloads.Dependency{PodSet: driver.Name})
		sets = append(sets, s)
	}
	return sets
}

// KeepTerms calls keep for each inter-pod constraint of a job and of its PodSets, and drops those
// that it rejects. keep may rename the level; builtIn marks kube-scheduler's default constraints.
// Slices that the job shares with others are not modified.
func KeepTerms(j *workloads.Job, keep func(level *string, builtIn bool) bool) {
	if !j.HasTerms() {
		return
	}
	term := func(t *workloads.PodTerm) bool { return keep(&t.Level, false) }
	spread := func(s *workloads.SpreadConstraint) bool { return keep(&s.Level, s.Default) }
	j.Affinity, j.AntiAffinity = filter(j.Affinity, term), filter(j.AntiAffinity, term)
	j.Spread = filter(j.Spread, spread)
	if slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool { return s.Terms != nil }) {
		j.PodSets = slices.Clone(j.PodSets)
	}
	for i := range j.PodSets {
		if t := j.PodSets[i].Terms; t != nil {
			j.PodSets[i].Terms = OrNil(workloads.Terms{Labels: t.Labels, Affinity: filter(t.Affinity, term),
				AntiAffinity: filter(t.AntiAffinity, term), Spread: filter(t.Spread, spread)})
		}
	}
}

func filter[T any](list []T, keep func(*T) bool) (kept []T) {
	for _, v := range list {
		if keep(&v) {
			kept = append(kept, v)
		}
	}
	return kept
}

// GPUTime calls add with products that sum to the work of a job whose pods all run to their end.
func GPUTime(j *workloads.Job, add func(milliGPUs, ns uint64)) {
	if j.PodSets == nil {
		add(uint64(j.GPUs)*topology.Milli, uint64(j.Duration))
	}
	for i := range j.PodSets {
		s, ns := &j.PodSets[i], j.Duration
		if s.Role.IsTask() {
			ns = s.Role.Duration.Or(0)
		}
		milli, pods := uint64(s.Request[topology.GPU]), uint64(max(s.Count, j.Completions))
		add(milli*pods, uint64(ns))
		if s.Role != nil {
			add(milli*(pods*(pods-1)/2), uint64(s.Role.Stagger))
		}
	}
}

// Equalities returns the requirements of a node selector that lists labels, in the order of their keys.
func Equalities(labels map[string]string) (list []topology.Requirement) {
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		list = append(list, topology.Requirement{Key: key, Operator: topology.In, Values: []string{labels[key]}})
	}
	return list
}
