package traces

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/workloads"
)

type podRole = workloads.Role

// roleFields are the fields of a PodSet's role and of its own terms.
var roleFields = []field[podSet]{
	ofRole(field[podRole]{"created_after", list, setAfter, getAfter}),
	ofRole(count("min_ready", func(r *podRole) *int32 { return &r.MinReady })),
	ofRole(boolField("podset_optional", func(r *podRole) *bool { return &r.Optional })),
	ofRole(delay("podset_duration_seconds", func(r *podRole) *workloads.Delay { return &r.Duration })),
	ofRole(quantity("stagger_seconds", seconds, func(r *podRole) *int64 { return &r.Stagger })),
	ofRole(boolField("ends_job", func(r *podRole) *bool { return &r.EndsJob })),
	ofTerms(field[job]{"podset_labels", list, setLabels, getLabels}),
	ofTerms(affinity("podset_affinity", func(j *job) *[]workloads.PodTerm { return &j.Affinity })),
	ofTerms(affinity("podset_anti_affinity", func(j *job) *[]workloads.PodTerm { return &j.AntiAffinity })),
	ofTerms(field[job]{"podset_spread", list, setSpread, getSpread}),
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

// ofTerms applies the syntax of a job's labels or constraints to those of a PodSet.
func ofTerms(f field[job]) field[podSet] {
	asJob := func(t *workloads.Terms) *job {
		return &job{Labels: t.Labels, Affinity: t.Affinity, AntiAffinity: t.AntiAffinity, Spread: t.Spread}
	}
	set := func(c *context, p *podSet, s string) error {
		j := asJob(cmp.Or(p.Terms, &workloads.Terms{}))
		err := f.set(c, j, s)
		p.Terms = &workloads.Terms{Labels: j.Labels, Affinity: j.Affinity, AntiAffinity: j.AntiAffinity,
			Spread: j.Spread}
		return err
	}
	return field[podSet]{f.name, f.form, set, func(p *podSet) string {
		if p.Terms == nil {
			return ""
		}
		return f.get(asJob(p.Terms))
	}}
}

const completeSuffix = ":complete"

func setAfter(c *context, r *podRole, s string) error {
	for item := range strings.SplitSeq(s, "|") {
		name, complete := strings.CutSuffix(item, completeSuffix)
		name, err := c.intern(name)
		if err != nil {
			return err
		}
		r.After = append(r.After, workloads.Dependency{PodSet: name, Complete: complete})
	}
	return nil
}

func getAfter(r *podRole) string {
	items := make([]string, len(r.After))
	for i, d := range r.After {
		if items[i] = d.PodSet; d.Complete {
			items[i] += completeSuffix
		}
	}
	return strings.Join(items, "|")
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
