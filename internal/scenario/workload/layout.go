package workload

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// Defaults of a model that is given by its parameters.
const (
	defaultTokens      = 8192
	defaultExpertMilli = 950
	estimateGPU        = "h100"
	estimateFLOPs      = 0.4 * 989e3 // per ns: 40 % of that GPU's peak
)

func milliOf(share float64) int64 { return int64(math.Round(share * 1000)) }

// countField pairs a count of a scenario's model with its place in the layout.
type countField struct {
	name  string
	given int32
	to    *int64
}

func layoutCounts(m *file.Model, l *workloads.Layout) []countField {
	return []countField{{"layers", m.Layers, &l.Layers}, {"hidden", m.Hidden, &l.Hidden},
		{"kvHidden", m.KVHidden, &l.KVHidden}, {"tokens", m.Tokens, &l.Tokens},
		{"microBatches", m.MicroBatches, &l.MicroBatches}, {"interleave", m.Interleave, &l.Interleave},
		{"context", m.Context, &l.Context}, {"expert", m.Expert, &l.Expert}, {"topK", m.TopK, &l.TopK},
		{"shard", m.Shard, &l.Shard}, {"messages", m.Messages, &l.Messages}}
}

// setLayout applies the fields of m that describe traffic by kind. own began as a copy of base.
func setLayout(p decode.Path, m *file.Model, own, base *workloads.ModelProfile, r *stage.Report) {
	l := file.Or(base.Layout, workloads.Layout{})
	given := m.Windows != nil || m.Parameters != 0 || m.ExpertShare != 0
	for _, f := range layoutCounts(m, &l) {
		if f.given > workloads.MaxGPUs && f.name != "tokens" {
			r.Fail(p.To(f.name), "%d: expected at most %d", f.given, workloads.MaxGPUs)
		}
		*f.to, given = cmp.Or(int64(f.given), *f.to), given || f.given != 0
	}
	if !given && base.Layout == nil {
		return
	}
	own.Layout = &l
	own.FullyShard = own.FullyShard || m.Shard > 0
	l.WindowMilli = windowsOf(p.To("windows"), m.Windows, r)
	if l.Expert > 1 {
		l.ExpertMilli = cmp.Or(milliOf(m.ExpertShare), l.ExpertMilli, defaultExpertMilli)
	}
	if l.Hidden == 0 && l.Layers > 0 && l.Expert <= 1 { // a dense layer has 12 x hidden² parameters
		l.Hidden = int64(math.Sqrt(float64(own.Parameters) / float64(12*l.Layers)))
	}
	l.Tokens = cmp.Or(l.Tokens, defaultTokens)
	checkLayout(p, m, own, r)
	scaleCompute(m, own, base, r)
}

func windowsOf(p decode.Path, given map[string]float64, r *stage.Report) map[string]int64 {
	kinds, windows := training.Kinds[:], map[string]int64{}
	for _, kind := range slices.Sorted(maps.Keys(given)) {
		if !slices.Contains(kinds, kind) {
			r.Fail(p.To(kind), "unknown kind: expected one of %s", text.ListAndHint(kind, kinds))
		} else if x := given[kind]; !(x >= 0 && x <= 1) {
			r.Fail(p.To(kind), "%v: expected a number from 0 to 1", x)
		}
		windows[kind] = milliOf(given[kind])
	}
	return windows
}

// checkLayout rejects a layout in which some of the parallelism would cost nothing.
func checkLayout(p decode.Path, m *file.Model, own *workloads.ModelProfile, r *stage.Report) {
	l := own.Layout
	split := own.Parts() > 1 || l.Context > 1 || l.Expert > 1
	switch {
	case l.Messages > 0 && (split || own.FullyShard):
		r.Fail(p, "messages are all-reduces among all ranks: expected no other parallelism")
	case split && (l.Layers == 0 || l.Hidden == 0):
		r.Fail(p, "expected layers and hidden, from which the traffic within a replica derives")
	case l.Expert > 1 && (l.TopK == 0 || own.Compute == 0 && m.Compute == 0 && m.Communication == 0):
		r.Fail(p, "expected topK and compute for a mixture of experts")
	case m.Shard > 0 && !file.Or(m.FSDP, true):
		r.Fail(p.To("shard"), "fsdp is false: expected only one of them")
	}
}

// tokensPerGPU returns the work of a GPU in a step, in tokens through the whole model.
func tokensPerGPU(m *workloads.ModelProfile) float64 {
	l := m.Layout
	return float64(l.Tokens) * float64(max(1, l.MicroBatches)) / float64(m.Parts()*max(1, l.Context))
}

// scaleCompute keeps the compute time and the tokens of a step consistent.
func scaleCompute(m *file.Model, own, base *workloads.ModelProfile, r *stage.Report) {
	l := own.Layout
	scale := func(ns, by float64) int64 { return int64(min(max(1, ns*by), float64(workloads.MaxStep))) }
	switch {
	case m.Compute != 0:
		l.IncludedMilli = 0
	case own.Compute == 0:
		own.Compute, own.GPU = scale(6*float64(own.Parameters)/estimateFLOPs, tokensPerGPU(own)), estimateGPU
		if m.Communication == 0 {
			r.Assume("estimated-compute", "models without compute reach 40%% of the GPU's peak FLOP/s")
		}
	case base.Layout == nil || base.Layout.Tokens == 0:
	case m.Tokens == 0 && m.MicroBatches == 0 && m.Parameters == 0:
		l.Tokens = scale(float64(l.Tokens), tokensPerGPU(base)/tokensPerGPU(own))
	default:
		by := tokensPerGPU(own) / tokensPerGPU(base) * float64(own.Parameters) / float64(base.Parameters)
		own.Compute, own.Others = scale(float64(own.Compute), by), slices.Clone(own.Others)
		for i := range own.Others {
			own.Others[i].Compute = scale(float64(own.Others[i].Compute), by)
		}
	}
}

// shareModel is a model that is given by its share of communication, with its fit to each gang.
type shareModel struct {
	share  float64
	fitted map[*training.Plan]*workloads.ModelProfile
}

// fitCommunication gives a job the model that has the measured share of communication on its gang.
func (fitter *modelFitter) fitCommunication(j *workloads.Job) {
	s, ok := fitter.shareModels[j.Model]
	if !ok || fitter.fabric == nil || !plannable(j) {
		return
	}
	gpus := j.GPUsByPod()
	gang := fitter.planner().Plan(j.Model, gpus)
	if s.fitted[gang] == nil {
		s.fitted[gang] = fitter.planner().WithShare(j.Model, gpus, s.share)
	}
	j.Model = s.fitted[gang]
}
