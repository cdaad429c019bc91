package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file gives JSON, CSV and Parquet the figures of a brief's table. Each comes from the function that fills its cell.

// A MeanColumn is one of those figures, under the name that it has in all three formats.
type MeanColumn struct {
	Name, Unit, Title string

	of          func(*Candidate) (float64, bool)
	isInReplays func(*metrics.Run) bool // for a run with several
}

// MeanColumns are in the order of the brief. Scripts read them, so a new one goes last.
var MeanColumns = []MeanColumn{
	meanDelay(metrics.MeanWorkDelayKey, metrics.WorkDelay),
	meanDelay(metrics.MeanJobDelayKey, metrics.JobDelay),
	{metrics.MeanP95WaitKey, "s", metrics.Title(tailWait), (*Candidate).p95Wait, replaysHaveWait},
	{metrics.MeanHeldKey, "GPU-hours", Held.Title, Held.Of, replaysHaveFigures},
	{metrics.MeanIdleKey, "GPU-hours", Idle.Title, Idle.Of, replaysHaveFigures},
	{metrics.MeanSlowdownKey, "ratio", Slowdown.Title, Slowdown.Of, replaysHaveFigures},
	{metrics.MeanRequeuesKey, "count", Requeues.Title, Requeues.Of, replaysHaveFigures},
}

func meanDelay(name, metric string) MeanColumn {
	of := func(c *Candidate) (float64, bool) {
		seconds, isKnown := c.mean(metric)
		return seconds, isKnown && !c.deadlockHidesDelays()
	}
	return MeanColumn{name, "s", metrics.Title(metric), of, func(*metrics.Run) bool { return true }}
}

func (c *Candidate) p95Wait() (float64, bool) {
	seconds := SideOf("", c).P95WaitSeconds
	if seconds == nil {
		return 0, false
	}
	return *seconds, true
}

func replaysHaveWait(r *metrics.Run) bool { return r.WaitByReplay(tailWait) != nil }

func replaysHaveFigures(r *metrics.Run) bool {
	return len(metrics.FiguresByReplay(r)) == len(r.Replays)
}

// MeansOf returns the MeanColumns of a run. A figure is null if the run has none, or if its later replays were stored without
// it: the first one alone must not pass for their mean.
func MeansOf(r *metrics.Run) metrics.Values { return (&Candidate{Runs: []*metrics.Run{r}}).means() }

// AsRow returns the figures of a candidate under the name that it has in a table.
func (c *Candidate) AsRow(name string, isAdvised bool) answer.Row {
	row := answer.Row{Name: name, Policy: c.Label(), Digest: c.Runs[0].Digest, Replays: c.replaysRun(), Advised: isAdvised, Means: c.means()}
	row.Idle, row.Runs = metrics.IdleOf(c.Runs[0]), c.Runs
	if cost, isPriced := c.MonthlyCost(); isPriced {
		row.Cost = &cost
	}
	return row
}

func (c *Candidate) means() metrics.Values {
	r := c.Runs[0]
	return lists.Map(MeanColumns, func(column MeanColumn) metrics.Value {
		mean, isKnown := column.of(c)
		hasEveryReplay := r.RanOnce() || column.isInReplays(r)
		if !isKnown || !hasEveryReplay {
			return metrics.Value{Name: column.Name, Null: true}
		}
		return metrics.Value{Name: column.Name, Number: mean}
	})
}

// WithMeans returns a copy of a run for JSON, in which the run and all rows that are stored with it have their Means. It
// returns nil for nil.
func WithMeans(r *metrics.Run) *metrics.Run {
	if r == nil {
		return nil
	}
	run := *r
	run.Means = MeansOf(r)
	run.Packed = WithMeans(r.Packed)
	run.Further = AllWithMeans(r.Further)

	if r.Setup != nil && r.Setup.Baseline != nil {
		today := *r.Setup.Baseline
		today.Runs = lists.Map(today.Runs, WithMeans)
		run.Setup = new(*r.Setup)
		run.Setup.Baseline = &today
	}
	return &run
}

// AllWithMeans is WithMeans for a list.
func AllWithMeans(runs []metrics.Run) []metrics.Run {
	all := slices.Clone(runs)
	for i := range all {
		all[i] = *WithMeans(&all[i])
	}
	return all
}

// ToUse returns the ruling that a comparison has chosen a candidate. It is empty for nil.
func (c *Candidate) ToUse() answer.Ruling {
	if c == nil {
		return answer.Ruling{}
	}
	return answer.Ruling{Kind: answer.Use, Policy: c.Label(), Changes: c.Changes()}
}
