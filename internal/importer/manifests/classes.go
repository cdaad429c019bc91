package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file joins the priority classes of the manifests to the jobs of the log.

func (k objectKey) isPriorityClass() bool {
	return k.kind == file.PodClass || k.kind == file.WorkloadClass
}

// readsClasses is false for the scenarios of releases up to 0.12, which keep their digests.
func (p *pair) readsClasses() bool { return file.Or(p.Base.Workload.Trace, file.Trace{}).ReadTiers }

// classesOf returns the priority classes of a version. It takes those that it lacks from the other version or from the scenario,
// so that both sides can run all jobs. A class that no job names stays as it is today: the log's bare numbers do not follow
// its value, and would otherwise begin to reach the pods.
func (p *pair) classesOf(v *version) map[string]file.PriorityClass {
	classes := map[string]file.PriorityClass{}
	maps.Copy(classes, p.Base.PriorityClasses)
	if p.readsClasses() {
		maps.Copy(classes, p.before.File.PriorityClasses)
		for name, class := range p.after.File.PriorityClasses {
			_, existsToday := p.before.File.PriorityClasses[name]
			if p.namesClass(name) && (v == p.after || !existsToday) {
				classes[name] = class
			}
		}
	}

	if len(classes) == 0 {
		return nil
	}
	return classes
}

// namesClass reports whether some job of the log has a class.
func (p *pair) namesClass(name string) bool {
	for j := range p.pooled.Config.DistinctTemplates() {
		if j.PriorityClass == name {
			return true
		}
	}
	return false
}

// whyClassIsUntested is whyUntested for a difference of a priority class.
func (p *pair) whyClassIsUntested(d difference) string {
	isNamed := p.namesClass(d.key.name)
	switch {
	case !p.readsClasses() && isNamed:
		return "the scenario lacks workload.trace.readTiers, so its jobs do not take their classes from the manifests"
	case !isNamed:
		return "no job of the log names this class in a column priority_class"
	case len(d.path) == 0:
		return "jobs of the log name this class, and the cluster refuses them without it"
	case p.classesOf(p.after)[d.key.name].Kind != d.key.kind:
		return "the jobs take the WorkloadPriorityClass of the same name"
	}
	return ""
}

// lacksPrioritiesFor reports whether a difference concerns preemption by priority, which the jobs cannot show.
func (p *pair) lacksPrioritiesFor(d difference) bool {
	values := fmt.Sprint(d.before, d.after)
	actsAmongEquals := strings.Contains(values, "Any") || strings.Contains(values, "LowerOrNewerEqualPriority")
	if !strings.HasPrefix(d.path.String(), "spec.preemption") || actsAmongEquals {
		return false
	}

	classes := p.classesOf(p.after)
	priorities := map[int32]bool{}
	for j := range p.pooled.Config.DistinctTemplates() {
		priorities[cmp.Or(classes[j.PriorityClass].Value, j.Priority)] = true
	}
	return len(priorities) < 2
}
