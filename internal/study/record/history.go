package record

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// HistoryOf returns what the recorded starts of a scenario's log show without any replay.
func HistoryOf(s *scenario.Scenario) metrics.LogHistory {
	if !s.Config.HasRecordedWaits() {
		return metrics.LogHistory{}
	}

	period := PeriodOf(s)
	return metrics.LogHistory{WeeklyP95Seconds: weeklyP95(s, period), BusyShare: recordedBusyShare(s, period), P95ByModel: p95ByModel(s), Tiers: recordedTiers(s)}
}

// PeriodOf returns the submissions that a scenario measures. The weekly waits and the weekly demand both have its weeks.
func PeriodOf(s *scenario.Scenario) (period demand.Arrivals) {
	for i := range s.Config.NumJobs() {
		if j := s.Config.Job(i); isInWeeks(s, &j) {
			period.Add(j.Submit)
		}
	}
	return period
}

func isInWeeks(s *scenario.Scenario, j *workloads.Job) bool {
	return !j.Carried && scenario.IsMeasured(s.Config, j.Submit) && j.Duration < workloads.MaxTime
}

func weeklyP95(s *scenario.Scenario, period demand.Arrivals) []*float64 {
	if period.Weeks() < 2 {
		return nil
	}

	waits := make([][]float64, period.Weeks())
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		hasWait := j.RecordedWait != 0 && isRanked(s.Config, &j)
		if week := period.WeekOf(j.Submit); week >= 0 && isInWeeks(s, &j) && hasWait {
			waits[week] = append(waits[week], float64(j.RecordedQueueWait())/1e9)
		}
	}

	return lists.Map(waits, func(ofWeek []float64) *float64 {
		if ofWeek == nil {
			return nil
		}
		return new(Statistic("p95", ofWeek))
	})
}

// p95ByModel is nil unless the cluster has several GPU models.
func p95ByModel(s *scenario.Scenario) map[string]float64 {
	groups := metrics.ModelGroups(s.Config)
	if groups == nil {
		return nil
	}

	waits := map[string][]float64{}
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		model := groups.NameOf(s.Config.Template(i))
		if model != "" && j.RecordedWait != 0 && isInWeeks(s, &j) {
			waits[model] = append(waits[model], float64(j.RecordedQueueWait())/1e9)
		}
	}

	p95 := map[string]float64{}
	for model, seconds := range waits {
		p95[model] = Statistic("p95", seconds)
	}
	return p95
}

// recordedBusyShare is 0 if the jobs cannot have run on the scenario's nodes.
func recordedBusyShare(s *scenario.Scenario, period demand.Arrivals) float64 {
	var used float64
	for _, attempt := range s.Attempts() {
		used += attempt.WorkWithin(period.First, period.Last)
	}

	capacity := float64(scenario.InService(s.Config).Total()[topology.GPU]) * float64(period.Last-period.First)
	if capacity == 0 || used > capacity {
		return 0
	}
	return used / capacity
}
