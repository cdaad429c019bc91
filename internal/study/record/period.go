package record

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
)

// This file finds the periods of a log that a figure for all of it would hide.

// fewestJobsOfOutage give a p95 wait some meaning.
const fewestJobsOfOutage = 100

// A HardPeriod is the last four weeks after a rise of demand, the days of an outage that the user asks about, or the few days since a cut.
type HardPeriod struct {
	file.Period
	IsOfOutage bool
	IsSinceCut bool // of a quota that has kept its date, so that the earlier jobs have more room than today
	Added      answer.AddedInPeriod

	followsOutage bool     // which has ended before it
	moves         []string // the paths and values that bring added jobs into it
	listedEntries int      // of the workload.jobs to which the moves refer
}

// HardPeriods returns the trend of an evaluator's log, which may be nil, and the periods that a purchase must serve too. There
// are none if the user has said which part of the log counts. With withLastWeeks, a log that has a trend gets its last four
// weeks even without a rise.
func HardPeriods(e *study.Evaluator, withLastWeeks bool) (*demand.Trend, []HardPeriod, error) {
	if e.Base == nil || e.Base.Workload.Trace == nil {
		return nil, nil, nil
	}
	logged, _, err := AsLogged(e)
	if err != nil {
		return nil, nil, err
	}
	trend := trendOf(logged)
	if !leavesPeriodOpen(e.Base) {
		return trend, nil, nil
	}

	var periods []HardPeriod
	if trend.IsRising() || trend != nil && withLastWeeks {
		rise := HardPeriod{Period: file.Period{From: new(file.MomentAt(trend.From, logged.Start))}}
		if outage, noOutage := file.ParseOutage(e.Base.Outage); noOutage == nil {
			rise.followsOutage = outage.At.Since(logged.Start)+int64(outage.For) <= trend.From
		}
		periods = append(periods, rise)
	}
	if period, hasOne := PeriodOfOutage(logged, e.Base); hasOne {
		periods = append(periods, HardPeriod{Period: period, IsOfOutage: true})
	}
	if cut := lastKeptCut(e.Base, logged); cut != nil {
		periods = append(periods, HardPeriod{Period: file.Period{From: &cut.at}, IsSinceCut: true})
	}
	for i := range periods {
		periods[i].listedEntries = len(e.Base.Workload.Jobs)
		periods[i].takeAddedJobs(e, logged)
	}
	return trend, periods, nil
}

// lastKeptCut returns the last cut that keeps its date in a file, or nil.
func lastKeptCut(f *file.File, logged *scenario.Scenario) (cut *LastingChange) {
	if !f.Facts.Has(notice.FactKeptQuotas) {
		return nil
	}
	for _, c := range LastingChanges(logged) {
		if c.KeepsDate {
			cut = &c
		}
	}
	return cut
}

// leavesPeriodOpen reports whether the user has not said which part of a log counts.
func leavesPeriodOpen(f *file.File) bool {
	isStated := f.Workload.Period.IsStated() && !f.Facts.Has(notice.FactSinceChange)
	return f.Workload.Trace != nil && !isStated && f.Window.From == nil && f.Window.To == 0
}

func trendOf(s *scenario.Scenario) *demand.Trend {
	teamOf, teams := demand.TeamRule(s.Config.DistinctTemplates()), map[string][]demand.Job{}
	for i := range s.Config.NumJobs() {
		if j := s.Config.Job(i); isInWeeks(s, &j) {
			teams[teamOf(&j)] = append(teams[teamOf(&j)], demand.JobOf(&j))
		}
	}
	return PeriodOf(s).TrendOf(teams)
}

