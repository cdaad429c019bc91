package rundir

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// demandRow is a GPU model within an interval.
type demandRow struct {
	model string
	metrics.DemandInterval
}

// demandRows returns nil unless the cluster has several GPU models.
func (r *Record) demandRows() []demandRow {
	if r.demand != nil {
		return r.demand
	}
	for _, ofModel := range metrics.DemandByModel(r.Result) {
		for _, interval := range ofModel.Demand {
			r.demand = append(r.demand, demandRow{ofModel.Model, interval})
		}
	}
	return r.demand
}

var demandTable = newTable(demandFile, "a GPU model in an interval, by model and then in time order", "the cluster has several GPU models",
	[]field[*demandRow]{
		str("model", "GPU model, or several for the jobs that take more than one", true, func(d *demandRow) string { return d.model }),
		float("end_seconds", "s", "end of the interval, which begins at the end of the one before", always(func(d *demandRow) float64 { return d.EndSeconds })),
		float("capacity_gpus", "GPUs", "mean GPUs of the model, without nodes that are out of service", always(func(d *demandRow) float64 { return d.Capacity })),
		float("running_gpus", "GPUs", "those of running jobs", always(func(d *demandRow) float64 { return d.Running })),
		float("allocated_gpus", "GPUs", "those of jobs that do not run", always(func(d *demandRow) float64 { return d.Allocated })),
		float("wanted_gpus", "GPUs", "mean GPUs of the pods without a node whose jobs need the model", always(func(d *demandRow) float64 { return d.Wanted })),
	},
	func(r *Record) int {
		if r.demandRows() == nil {
			return -1
		}
		return len(r.demand)
	},
	func(r *Record, i int) *demandRow { return &r.demand[i] })

// DemandByModel reads demand.parquet. The error is fs.ErrNotExist if the run has none.
func (r *Run) DemandByModel() (all []metrics.ModelDemand, err error) {
	t, err := r.table(demandFile, []string{"model", "end_seconds", "capacity_gpus", "running_gpus", "allocated_gpus", "wanted_gpus"})
	if err != nil {
		return nil, err
	}

	for i, model := range t.Strings(0) {
		if all == nil || all[len(all)-1].Model != model {
			all = append(all, metrics.ModelDemand{Model: model})
		}
		last := &all[len(all)-1]
		last.Demand = append(last.Demand, metrics.DemandInterval{EndSeconds: t.Float64s(1)[i], Capacity: t.Float64s(2)[i],
			Running: t.Float64s(3)[i], Allocated: t.Float64s(4)[i], Wanted: t.Float64s(5)[i]})
	}
	return all, nil
}
