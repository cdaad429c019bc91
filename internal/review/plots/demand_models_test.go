package plots

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// runOfModels has three hours, with the capacities of each model in them.
func runOfModels(label string, capacities map[string][3]float64) Run {
	r := Run{Label: label, Summary: &metrics.Summary{}}
	r.Summary.EndSeconds = 3 * 3600
	for model, byHour := range capacities {
		d := metrics.ModelDemand{Model: model}
		for hour, gpus := range byHour {
			d.Demand = append(d.Demand, metrics.DemandInterval{EndSeconds: float64(3600 * (hour + 1)), Capacity: gpus})
		}
		r.Summary.DemandByModel = append(r.Summary.DemandByModel, d)
		r.Summary.ModelLoads = append(r.Summary.ModelLoads, metrics.ModelLoad{Name: model})
	}
	return r
}

func TestTheDemandHasARowForEachModelAndMarksTheOneWithAnOutage(t *testing.T) {
	today := runOfModels("today", map[string][3]float64{"a": {8, 8, 8}, "b": {64, 64, 64}, "c": {4, 4, 4}, needs.Several: {}})
	whatIf := runOfModels("what-if", map[string][3]float64{"a": {8, 0, 8}, "b": {64, 64, 64}})
	c, err := demandOfChange([]Run{today, whatIf})
	if err != nil {
		t.Fatal(err)
	}

	capacities := lists.Map(c.Panels, func(p figure.Panel) float64 { return capacityOf(&p)[1] })
	if want := []float64{64, 64, 8, 0, 4, 0}; !slices.Equal(capacities, want) || c.Columns != 2 {
		t.Errorf("capacities = %v in %d columns, want %v in 2", capacities, c.Columns, want)
	}

	markOutage(c)
	marked := lists.Map(c.Panels, func(p figure.Panel) bool { return p.Lines[0].Bold })
	if want := []bool{false, false, true, true, false, false}; !slices.Equal(marked, want) {
		t.Errorf("marked panels = %v, want %v", marked, want)
	}
}
