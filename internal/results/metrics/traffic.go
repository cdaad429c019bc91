package metrics

import (
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/sim/ledger"
)

// trafficMetrics declares the slowdowns by gang size and the stalls by kind of traffic.
func trafficMetrics() []Metric {
	var ms []Metric
	for k := 1; k < NumSizes; k++ {
		of := " of jobs that request " + SizeLabel(k)
		ms = append(ms, slowdownMetrics("allreduce_slowdown."+SizeName(k), "allreduce_slowdown"+of, nil,
			func(f *aggregates) *stats.Weighted { return &f.allReduceOfSize[k] })...)
		ms = append(ms, slowdownMetrics("step_slowdown."+SizeName(k), "step_slowdown"+of, nil,
			func(f *aggregates) *stats.Weighted { return &f.stepOfSize[k] })...)
	}
	for k, kind := range training.Kinds {
		doc := "part of stall_locality and stall_contention together that " + kind + " traffic causes"
		ms = append(ms,
			hoursMetric("gpu_hours.traffic_stall."+kind, Lower, doc,
				func(f *aggregates) ledger.Uint128 { return f.whole.stallOfKind(k) }),
			hoursMetric("window.gpu_hours.traffic_stall."+kind, Lower, "in the window: "+doc,
				func(f *aggregates) ledger.Uint128 { return f.window.stallOfKind(k) }))
	}
	return ms
}

func (t *totals) stallOfKind(kind int) ledger.Uint128 {
	sum := t.stalls.LocalityByKind[kind]
	sum.Add(t.stalls.ContentionByKind[kind])
	return sum
}
