package plots

import (
	"errors"
	"io/fs"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

// This file divides the chart of the demand by GPU model. The sum of all would hide a model that is short beside idle ones.

const demandByModelTitle = demandTitle + ", by GPU model"

// mostRunsByModel is the number of panels that remain legible side by side.
const mostRunsByModel = 3

// readModelDemands returns nil unless the chart has room for the models, and every run has stored several.
func readModelDemands(runs []Run) (ofRuns [][]metrics.ModelDemand, err error) {
	for i := range runs {
		r := &runs[i]
		if len(runs) > mostRunsByModel || r.Summary.ModelLoads == nil {
			return nil, nil
		}

		ofModels := r.Summary.DemandByModel
		if r.Tables != nil {
			ofModels, err = r.Tables.DemandByModel()
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		if ofModels == nil {
			return nil, nil
		}
		ofRuns = append(ofRuns, ofModels)
	}
	return ofRuns, nil
}

// drawnModels puts the model with the most GPUs first. The jobs that take several come last, if they ever wait.
func drawnModels(ofRuns [][]metrics.ModelDemand) []string {
	mostGPUs, isDrawn := map[string]float64{}, map[string]bool{}
	all := slices.Concat(ofRuns...)
	for _, d := range all {
		for _, in := range d.Demand {
			mostGPUs[d.Model] = max(mostGPUs[d.Model], math.Round(in.Capacity))
			isDrawn[d.Model] = isDrawn[d.Model] || in.Capacity > 0 || in.Wanted >= halfGPU
		}
	}

	names := lists.Distinct(lists.Map(all, func(d metrics.ModelDemand) string { return d.Model }))
	return largestFirst(lists.Filter(names, func(name string) bool { return isDrawn[name] }), mostGPUs)
}

// largestFirst sorts some models by their GPUs, so that the order of the nodes does not decide that of the panels.
func largestFirst(models []string, gpus map[string]float64) []string {
	slices.Sort(models)
	order := lists.Order(len(models), func(i int) float64 {
		if models[i] == needs.Several {
			return 1
		}
		return -gpus[models[i]]
	})
	return lists.Map(order, func(i int) string { return models[i] })
}

// demandByModel has a row of panels for each model, and in it one for each run. The models of a single run form a grid.
func demandByModel(in *runSet, ofRuns [][]metrics.ModelDemand) *Chart {
	runs := in.Runs
	c := in.chartOfTables(demandByModelTitle, "")
	c.Columns = len(runs)

	var timelines []*timeline[amounts]
	for _, model := range drawnModels(ofRuns) {
		var all []demandOverTime
		for i := range runs {
			d := timelinesOf(intervalsOfModel(ofRuns[i], model))
			d.title, d.held = modelTitle(model), heldOfModel(&runs[i], model)
			if len(runs) > 1 {
				d.title += ", " + runs[i].titleLabel()
			}
			all = append(all, d)
		}
		timelines = append(timelines, c.addDemands(runs, model, all)...)
	}

	if len(runs) == 1 {
		c.Columns = grid(len(c.Panels))
		c.remark("All panels show " + runs[0].titleLabel() + ".")
	}
	explainDemand(c, runs, timelines)
	c.explain("A job waits in the panel of the model that it needs.")
	return labelBelow(c)
}

// intervalsOfModel has no GPUs at all if only another run has the model.
func intervalsOfModel(ofModels []metrics.ModelDemand, model string) metrics.Demand {
	if own := lists.Find(ofModels, func(d *metrics.ModelDemand) bool { return d.Model == model }); own != nil {
		return own.Demand
	}
	return lists.Map(ofModels[0].Demand, func(in metrics.DemandInterval) metrics.DemandInterval {
		return metrics.DemandInterval{EndSeconds: in.EndSeconds}
	})
}

// heldOfModel returns the GPUs of a model that incomplete gangs hold at the end of a run.
func heldOfModel(r *Run, model string) float64 {
	totals := lists.Find(r.Summary.Models, func(t *metrics.ModelTotals) bool { return t.Model == model })
	if totals == nil || len(totals.Accounts) <= int(ledger.Held) {
		return 0
	}
	return float64(totals.Accounts[ledger.Held].Held) / 1000
}

func modelTitle(model string) string {
	if model == needs.Several {
		return "jobs that take several models"
	}
	return text.OneLine(model)
}
