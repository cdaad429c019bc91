package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// assignModels draws a model from workload.models for each job that has none.
func (r *resolver) assignModels(jobs *joblist.List) {
	m := r.File.Workload.Models
	if m == nil {
		return
	}
	p := decode.At("workload", "models")
	kind, ok := r.oneOf(p, []string{"mix", "byGPUs"}, m.Mix != "", m.ByGPUs != nil)
	if !ok {
		return
	}
	before := r.errs.Len()
	choices := r.modelChoices(p.To(kind), m)
	if r.errs.Len() > before {
		return
	}
	n := 0
	jobs.Transform(func(part []workloads.Job) bool {
		n += workloads.AssignModels(part, r.out.Config.Seed, choices)
		return true
	})
	if n > 0 {
		r.caveat("drawn-models", "models of %d jobs are drawn at random by job size", n)
	}
}

func (r *resolver) modelChoices(p decode.Path, m *file.Models) []workloads.ModelChoice {
	if m.Mix != "" {
		choices, ok := workloads.MixModels(m.Mix)
		if !ok {
			r.fail(p, "%s: expected one of %s%s", decode.Quote(m.Mix), strings.Join(workloads.Mixes(), ", "), text.Hint(m.Mix, workloads.Mixes()))
		}
		return choices
	}
	if len(m.ByGPUs) == 0 {
		r.fail(p, "the list is empty: expected at least one")
	}
	var choices []workloads.ModelChoice
	for i, c := range m.ByGPUs {
		at := p.To(i)
		if last := len(choices) - 1; c.UpTo == 0 && i+1 < len(m.ByGPUs) {
			r.fail(at.To("upTo"), "missing: only the last entry is for any number of GPUs")
		} else if last >= 0 && c.UpTo != 0 && c.UpTo <= choices[last].MaxGPUs {
			r.fail(at.To("upTo"), "%d: expected more than the %d of the entry before", c.UpTo, choices[last].MaxGPUs)
		}
		choice := workloads.ModelChoice{MaxGPUs: c.UpTo}
		for k := range c.Of {
			choice.Models = append(choice.Models, r.model(at.To("of", k), &c.Of[k]))
		}
		choices = append(choices, choice)
	}
	return choices
}

// onGPUs adjusts the compute time of each job's model to the cluster's GPU type, or to its
// measured share of communication.
func (r *resolver) onGPUs(jobs *joblist.List) {
	for _, j := range jobs.DistinctTemplates() {
		r.onGPU(j)
		r.fitCommunication(j)
	}
}

type modelOn struct {
	model *workloads.ModelProfile
	gpu   string
}

func (r *resolver) onGPU(j *workloads.Job) {
	if j.Model == nil || j.Model.GPU == "" {
		return
	}
	key := modelOn{j.Model, r.gpuOf(j)}
	if _, known := r.models[key]; !known {
		if r.models == nil {
			r.models = map[modelOn]*workloads.ModelProfile{}
		}
		on, scaled := j.Model.On(key.gpu)
		r.models[key] = on
		r.models[modelOn{on, key.gpu}] = on
		if scaled && r.out.Config.Fabric != nil {
			r.assume("scaled-compute", "compute times from other GPU types are scaled by peak FLOP/s")
		}
	}
	j.Model = r.models[key]
}

// gpuOf returns the cluster's most common GPU model among those that a job accepts.
func (r *resolver) gpuOf(j *workloads.Job) string {
	if r.gpus == nil {
		r.gpus = make([]int64, len(r.jobNodes.Models))
		for i := range r.jobNodes.Nodes {
			if n := &r.jobNodes.Nodes[i]; n.Model >= 0 {
				r.gpus[n.Model] += n.Allocatable[topology.GPU]
			}
		}
	}
	accepts := func(string) bool { return true }
	for i := range j.PodSets {
		if s := &j.PodSets[i]; len(s.Models) > 0 && s.Request[topology.GPU] > 0 {
			accepts = func(name string) bool { return slices.Contains(s.Models, name) }
		}
	}
	best, most := "", int64(0)
	for i, name := range r.jobNodes.Models {
		if accepts(name) && r.gpus[i] > most {
			best, most = name, r.gpus[i]
		}
	}
	return best
}

// checkReplicas warns about jobs smaller than one model replica. That is rarely
// intended.
func (r *resolver) checkReplicas(jobs *joblist.List) {
	if r.out.Config.Fabric == nil {
		return
	}
	first, count := -1, 0
	for i, j := range jobs.All() {
		r.noteDegrees(j)
		if m := j.Model; m != nil && m.Parts() > j.TotalGPUs()/topology.Milli && m.Parts() > 1 {
			if count++; first < 0 {
				first = i
			}
		}
	}
	if count > 0 {
		j := jobs.Job(first)
		r.warn("jobs-below-one-replica", "%d jobs have fewer GPUs than one copy of their model: the first is %s, %s on %d of %d GPUs",
			count, j.ID, j.Model.Name, j.TotalGPUs()/topology.Milli, j.Model.Parts())
	}
}

// noteDegrees states where a job's traffic is not what its degrees of parallelism suggest.
func (r *resolver) noteDegrees(j *workloads.Job) {
	switch m := j.Model; {
	case m == nil:
	case j.TotalGPUs() == 0:
		r.assume("cpu-jobs-skip-fabric", "jobs without GPUs do not use the fabric, whatever their model")
	case m.Layout != nil:
		if _, exact := training.DegreesOf(m, max(1, j.TotalGPUs()/topology.Milli)); !exact {
			r.assume("lowered-degrees", "degrees of parallelism are lowered where they do not divide a job's GPUs")
		}
	case m.Parts() > 1:
		r.caveat("no-traffic-within-replica", "models without layers and hidden send no tensor or pipeline traffic")
	}
}
