package size

import (
	"context"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file lets a purchase serve the hard periods of a log as well as all of it.

// UnservedPeriod is the code of the note on a hard period for which an answer has no size.
const UnservedPeriod notice.Code = "unserved-period"

// A Need orders the answers for one site, as slices.Compare does. It is nil if the log cannot tell.
type Need []float64

// Unmet is the Need of an answer that has found no size enough.
var Unmet = Need{math.Inf(1)}

// Need is that of the leading policy, or the highest if the policies are only compared: first the GPUs to have, and then the
// fewest nodes that suffice.
func (a *Answer) Need() (most Need) {
	if leader := a.leader(); leader != nil {
		return leader.need(a.question)
	}
	for i := range a.Policies {
		if need := a.Policies[i].need(a.question); slices.Compare(need, most) > 0 && !slices.Equal(need, Unmet) {
			most = need
		}
	}
	return most
}

func (f *PolicyResult) need(q *Question) Need {
	switch {
	case f.Refusal != nil || !q.buysNodes():
		return nil
	case f.Choice == nil && f.ruling(q).Kind == answer.CannotTell:
		return nil
	case f.Choice == nil:
		return Unmet
	}

	need := Need{float64(f.Choice.point.Nodes()), float64(f.Choice.point.Nodes())}
	if f.Choice.Owned != nil { // an offer has nodes of another size
		need[0] = q.weightedGPUs(f.Choice.Owned)
	}
	if f.sufficient != nil {
		need[1] = float64(f.sufficient.Nodes())
	}
	return need
}

// Periods says what the hard periods of a log have done to an answer.
type Periods struct {
	Trend   *demand.Trend      // may be nil
	Leading *record.HardPeriod // nil if the whole log leads
	Notes   notice.List

	servesOutage bool // the leading answer is enough for the jobs that meet an outage
}

// Hardest takes the answer for the whole log of an evaluator, and returns the one that needs the most nodes. The whole log wins a tie.
// findIn answers for one period, with those of the targets whose groups have jobs in it.
//
// A schedule always tries the last four weeks too. A slow growth shows as no rise, and yet leaves the earlier weeks with less demand
// than the end of the log, from which the stated rate counts.
func Hardest[A interface{ Need() Need }](e *study.Evaluator, g Growth, whole A, targets []Target, findIn func(*record.HardPeriod, []Target) (A, error)) (A, Periods, error) {
	trend, hard, err := record.HardPeriods(e, g.Through != nil)
	found := Periods{Trend: trend}
	if err != nil || whole.Need() == nil || slices.Equal(whole.Need(), Unmet) {
		return whole, found, err
	}

	leading := whole
	noteUnserved := func(period *record.HardPeriod) {
		if period.IsOfOutage || period.IsSinceCut || trend.IsRising() {
			found.Notes.Add(UnservedNote(period))
		}
	}
	for _, period := range hard {
		if !isValidIn(e, &period) {
			noteUnserved(&period)
			continue
		}
		other, hasTargets, err := WithPresentTargets(targets, func(present []Target) (A, error) { return findIn(&period, present) })
		switch {
		case err != nil:
			return whole, found, err
		case !hasTargets:
			continue
		case other.Need() == nil:
			noteUnserved(&period)
			continue
		case slices.Compare(other.Need(), leading.Need()) > 0:
			leading, found.Leading = other, &period
		}
		found.servesOutage = found.servesOutage || period.IsOfOutage
	}
	return leading, found, nil
}

// isValidIn is false if the scenario needs a job outside the period, as an event may.
func isValidIn(e *study.Evaluator, period *record.HardPeriod) bool {
	cut, invalid := period.Of(e)
	if invalid == nil {
		_, _, invalid = cut.Resolve(nil)
	}
	return invalid == nil
}

// UnservedNote says that an answer for the whole log may not hold in a hard period.
func UnservedNote(period *record.HardPeriod) notice.Note {
	n := notice.Doubt(notice.RisingLoad, "Demand rose in the last four weeks, whose jobs may need more nodes than this")
	if period.IsOfOutage {
		n = notice.Doubt(UnservedPeriod, "The jobs that meet the outage may need more nodes than this")
	}
	if period.IsSinceCut {
		n = notice.Doubt(UnservedPeriod, "The jobs since the last cut of a quota may miss the target on this size")
	}
	return n.WithRemedy("; ", "%s answers for those", period.Flags())
}

// Word completes the opening of the leading answer, whose log may be nil. whole is the ruling for the whole log, and own that of
// the leading answer.
func (p Periods) Word(o *answer.Opening, log *metrics.Log, own, whole answer.Ruling, g Growth) {
	o.Scope.Trend = p.Trend
	o.Scope.Period = log.PeriodOrNil()
	switch {
	case o.IsRefusal:
		return
	case p.Leading == nil:
		o.AddRise()
	case p.Leading.IsOfOutage:
		o.AddRise()
		o.SpeakOfOutage(own, whole)
	case p.Leading.IsSinceCut:
		o.AddRise()
		o.SpeakOfCut(own, whole)
	default:
		o.SpeakOfLastWeeks(own, whole)
		if p.servesOutage && own.NodesToBuy != nil {
			o.AddServedOutage()
		}
	}
	if p.Leading != nil {
		o.AddAddedJobs(p.Leading.Added)
	}
	if p.Trend.IsRising() && !g.IsStated() {
		o.OfferGrowth()
	}
}

// FindForAllPeriods is Find for the question that ask makes of an evaluator, and of each of its hard periods. It adds the
// schedule of the question's growth.
func FindForAllPeriods(ctx context.Context, e *study.Evaluator, ask func(*study.Evaluator) (*Question, error)) (*Answer, error) {
	q, err := ask(e)
	if err == nil {
		err = q.Growth.Check(e)
	}
	if err != nil {
		return nil, err
	}
	whole, err := Find(ctx, q)
	if err != nil {
		return nil, err
	}

	a, periods, err := Hardest(e, q.Growth, whole, q.Targets, func(period *record.HardPeriod, present []Target) (*Answer, error) {
		cut, err := period.Of(e)
		if err != nil {
			return nil, err
		}
		q, err := ask(cut)
		if err != nil {
			return nil, err
		}
		q.Targets = Among(q.Targets, present)
		return Find(ctx, q)
	})
	if err != nil {
		return nil, err
	}

	schedule, err := a.Schedule(ctx, periods)
	if err != nil {
		return nil, err
	}
	a.period = periods.Leading
	own := a.Opening.Ruling
	if schedule != nil {
		schedule.WhatIf = a.question.whatIf()
		schedule.Leads = a.leader() != nil && (len(own.Changes) == 0 || schedule.Changes != "") && !answer.RestLeads(a.Check)
		a.Opening.AddSchedule(schedule, own)
	}
	periods.Word(a.Opening, a.Log, own, whole.Opening.Ruling, q.Growth)
	onCopies, err := a.CopyNotes(ctx, schedule, file.Or(own.NodesToBuy, 0) > 0)
	if err != nil {
		return nil, err
	}

	tested := &answer.Answer{Brief: a.brief(), Findings: notice.Collect(notice.List(a.Findings), notice.Join(periods.Notes, onCopies), nil, nil)}
	if tested.Decides() {
		progress.Stage(ctx, "checking the answer")
		tested.Brief.Holds, err = a.Test(ctx, Setting{})
		a.Opening.AddHolds(tested.Brief.Holds)
	}
	tested.SettleFindings()
	a.Findings = tested.Findings
	if f := a.leader(); f != nil { // a program may read only these sentences
		grave := notice.List(a.Findings).OfWeight(notice.MayReverse).Where(func(n notice.Note) bool {
			return (a.Opening.Holds.Test(n.Code) != nil || n.Code == notice.CopiesOverstate)
		})
		f.Sentences = slices.Insert(f.Sentences, f.Headline, grave.Sentences()...)
		f.Headline += len(grave)
	}
	return a, err
}

// HardPeriod returns the one for which FindForAllPeriods has answered, or nil if the whole log leads.
func (a *Answer) HardPeriod() *record.HardPeriod { return a.period }
