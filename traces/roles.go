package traces

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

type (
	podRole  = workloads.Role
	podTerms = workloads.Terms
)

// roleFields are the fields of a PodSet's role and of its own terms.
var roleFields = []field[podSet]{
	ofRole(listField("created_after", dependency, dependencyText, func(r *podRole) *[]workloads.Dependency { return &r.After })),
	ofRole(count("min_ready", func(r *podRole) *int32 { return &r.MinReady })),
	ofRole(boolField("podset_optional", func(r *podRole) *bool { return &r.Optional })),
	ofRole(delay("podset_duration_seconds", func(r *podRole) *workloads.Delay { return &r.Duration })),
	ofRole(quantity("stagger_seconds", seconds, func(r *podRole) *int64 { return &r.Stagger })),
	ofRole(boolField("ends_job", func(r *podRole) *bool { return &r.EndsJob })),
	ofTerms(labelsField("podset_labels", func(t *podTerms) *map[string]string { return &t.Labels })),
	ofTerms(listField("podset_affinity", podTerm, podTermText, func(t *podTerms) *[]workloads.PodTerm { return &t.Affinity })),
	ofTerms(listField("podset_anti_affinity", podTerm, podTermText, func(t *podTerms) *[]workloads.PodTerm { return &t.AntiAffinity })),
	ofTerms(listField("podset_spread", spreadConstraint, spreadText, func(t *podTerms) *[]workloads.SpreadConstraint { return &t.Spread })),
}

func ofRole(f field[podRole]) field[podSet] {
	set := func(c *context, p *podSet, s string) error {
		err := f.set(c, podsets.EditRole(p), s)
		p.Role = podsets.OrNil(*p.Role)
		return err
	}
	return field[podSet]{f.name, f.form, set, func(p *podSet) string {
		if p.Role == nil {
			return ""
		}
		return f.get(p.Role)
	}}
}

func ofTerms(f field[podTerms]) field[podSet] {
	return behindPointer(f, func(p *podSet) **podTerms { return &p.Terms })
}

const completeSuffix = ":complete"

func dependency(c *context, item string) (workloads.Dependency, error) {
	name, complete := strings.CutSuffix(item, completeSuffix)
	name, err := c.intern(name)
	return workloads.Dependency{PodSet: name, Complete: complete}, err
}

func dependencyText(d workloads.Dependency) string {
	if d.Complete {
		return d.PodSet + completeSuffix
	}
	return d.PodSet
}

// shortForm is the field that adds a launcher or a driver. The draft keeps its text until the pods
// are read, and writers give the PodSets instead.
var shortForm = field[job]{name: "pod_roles", form: word, get: func(*job) string { return "" }}

var shortFormSlot = slots[shortForm.name]

func (d *draft) expandShortForm() error {
	if d.short == "" {
		return nil
	}
	leader := emptyPodSet()
	if leader.Count = 1; len(d.sets) != 1 {
		return &fieldError{shortForm.name, "expected pods and gpus_per_pod beside it"}
	}
	switch leader.Tolerations = d.sets[0].Tolerations; d.short {
	case "mpi", "mpi:AtStartup":
		d.sets = podsets.MPI(leader, d.sets, false)
	case "mpi:WaitForWorkersReady":
		d.sets = podsets.MPI(leader, d.sets, true)
	case "spark":
		d.sets = podsets.Spark(leader, d.sets)
	default:
		return &fieldError{shortForm.name,
			fmt.Sprintf("%s: expected mpi, mpi:WaitForWorkersReady or spark", decode.Quote(d.short))}
	}
	return nil
}
