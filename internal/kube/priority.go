package kube

import (
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/workloads"
)

// classes returns the priority classes of both kinds.
func (d *Dump) classes() tier.Classes {
	classes := make(tier.Classes, len(d.PriorityClasses))
	for i := range d.PriorityClasses {
		c := &d.PriorityClasses[i]
		classes[i] = tier.PriorityClass{Kind: c.Kind, Name: c.Name, Value: c.T.Value, IsDefault: d.IsDefaultClass(c), NeverPreempts: c.T.PreemptionPolicy == "Never"}
	}
	return classes
}

// IsDefaultClass reports whether a class applies to the jobs that name none of its kind.
func (d *Dump) IsDefaultClass(c *Item[PriorityClass]) bool {
	if c.Kind == tier.WorkloadKind {
		return c.Name == "default" && d.DefaultsPriorityClass
	}
	return c.T.GlobalDefault
}

// podPriority resolves a pod's priority as the Priority admission plugin does, and sets the job's
// preemption policy. known is false if the dump lacks the pod's class.
func (d *Dump) podPriority(j *workloads.Job, spec *PodSpec) (priority int32, known bool) {
	j.NoPreempt = spec.PreemptionPolicy == "Never"
	if spec.Priority != nil {
		return *spec.Priority, true
	}
	class, known := d.classes().OfPods(spec.PriorityClassName)
	j.NoPreempt = j.NoPreempt || class.NeverPreempts
	return class.Value, known
}

func setPriorities(j *workloads.Job, workload, pods int32) {
	if j.Priority, j.PodPriority = workload, nil; pods != workload {
		j.PodPriority = &pods
	}
}

func (d *Dump) noteMissingClass(name string) {
	d.unknown.add("priority class " + name + ", which is not among the objects: it counts as 0")
}

// setPriority gives a job the value of its WorkloadPriorityClass, or else that of its pods.
func (m *Manifests) setPriority(j *workloads.Job, meta *Metadata, spec *PodSpec) {
	d := m.dump
	pods, known := d.podPriority(j, spec)
	if !known {
		d.noteMissingClass(spec.PriorityClassName)
	}
	name := meta.Labels[classLabel]
	workload, known := d.classes().OfWorkload(name, tier.PriorityClass{Value: pods})
	if !known {
		d.noteMissingClass(name)
	}
	setPriorities(j, workload.Value, pods)
}

// setPriority sets the priorities of a Workload and of its pods.
func (b *jobBuilder) setPriority(w *Item[Workload], job *workloads.Job) {
	d, s, t := b.dump, &w.T.Spec, &w.T.trace
	ofPods := s.PriorityClassRef.Kind == "PriorityClass" || s.PriorityClassSource == "scheduling.k8s.io/priorityclass"
	pods, known := d.podPriority(job, &t.pods[0])
	if s.Priority == nil && t.class != "" {
		c := find(d.PriorityClasses, "WorkloadPriorityClass", "", t.class)
		if c == nil || ofPods {
			c, ofPods = find(d.PriorityClasses, "PriorityClass", "", t.class), true
		}
		if c == nil {
			p := specPath.To("priorityClassName")
			if s.PriorityClassName == "" {
				p = specPath.To("priorityClassRef", "name")
			}
			b.report(w.Fail(p, "%q: expected priority beside it, or the class among the objects", t.class))
			return
		}
		job.Priority = c.Value
	}
	if ofPods {
		pods = job.Priority
	} else if !known {
		d.noteMissingClass(t.pods[0].PriorityClassName)
	}
	for i := range t.pods {
		if t.pods[i].PriorityClassName != t.pods[0].PriorityClassName {
			d.unknown.add("priority classes that differ between the PodSets of a Workload: the first applies")
		}
	}
	setPriorities(job, job.Priority, pods)
}
