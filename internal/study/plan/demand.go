package plan

import (
	"math"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file lists the demand of each week. A plan forecasts none, since a late change predicts the next month worse than the mean does.

// weeklyDemand returns the GPUs of each week of the log, before any what-if. It is nil unless the log has two weeks.
func (s *steps) weeklyDemand() (gpus []float64, err error) {
	logged := s.today
	if logged.TraceFormat == "" {
		return nil, nil
	}
	if record.ChangedDemand(s.file) != nil {
		logged, _, err = record.AsLogged(s.site)
		if err != nil {
			return nil, err
		}
	}

	ending := lists.Filter(scenario.MeasuredJobs(logged.Config), func(j demand.Job) bool { return j.Duration < workloads.MaxTime })
	weeks := demand.ByWeek(ending)
	if len(weeks) < 2 {
		return nil, nil
	}
	return lists.Map(weeks, func(milli float64) float64 { return math.Round(milli) / topology.Milli }), nil
}

// demandLine words WeeklyDemand, or is "".
func (p *Plan) demandLine(medium answer.Medium) string {
	weeks := strings.Join(lists.Map(p.WeeklyDemand, func(gpus float64) string { return strconv.FormatFloat(gpus, 'f', 0, 64) }), ", ")
	switch {
	case weeks == "":
		return ""
	case medium == answer.Page || p.WhatIf != nil:
		return weeks + " GPUs in the weeks of the log"
	}
	return weeks + " GPUs by week; for growth, --set demand=1.2"
}

// Shift is a change of demand that a stored plan of release 0.7 may have. Times are in seconds.
type Shift struct {
	BeforeGPUs float64 `json:"gpus_before"`
	AfterGPUs  float64 `json:"gpus_after"`
	Load       float64 `json:"load_after"`
	From       float64 `json:"from_seconds"`
	To         float64 `json:"to_seconds"`

	Nodes        *int `json:"nodes,omitempty"` // for the later jobs
	WithChanges  bool `json:"with_changes,omitempty"`
	MayPass      bool `json:"may_pass,omitempty"`
	EarlierNodes *int `json:"earlier_nodes,omitempty"`
}

// demandRose is the code of such a plan's note on a rise.
const demandRose notice.Code = "demand-rose"