// PeriodOfOutage returns that of the outage which a what-if adds to a log. It begins a day before the outage, so that it has the
// jobs which that interrupts. It ends with the outage, or once it has 100 jobs. There is none if that is half of the log.
func PeriodOfOutage(logged *scenario.Scenario, whatIf *file.File) (p file.Period, hasOne bool) {
	outage, noOutage := file.ParseOutage(whatIf.Outage)
	keepsPace := cmp.Or(whatIf.Scale.Load, 1) == 1 // otherwise other jobs meet the outage than those of its days in the log
	if noOutage != nil || whatIf.Outage == logged.Parsed().Outage || !leavesPeriodOpen(whatIf) || !keepsPace {
		return p, false
	}
	at := outage.At.Since(logged.Start)
	from, to := max(file.Or(logged.Cut(), workload.Cut{}).From, at-demand.Day), at+int64(outage.For)

	jobs := lists.Filter(scenario.MeasuredJobs(logged.Config), func(j demand.Job) bool { return j.Submit >= from })
	if len(jobs) == 0 {
		return p, false
	}
	to = max(to, jobs[min(len(jobs), fewestJobsOfOutage)-1].Submit+int64(time.Second))
	within := lists.Filter(jobs, func(j demand.Job) bool { return j.Submit < to })

	p = file.Period{From: new(file.MomentAt(from, logged.Start)), To: new(file.MomentAt(to, logged.Start))}
	return p, 2*len(within) < len(scenario.MeasuredJobs(logged.Config))
}

// Of returns an evaluator of the same site and what-if in the period, into which it moves an added team. It drops the recorded waits that are of the whole log.
func (h *HardPeriod) Of(e *study.Evaluator) (*study.Evaluator, error) {
	pairs := h.Pairs()
	if h.followsOutage {
		pairs = append(pairs, "outage", "null")
	}
	cut, err := e.Edited(func(f *file.File) (*file.File, error) {
		pairs := slices.Concat(pairs, h.movesOf(f))
		if f.Facts.Has(notice.FactSinceChange) {
			pairs = append(pairs, "facts", file.BlockOrNull(f.Facts.Without(notice.FactSinceChange)))
		}
		if f.Record == nil {
			return With(f, pairs...)
		}
		return With(f, slices.Concat(pairs, []string{"record.match", "null", "record.waits", "null"})...)
	})
	if err != nil || cut.WhatIf == nil {
		return cut, err
	}

	cut.WhatIf.Changes = withoutLackingJobs(cut.WhatIf.Changes, h.Added)
	if !h.followsOutage {
		return cut, nil
	}
	cut.WhatIf.Changes = lists.Filter(cut.WhatIf.Changes, func(change string) bool { return !strings.HasPrefix(change, "outage=") })
	if len(cut.WhatIf.Changes) == 0 {
		cut.WhatIf = nil
	}
	return cut, nil
}

// Flags returns those that state the period.
func (h *HardPeriod) Flags() string {
	flags := "--from " + h.From.String()
	if h.To != nil {
		flags += " --to " + h.To.String()
	}
	for move := range slices.Chunk(h.moves, 2) { // the period would otherwise lack the added jobs
		flags += " --set '" + move[0] + "=" + move[1] + "'"
	}
	return flags
}

// WithoutMatch drops the stored match of a file that gets another period, since it has the waits of other jobs.
func WithoutMatch(f *file.File) (*file.File, error) {
	if f.Record == nil || f.Record.Match == nil {
		return f, nil
	}
	return With(f, "record.match", "null")
}

// EffectOfOutage repeats both sides of a what-if in the period of its outage, with the policy, the seeds and the replays of some
// runs. It returns nil if there is no such period, or if the scenarios do not allow it. The error is that of a run.
func EffectOfOutage(ctx context.Context, before, after *scenario.Scenario, like []*metrics.Run) (*metrics.LogPeriod, error) {
	logged, invalid := before, error(nil)
	if changed := ChangedDemand(before.Parsed()); changed != nil {
		logged, invalid = ScenarioWith(before, nulls(changed)...)
	}
	if invalid != nil {
		return nil, nil
	}
	period, hasOne := PeriodOfOutage(logged, after.Parsed())
	if !hasOne {
		return nil, nil
	}

	var effect *metrics.LogPeriod
	var sides []*metrics.PeriodSide
	for _, whole := range []*scenario.Scenario{before, after} {
		cut, invalid := ScenarioWith(whole, period.Pairs()...)
		if invalid != nil { // as when an event names a job outside the period
			return nil, nil
		}
		runs, err := study.RunBaseline(ctx, cut, like)
		if runs == nil {
			return nil, err
		}
		side := ranking.SideOf("", &ranking.Candidate{Runs: runs.Runs})
		sides = append(sides, &metrics.PeriodSide{P95WaitSeconds: side.P95WaitSeconds, WorkDelaySeconds: side.WorkDelaySeconds})
		if effect == nil {
			effect = study.Submissions(cut).Period
		}
	}
	if effect != nil {
		effect.Before, effect.After = sides[0], sides[1]
	}
	return effect, nil
}
