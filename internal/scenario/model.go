package scenario

import (
	"cmp"
	"math"
	"reflect"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// model returns a built-in model with the scenario's overrides, or a custom model.
func (r *resolver) model(p decode.Path, m *file.Model) *workloads.ModelProfile {
	if m == nil {
		return nil
	}
	own := workloads.ModelProfile{Name: "custom", OverlapMilli: workloads.DefaultOverlapMilli}
	if m.Name != "" {
		known, ok := workloads.LookupModel(m.Name)
		if !ok {
			r.fail(p, "unknown model %s: expected one of %s%s", decode.Quote(m.Name),
				strings.Join(workloads.ModelNames(), ", "), text.Hint(m.Name, workloads.ModelNames()))
			return nil
		}
		if reflect.DeepEqual(*m, file.Model{Name: m.Name}) {
			return known
		}
		own = *known
	} else if m.Parameters == 0 && m.Communication == 0 && (m.GradientGB == 0 || m.Compute == 0) {
		r.fail(p, "expected name, communication, billionParameters, or gradientGB and compute")
		return nil
	}
	if !r.checkModel(p, m) {
		return nil
	}
	base, before := own, r.errs.Len()
	own.Parameters = cmp.Or(int64(math.Round(m.Parameters*1e9)), own.Parameters)
	whole := cmp.Or(int64(math.Round(m.Parameters*1e9))*training.ValueBytes, own.GradientBytes*own.Parts())
	own.Tensor, own.Pipeline = cmp.Or(m.Tensor, own.Tensor), cmp.Or(m.Pipeline, own.Pipeline)
	own.GradientBytes = cmp.Or(int64(math.Round(m.GradientGB*1e9)), max(1, whole/own.Parts()))
	own.FullyShard = *cmp.Or(m.FSDP, &own.FullyShard)
	if m.Overlap != nil {
		own.OverlapMilli = int64(math.Round(*m.Overlap * 1000))
	}
	if r.setLayout(p, m, &own, &base); r.errs.Len() > before {
		return nil
	}
	if m.Compute != 0 {
		own.Compute, own.GPU, own.Others = int64(m.Compute), "", nil
	}
	if m.Communication != 0 {
		r.noteShare(m, &own)
	}
	return &own
}

// isSized reports whether the bytes of a model are given.
func isSized(m *file.Model) bool { return m.Name != "" || m.Parameters != 0 || m.GradientGB != 0 }

// noteShare prepares a model for fitCommunication.
func (r *resolver) noteShare(m *file.Model, own *workloads.ModelProfile) {
	const defaultStep = 1e9 // ns
	own.GPU, own.Others = "", nil
	if m.Name == "" && m.Parameters == 0 {
		own.Compute = cmp.Or(int64(m.Compute), max(1, int64(defaultStep*(1-m.Communication))))
	}
	if !isSized(m) {
		own.GradientBytes, own.OverlapMilli = 0, milliOf(file.Or(m.Overlap, 0))
	}
	if r.shareModels == nil {
		r.shareModels = map[*workloads.ModelProfile]shareModel{}
	}
	r.shareModels[own] = shareModel{m.Communication, map[*training.Plan]*workloads.ModelProfile{}}
}

func (r *resolver) checkModel(p decode.Path, m *file.Model) bool {
	switch {
	case m.Overlap != nil && !(*m.Overlap >= 0 && *m.Overlap <= 1):
		r.fail(p.To("overlap"), "%v: expected a number from 0 to 1", *m.Overlap)
	case m.Communication >= 1:
		r.fail(p.To("communication"), "%v: expected a share below 1, such as 0.3 for 30%%", m.Communication)
	case m.Communication != 0 && m.Compute != 0 && isSized(m):
		r.fail(p.To("communication"), "it follows from compute and the model's size: expected two of the three")
	case m.Communication != 0 && !isSized(m) && max(m.Tensor, m.Pipeline, m.Context, m.Expert) > 1:
		r.fail(p.To("communication"), "expected name or billionParameters for a model with parallel degrees")
	case m.Parameters > 1e5:
		r.fail(p.To("billionParameters"), "%v: expected billions, such as 70", m.Parameters)
	case m.ExpertShare > 1:
		r.fail(p.To("expertShare"), "%v: expected at most 1", m.ExpertShare)
	case m.GradientGB > 1e6:
		r.fail(p.To("gradientGB"), "%v: expected at most a million", m.GradientGB)
	case m.Tensor > workloads.MaxGPUs:
		r.fail(p.To("tensor"), "%d: expected at most %d", m.Tensor, workloads.MaxGPUs)
	case m.Pipeline > workloads.MaxGPUs:
		r.fail(p.To("pipeline"), "%d: expected at most %d", m.Pipeline, workloads.MaxGPUs)
	default:
		return true
	}
	return false
}

// missing reports whether the mapping at p lacks a field. It is false for a File built by a
// program.
func (r *resolver) missing(p decode.Path, field string) bool {
	n := r.File.Node(p)
	return n != nil && decode.Child(n, field) == nil
}

// setWork sets the work of a job that is given in steps at ideal speed.
func (r *resolver) setWork(p decode.Path, j *file.Job, job *workloads.Job) {
	switch {
	case j.Steps == 0:
		if j.Duration == 0 && r.missing(p, "duration") {
			r.fail(p.To("duration"), "missing: expected a duration such as 90, 5m, 1h30m or 7d")
		}
	case j.Duration != 0:
		r.fail(p.To("steps"), "there is duration already: expected one of them")
	case j.Model == nil:
		r.fail(p.To("steps"), "expected model beside it")
	case job.Model == nil: // the model's error is already reported
	default:
		step := r.measuredStep(job)
		if step > workloads.MaxTime/j.Steps {
			r.fail(p.To("steps"), "%d steps of %s take more than 100 years", j.Steps, file.Duration(step))
			return
		}
		job.Duration = step * j.Steps
	}
}

// measuredStep returns a job's ideal step on the reference fabric, in ns.
func (r *resolver) measuredStep(job *workloads.Job) int64 {
	if r.out.Config.Fabric == nil || !plannable(job) {
		return job.Model.Compute
	}
	r.fitCommunication(job)
	return r.planner().Plan(job.Model, job.GPUsByPod()).Measured
}

// plannable reports whether the ranks of an unchecked job can be listed.
func plannable(job *workloads.Job) bool {
	gpus := 0.0
	for i := range job.PodSets {
		s := &job.PodSets[i]
		gpus += float64(s.Count) * float64(s.Request[topology.GPU]) / topology.Milli
	}
	return gpus <= workloads.MaxGPUs
}
