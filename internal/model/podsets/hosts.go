package podsets

import (
	"slices"

	"github.com/gangplan/gangplan/workloads"
)

// requiredTerms sorts the required inter-pod constraints of a PodSet into those that keep the job's
// own pods on different hosts, and the others.
func requiredTerms(j *workloads.Job, set int, hostLevel string) (apart, others bool) {
	own := workloads.Terms{}
	if t := j.PodSets[set].Terms; t != nil {
		own = *t
	}
	note := func(level string, of *workloads.PodSelector) {
		selectsOwn := of == nil || of.Selects(&workloads.Job{Namespace: j.Namespace, Labels: j.LabelsOf(set)}, j.Namespace)
		if level == hostLevel && selectsOwn {
			apart = true
		} else {
			others = true
		}
	}
	for _, t := range slices.Concat(j.AntiAffinity, own.AntiAffinity) {
		if t.Weight == 0 {
			note(t.Level, t.Of)
		}
	}
	for _, c := range slices.Concat(j.Spread, own.Spread) {
		if !c.Soft {
			note(c.Level, c.Of)
		}
	}
	isRequired := func(t workloads.PodTerm) bool { return t.Weight == 0 }
	return apart, others || slices.ContainsFunc(j.Affinity, isRequired) || slices.ContainsFunc(own.Affinity, isRequired)
}

// KeepsApart reports whether a required anti-affinity or spread keeps the pods of a PodSet from
// filling a host.
func KeepsApart(j *workloads.Job, set int, hostLevel string) bool {
	if !j.HasTerms() {
		return false
	}
	apart, _ := requiredTerms(j, set, hostLevel)
	return apart
}

// HasTermsBeyondOwnHosts reports whether a job has required constraints that KeepsApart does not cover.
func HasTermsBeyondOwnHosts(j *workloads.Job, hostLevel string) bool {
	for set := range j.PodSets {
		if _, others := requiredTerms(j, set, hostLevel); others {
			return true
		}
	}
	return false
}
