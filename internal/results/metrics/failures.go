package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

// failuresPrefix begins the names of the metrics of failures. All cover the measurement window.
const failuresPrefix = "failures."

// The metrics of outages, and of what they cost the jobs.
const (
	Availability = "window.availability"
	NodeFailures = "failures.nodes"
	NodesDownP99 = "failures.nodes_down_p99"

	Interruptions  = "failures.interruptions"
	LostToFailures = "failures.lost_gpu_hours"
	RecoveryHours  = "failures.recovery_gpu_hours"
	MeanRecovery   = "failures.recovery_seconds"
	FailureCost    = "failures.cost"
	Goodput        = "window.goodput"
)

// capacityMetrics declares the accounts of withheld GPUs, and how many nodes were down.
func capacityMetrics() []Metric {
	var whole, window []Metric
	for _, a := range ledger.Withheld() {
		whole, window = append(whole, accountMetric(wholeRun, a)), append(window, accountMetric(windowPeriod, a))
	}
	return slices.Concat(whole, ofWindow(window), []Metric{
		{Availability, "ratio", Higher, true, "share of the window in which no node was down, or a spare replaced each, 0 to 1",
			func(f *aggregates) (float64, bool) {
				return float64(f.run.Availability.Whole) / float64(f.span.To-f.span.From), f.run.Availability.Down != nil
			}},
		count(NodeFailures, "count", Neutral, "failures of nodes in the window; maintenance and retirement are none",
			func(f *aggregates) int { return int(f.run.Availability.Failures) }),
		{NodesDownP99, "count", Neutral, true, "the number of nodes down at once that 99 % of the window does not exceed",
			(*aggregates).nodesDownP99},
	})
}

func (f *aggregates) nodesDownP99() (float64, bool) {
	allowed := (f.span.To - f.span.From) / 100
	for nodes, nanos := range slices.Backward(f.run.Availability.Down) {
		allowed -= nanos
		if allowed < 0 {
			return float64(nodes), true
		}
	}
	return 0, false
}

// failureSums adds up what interruptions cost some sim.GroupUsage.
type failureSums struct {
	count          int64
	recoveryNanos  ledger.Uint128
	lost, recovery []ledger.Uint128 // by GPU model

	useful, busy ledger.Uint128 // busy is running or writing a checkpoint
}

func (s *failureSums) add(g *sim.GroupUsage) {
	s.count += g.Interruptions.Count
	s.recoveryNanos.Add(g.Interruptions.RecoveryNanos)
	s.lost = addByModel(s.lost, g.Interruptions.Lost)
	s.recovery = addByModel(s.recovery, g.Interruptions.Recovery)
	s.useful.Add(g.Useful)
	s.busy.Add(g.Ran)
	s.busy.Add(g.Checkpoints)
}

func addByModel(sums, more []ledger.Uint128) []ledger.Uint128 {
	if sums == nil {
		return slices.Clone(more)
	}
	for m := range more {
		sums[m].Add(more[m])
	}
	return sums
}

func hoursOfModels(sums []ledger.Uint128) float64 {
	var all ledger.Uint128
	for _, sum := range sums {
		all.Add(sum)
	}
	return Hours(all)
}

func (s *failureSums) cost(prices *sim.Prices) (sum float64, priced bool) {
	if prices == nil {
		return 0, false
	}
	for m := range s.lost {
		sum += float64((Hours(s.lost[m]) + Hours(s.recovery[m])) * prices.GPUHour[m]) // never fused
	}
	return sum, true
}

func (s *failureSums) goodput(*sim.Prices) (float64, bool) {
	spent := Hours(s.busy) + hoursOfModels(s.recovery)
	return Hours(s.useful) / spent, spent > 0
}

// failureCosts are the metrics that the run and its groups have alike.
var failureCosts = []struct {
	Metric
	of func(s *failureSums, prices *sim.Prices) (float64, bool)
}{
	{Metric{Name: Interruptions, Unit: "count", Better: Lower, Exact: true,
		Doc: "times in the window that the loss of a node or pod stopped a running job, whether or not it stayed admitted"},
		func(s *failureSums, _ *sim.Prices) (float64, bool) { return float64(s.count), true }},
	{Metric{Name: LostToFailures, Unit: "GPU-hours", Better: Lower, Exact: true,
		Doc: "the part of window.gpu_hours.lost that interruptions discarded"},
		func(s *failureSums, _ *sim.Prices) (float64, bool) { return hoursOfModels(s.lost), true }},
	{Metric{Name: RecoveryHours, Unit: "GPU-hours", Better: Lower, Exact: true,
		Doc: "the GPUs of interrupted jobs times the time in the window until they ran again"},
		func(s *failureSums, _ *sim.Prices) (float64, bool) { return hoursOfModels(s.recovery), true }},
	{Metric{Name: MeanRecovery, Unit: "s", Better: Lower,
		Doc: "the time in the window for which interrupted jobs did not run, per interruption"},
		func(s *failureSums, _ *sim.Prices) (float64, bool) {
			return s.recoveryNanos.Float64() / 1e9 / float64(s.count), s.count > 0
		}},
	{Metric{Name: FailureCost, Unit: Money, Better: Lower, Exact: true,
		Doc: LostToFailures + " and " + RecoveryHours + " at the scenario's prices; null without prices"},
		(*failureSums).cost},
	{Metric{Name: Goodput, Unit: "ratio", Better: Higher, Exact: true,
		Doc: "useful GPU-hours in the window over those in which jobs ran, wrote checkpoints or recovered, 0 to 1"},
		(*failureSums).goodput},
}

func (s *failureSums) values(prices *sim.Prices) (values Values) {
	for _, c := range failureCosts {
		number, ok := c.of(s, prices)
		values = append(values, newValue(c.Name, number, ok))
	}
	return values
}

func groupFailureMetrics() (ms []Metric) {
	for _, c := range failureCosts {
		ms = append(ms, c.Metric)
	}
	return ms
}

// failureMetrics declares the failureCosts of a whole run. They are null without sim.Result.Usage.
func failureMetrics() (ms []Metric) {
	for _, c := range failureCosts {
		m := c.Metric
		m.value = func(f *aggregates) (float64, bool) {
			if f.run.Usage == nil {
				return 0, false
			}
			return c.of(&totalUsage(f.run.Usage).failures, f.run.Config.Prices)
		}
		ms = append(ms, m)
	}
	return ms
}

// mayBeInterrupted reports whether the scenario has anything that can interrupt a job.
func mayBeInterrupted(r *sim.Result) bool {
	interrupted := func(g *sim.GroupUsage) bool { return g.Interruptions.Lost != nil }
	changesNodes := func(e sim.CalendarEntry) bool { return e.Do != sim.DoSetQuota }
	return r.Config.Failures != nil || slices.ContainsFunc(r.Config.Calendar, changesNodes) || slices.ContainsFunc(r.Usage.Groups, interrupted)
}
