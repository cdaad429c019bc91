package report

import (
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// stepRowsBySize shows the mean step slowdown of each size class that communicates.
func stepRowsBySize() []row {
	var rows []row
	for k := 1; k < metrics.NumSizes; k++ {
		r := named("  on "+metrics.SizeLabel(k), "step_slowdown."+metrics.SizeName(k)+".mean", writeFineTimes)
		rows = append(rows, neutral(r.onlyIfAny()))
	}
	return rows
}

// trafficRows splits the window's two stall accounts by kind of traffic.
func trafficRows() []row {
	var rows []row
	for _, kind := range training.Kinds {
		rows = append(rows, neutral(named(kind, "window.gpu_hours.traffic_stall."+kind, writeHours).onlyIfAny()))
	}
	return rows
}
