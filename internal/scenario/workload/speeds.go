package workload

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// markMeasured labels the jobs of a log that names their GPU model, and requires a reference for all others.
// speeds may be nil.
func markMeasured(jobs *joblist.List, isLog bool, speeds *hardware.Speeds, r *stage.Report) {
	if speeds == nil {
		return
	}
	found := map[string]string{} // the result of modelWithSpeed, by the name in the log
	for _, j := range jobs.Edit() {
		var named string
		if isLog {
			named = loggedModel(j)
		}
		if j.TotalGPUs() == 0 || named == "" && speeds.Reference != "" {
			continue
		}
		if named == "" {
			r.Fail(decode.At("speeds"), "missing: expected reference.gpuModel, the model on which the duration of job %s was measured", decode.Quote(j.ID))
			return
		}

		model, isFound := found[named]
		if !isFound {
			model = modelWithSpeed(named, speeds.Tables)
			found[named] = model
		}
		if model == "" {
			known := slices.Sorted(maps.Keys(speeds.Tables[0]))
			r.Fail(decode.At("speeds"), "job %s of the log ran on %s, which has no speed: expected one for it%s",
				decode.Quote(j.ID), decode.Quote(named), text.Hint(named, known))
			return
		}
		if model != speeds.MeasuredOn(j) {
			setLabel(j, labels.MeasuredOn, model)
		}
	}
}

// modelWithSpeed returns the name under which the tables have the speed of a logged model. It returns "" if they lack it, or
// if the log's name stands for models of different speeds.
func modelWithSpeed(logged string, tables []map[string]int64) string {
	known := slices.Sorted(maps.Keys(tables[0]))
	if slices.Contains(known, logged) {
		return logged
	}

	same := hardware.SameModels(logged, known)
	for _, table := range tables {
		speeds := lists.Distinct(lists.Map(same, func(model string) int64 { return table[model] }))
		if len(speeds) != 1 {
			return ""
		}
	}
	return same[0]
}

// loggedModel returns the GPU model that a log names for a job, or "": the type that it had in Slurm, or the only
// one that its pods accept.
func loggedModel(j *workloads.Job) string {
	return cmp.Or(j.Labels[labels.MeasuredOn], clusters.WholeGPUType(j), needs.NamedModel(j))
}

// setLabel copies the labels, because jobs share them.
func setLabel(j *workloads.Job, key, value string) {
	own := map[string]string{}
	maps.Copy(own, j.Labels)
	own[key] = value
	j.Labels = own
}
