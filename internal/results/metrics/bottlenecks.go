package metrics

import (
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// StallAccounts are the accounts that are split by bottleneck link.
var StallAccounts = []ledger.Account{ledger.StallLocality, ledger.StallContention}

// BottleneckDocs describe where each bottleneck is.
var BottleneckDocs = [sim.NumBottlenecks]string{
	sim.BottleneckNVLink: "inside the NVLink domain",
	sim.BottleneckNIC:    "at the NICs",
	sim.BottleneckTier1:  "at uplinks of the first level above the host",
	sim.BottleneckTier2:  "at uplinks of the second level above the host",
	sim.BottleneckTier3:  "at uplinks of the third level above the host and beyond",
}

// Bottlenecks lists the link classes to which a stall can be attributed.
func Bottlenecks() []sim.Bottleneck {
	var list []sim.Bottleneck
	for p := sim.BottleneckNVLink; p < sim.NumBottlenecks; p++ {
		list = append(list, p)
	}
	return list
}

// bottleneckMetrics declares the parts of each stall account, which sum to that account.
func bottleneckMetrics(in period) []Metric {
	var ms []Metric
	for _, a := range StallAccounts {
		for _, p := range Bottlenecks() {
			ms = append(ms, Metric{"gpu_hours." + a.String() + "." + p.String(), "GPU-hours", Lower, true,
				"part of gpu_hours." + a.String() + " with the bottleneck " + BottleneckDocs[p],
				func(f *aggregates) (float64, bool) { return Hours(in(f).stallsOf(a)[p]), true }})
		}
	}
	return ms
}

func (t *totals) stallsOf(a ledger.Account) [sim.NumBottlenecks]ledger.Uint128 {
	if a == ledger.StallLocality {
		return t.stalls.Locality
	}
	return t.stalls.Contention
}

// tiersOf lists the levels that name bottlenecks, lowest first, or nil without a fabric.
func tiersOf(r *sim.Result) []string {
	if r.Config.Fabric == nil {
		return nil
	}
	var tiers []string
	levels := r.Config.Cluster.Levels
	for p := sim.BottleneckTier1; p < sim.NumBottlenecks && len(tiers) < len(levels)-1; p++ {
		tiers = append(tiers, p.Name(levels))
	}
	return tiers
}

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
