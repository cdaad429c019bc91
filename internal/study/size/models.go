package size

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the busy share that a size is quoted with. That of all GPUs would argue against buying the one model that is short.

// ModelUse has what decides the busy shares of a size. Its first two fields are empty unless the cluster has several GPU models.
type ModelUse struct {
	ModelLoads metrics.ModelLoads `json:"gpu_model_loads,omitempty"`
	// ResizedModel is the only model of which the size has another number of GPUs than the given cluster, or "".
	ResizedModel string `json:"resized_gpu_model,omitempty"`

	// Floor is nil unless the replay has clearly less work than that.
	Floor *metrics.Floor `json:"load_floor,omitempty"`
}

// modelUseOf measures a run of one of the question's sizes.
func (q *Question) modelUseOf(run *metrics.Run) ModelUse {
	use := ModelUse{ModelLoads: run.ModelLoads}
	if q.given != nil && run.ModelLoads != nil {
		use.ResizedModel = run.ModelLoads.Resized(metrics.GPUsByModel(q.given.Config.Cluster))
	}
	if run.Floor.ExceedsReplay() {
		use.Floor = run.Floor
	}
	return use
}

// Quoted returns the use without its ResizedModel if the replay of today's cluster misplaces that model's jobs. check may be nil.
func (u ModelUse) Quoted(today answer.Models, check *metrics.LogCheck) ModelUse {
	if today.IsLogged && today.Loads.Misplace(u.ResizedModel, check) {
		u.ResizedModel = ""
	}
	return u
}

// Busy is the share that a headline quotes. That is the share of the ResizedModel if there is one, and otherwise the given one of all GPUs.
func (u ModelUse) Busy(ofAll float64) answer.Busy {
	if u.ResizedModel == "" {
		return answer.Busy{Share: u.BusyText(ofAll)}
	}
	return answer.Busy{Share: u.BusyCell(u.ResizedModel), Model: text.OneLine(u.ResizedModel)}
}

// BusyText writes the busy share of all GPUs, given that of the replay.
func (u ModelUse) BusyText(replayed float64) string {
	return text.Number(100*u.Floor.BusyShare("", replayed), 0) + "%"
}

// BusyCells has the busy share of all GPUs, given that of the replay, and that of a model unless it is "".
func (u ModelUse) BusyCells(replayed float64, model string) []answer.SizeCell {
	cells := []answer.SizeCell{{Column: answer.Column{ID: answer.BusyColumn, Heading: "busy"}, Text: u.BusyText(replayed)}}
	if model != "" {
		cells = append(cells, answer.PlainCell(BusyHeading(model), u.BusyCell(model)))
	}
	return cells
}

// BusyHeading is that of a column of BusyCell.
func BusyHeading(model string) string { return text.OneLine(model) + " busy" }

// BusyCell writes the busy share of a model.
func (u ModelUse) BusyCell(model string) string {
	load := u.ModelLoads.Named(model)
	if load == nil || load.CapacityGPUHours == 0 {
		return tableprint.None
	}
	return text.Number(100*u.Floor.BusyShare(model, load.Busy()), 0) + "%"
}

// models describes today's cluster or, if the search has none, the size that it names.
func (f *PolicyResult) models(q *Question) answer.Models {
	if f.Today != nil && !q.isWhole {
		return answer.ModelsOfBase(f.Today.point.ModelLoads, q.isWhatIf())
	}
	if f.sufficient == nil || f.sufficient.ModelLoads == nil {
		return answer.Models{}
	}
	return answer.Models{Loads: f.sufficient.ModelLoads, Row: "at " + label(f.sufficient.Values)}
}

// quotedModel returns the ResizedModel of the size that the headline names, or "".
func (f *PolicyResult) quotedModel() string {
	switch {
	case f.Choice != nil && f.Choice.point != nil:
		return f.Choice.point.ResizedModel
	case f.sufficient != nil:
		return f.sufficient.ResizedModel
	}
	return f.lastSupported().ResizedModel
}

// Models is the line on the GPU models of the best policy, or else of the first.
func (a *Answer) Models() answer.Models { return cmp.Or(a.leader(), &a.Policies[0]).models(a.question) }
