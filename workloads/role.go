package workloads

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Role says when the pods of a PodSet are created and when they end. The zero value is a member of
// the gang: created at once, needed whole for the start barrier, and ended with the job's work.
type Role struct {
	After    []Dependency `json:",omitempty"` // all must hold before its pods are created
	MinReady int32        `json:",omitzero"`  // pods that make the PodSet ready; 0 means all
	Optional bool         `json:",omitzero"`  // the barrier does not wait for it

	// Duration makes the PodSet a task outside the barrier, such as an initializer: each pod
	// completes this long after it is ready.
	Duration Delay `json:",omitzero"`
	// Stagger is the time in ns that each pod runs longer than the one before it.
	Stagger int64 `json:",omitzero"`
	// EndsJob finishes the job once all such PodSets are complete. Without any, all must be.
	EndsJob bool `json:",omitzero"`
}

// Dependency holds once another PodSet of the job is ready or, with Complete, has completed.
type Dependency struct {
	PodSet   string
	Complete bool `json:",omitzero"`
}

// Terms holds labels and inter-pod constraints that one PodSet has besides those of its job. A
// constraint without a selector is about the pods of that PodSet.
type Terms struct {
	Labels       map[string]string  `json:",omitempty"`
	Affinity     []PodTerm          `json:",omitempty"`
	AntiAffinity []PodTerm          `json:",omitempty"`
	Spread       []SpreadConstraint `json:",omitempty"`
}

// IsTask reports whether the pods run on their own. r may be nil.
func (r *Role) IsTask() bool { return r != nil && r.Duration != 0 }

// BarrierPods returns how many of its pods must be ready for the job to run.
func (s *PodSet) BarrierPods() int32 {
	if s.Role != nil && (s.Role.Optional || s.Role.IsTask()) {
		return 0
	}
	return s.ReadyPods()
}

// ReadyPods returns how many ready pods make the PodSet ready.
func (s *PodSet) ReadyPods() int32 {
	switch {
	case s.Role != nil && s.Role.MinReady > 0:
		return s.Role.MinReady
	case s.MinCount > 0:
		return s.MinCount
	}
	return s.Count
}

// HasRoles reports whether any PodSet has a Role.
func (j *Job) HasRoles() bool {
	for i := range j.PodSets {
		if j.PodSets[i].Role != nil {
			return true
		}
	}
	return false
}

// HasTerms reports whether the job or one of its PodSets has an inter-pod constraint.
func (j *Job) HasTerms() bool {
	for i := range j.PodSets {
		if t := j.PodSets[i].Terms; t != nil && len(t.Affinity)+len(t.AntiAffinity)+len(t.Spread) > 0 {
			return true
		}
	}
	return len(j.Affinity)+len(j.AntiAffinity)+len(j.Spread) > 0
}

// LabelsOf returns the labels of the pods of the i-th PodSet. The caller must not modify them.
func (j *Job) LabelsOf(i int) map[string]string {
	t := j.PodSets[i].Terms
	if t == nil || len(t.Labels) == 0 {
		return j.Labels
	}
	return lists.Merged(j.Labels, t.Labels)
}

// PodSetIndex returns the position of the PodSet with a name, or -1.
func (j *Job) PodSetIndex(name string) int {
	return slices.IndexFunc(j.PodSets, func(s PodSet) bool { return s.Name == name })
}

func validateRoles(j *Job) error {
	if err := checkRanges(limit{"min_member", int64(j.MinMember), 0, MaxPods, "pods"}); err != nil || !j.HasRoles() {
		return err
	}
	if j.Completions > 0 {
		return fieldError("completions", "expected no roles beside it")
	}
	var barrier int32
	for i := range j.PodSets {
		if err := validateRole(fmt.Sprintf("podsets[%d]", i), j, &j.PodSets[i]); err != nil {
			return err
		}
		barrier += j.PodSets[i].BarrierPods()
	}
	if barrier == 0 {
		return fieldError("podsets", "no pod does the job's work: expected a PodSet that is not optional and has no duration of its own")
	}
	if i := neverCreated(j); i >= 0 {
		return fieldError(fmt.Sprintf("podsets[%d].after", i), "dependency cycle: %q can never be created; "+
			"a PodSet without a duration of its own completes only after the whole gang has run", j.PodSets[i].Name)
	}
	return nil
}

func validateRole(field string, j *Job, s *PodSet) error {
	if s.MinCount > 0 && s.MinCount < s.Count {
		return fieldError(field+".min_count", "a job with roles is admitted whole: expected a minimum of ready pods instead")
	}
	if s.Role == nil {
		return nil
	}
	for _, d := range s.Role.After {
		if j.PodSetIndex(d.PodSet) < 0 {
			return fieldError(field+".after", "%q: expected the name of another PodSet of the job", d.PodSet)
		}
	}
	return checkRanges(
		limit{field + ".min_ready", int64(s.Role.MinReady), 0, int64(s.Count), "pods"},
		limit{field + ".duration", s.Role.Duration.Or(0), 0, MaxTime, "ns"},
		limit{field + ".stagger", s.Role.Stagger, 0, (MaxTime - s.Role.Duration.Or(0)) / int64(max(1, s.Count)), "ns"},
	)
}

// neverCreated returns the first PodSet whose dependencies cannot hold on any cluster, or -1.
func neverCreated(j *Job) int {
	created := make([]bool, len(j.PodSets))
	for range len(j.PodSets) {
		runs := true
		for i := range j.PodSets {
			runs = runs && (created[i] || j.PodSets[i].BarrierPods() == 0)
		}
		for i := range j.PodSets {
			r := j.PodSets[i].Role
			created[i] = r == nil || !slices.ContainsFunc(r.After, func(d Dependency) bool {
				k := j.PodSetIndex(d.PodSet)
				return !created[k] || d.Complete && !j.PodSets[k].Role.IsTask() && !(runs && r.IsTask())
			})
		}
	}
	return slices.Index(created, false)
}
