package size

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file finds how many nodes to buy by which month, under the growth that the user has stated.

// undatedMonth is in ns.
const undatedMonth = 30 * demand.Day

// A month is one row of a schedule. Its nodes are bought by its first day, and sized for its last.
type month struct {
	by    string
	grown float64 // months from the end of the log to the end of this one
}

// months returns those up to Through, or nil without that.
func (g Growth) months(s *scenario.Scenario) ([]month, error) {
	if g.Through == nil {
		return nil, nil
	}
	end := record.PeriodOf(s).Last
	if cut := s.Cut(); cut != nil {
		end = cut.Whole.Last
	}
	if s.Start.IsZero() && g.Through.IsDate() {
		return nil, fmt.Errorf("--through %s: the jobs have no dates: expected a time from their end, such as 180d", g.Through)
	}

	var months []month
	if s.Start.IsZero() {
		months = numberedMonths(int64(*g.Through))
	} else {
		months = calendarMonths(s.Start.Add(time.Duration(end)), *g.Through)
	}
	if len(months) == 0 || len(months) > maxMonths {
		return nil, fmt.Errorf("--through %s: expected up to %d months after the last job, which is submitted at %s", g.Through, maxMonths, file.MomentAt(end, s.Start))
	}
	return months, nil
}

func numberedMonths(length int64) (months []month) {
	for begin := int64(0); begin < length; begin += undatedMonth {
		grown := float64(min(begin+undatedMonth, length)) / float64(undatedMonth)
		months = append(months, month{by: fmt.Sprint("month ", len(months)+1), grown: grown})
	}
	return months
}

// calendarMonths begins on the day after a log's end. through is a last day, or a time from that end.
func calendarMonths(end time.Time, through file.Moment) (months []month) {
	nextDay := func(t time.Time) time.Time {
		return time.Date(t.Year(), t.Month(), t.Day()+1, 0, 0, 0, 0, t.Location())
	}
	last := end.Add(time.Duration(through))
	if through.IsDate() {
		last = through.DateIn(end.Location())
	}

	for begin, until := nextDay(end), nextDay(last); begin.Before(until); {
		next := time.Date(begin.Year(), begin.Month()+1, 1, 0, 0, 0, 0, begin.Location())
		if next.After(until) {
			next = until
		}
		months = append(months, month{by: begin.Format(time.DateOnly), grown: inMonths(next) - inMonths(end)})
		begin = next
	}
	return months
}

// inMonths counts calendar months, with the part of the current one that has passed.
func inMonths(t time.Time) float64 {
	first := time.Date(t.Year(), t.Month(), 1, 0, 0, 0, 0, t.Location())
	return float64(12*t.Year()+int(t.Month())) + t.Sub(first).Seconds()/first.AddDate(0, 1, 0).Sub(first).Seconds()
}

// Schedule sizes each month of the question's growth under the leading policy. It is nil without Growth.Through, or without a size
// for today's demand. The rows have no headroom, which would take a further search for each.
func (a *Answer) Schedule(ctx context.Context) (*answer.Schedule, error) {
	q, f := a.question, cmp.Or(a.leader(), &a.Policies[0])
	if q.Growth.Through == nil || f.Refusal != nil || f.Choice == nil {
		return nil, nil
	}
	months, err := q.Growth.months(q.given)
	if err != nil {
		return nil, err
	}

	s := f.search.over(nil, nil)
	s.ctx = ctx

	// 1. Add nodes and quotas in proportion, which serves any growth.
	inProportion, err := s.scheduleOn(q, f, months)
	favoursSome := s.q.further != nil || s.q.queueOrder != nil
	if err != nil || !favoursSome {
		return inProportion, err
	}

	// 2. The purchase for today's demand favours some kinds of node or some queues. Keep to those if that reaches as far with no
	// more nodes. One schedule cannot mix the two ways, since each month has to keep the nodes of the month before.
	asDecided, err := s.scheduleOn(f.search.q, f, months)
	if err == nil && slices.Compare(reachOf(asDecided), reachOf(inProportion)) >= 0 {
		return asDecided, nil
	}
	return inProportion, err
}

// reachOf is higher for the schedule that sizes more months, and then for the one that ends with fewer nodes.
func reachOf(schedule *answer.Schedule) []int {
	reach := []int{0, 0}
	for i, row := range schedule.Rows {
		if row.Nodes != nil {
			reach = []int{i + 1, -*row.Nodes}
		}
	}
	return reach
}

// scheduleOn sizes some months with the kinds and the quotas that a ladder gives its nodes.
func (s *search) scheduleOn(ladder *Question, f *PolicyResult, months []month) (*answer.Schedule, error) {
	q := f.search.q
	schedule := &answer.Schedule{Growth: q.Growth.Words(), Currency: q.currency}
	after, owned, least := q.Growth.After(q.given), q.todaysNodes, f.Choice.point.Nodes()
	if f.buysOffer() {
		least = max(1, owned)
	}

	var last *Choice
	for _, m := range months {
		grown := after(m.grown)
		schedule.Rows = append(schedule.Rows, answer.DatedPurchase{By: m.by, Demand: math.Round(1000*grown.Factor) / 1000})
		row := &schedule.Rows[len(schedule.Rows)-1]
		if grown.isTooLarge() {
			break
		}

		// Demand only grows, so each search starts at the size of the month before.
		most := max(least, int(math.Ceil(float64(q.lastNodes())*grown.Factor)))
		point, err := s.leastUnder(Premise{Sets: grown.Pairs(false), ladder: ladder}, least, decide.Doubling(least, most))
		if err != nil {
			return nil, err
		}
		if point == nil {
			row.MoreThan = most
			break
		}
		if !point.isSupported() {
			row.MoreThan = min(point.Nodes()-1, max(owned, f.search.largestPurchase()))
			break
		}

		last = ladder.purchaseOf(point, f.Today)
		row.Nodes, row.NodesToBuy = new(point.Nodes()), new(point.Nodes()-owned)
		if last.ExtraPerHour != nil {
			cost := *last.ExtraPerHour * metrics.HoursOfMonth
			row.AddedCost = new(math.Round(100*cost) / 100)
		}
		owned, least = point.Nodes(), point.Nodes()
	}

	if owned == q.todaysNodes {
		return schedule, nil
	}
	if ladder.queueOrder != nil {
		if err := s.listQuotas(last); err != nil {
			return nil, err
		}
	}
	if len(q.kinds) > 1 && last.Owned != nil {
		schedule.Terms = append(schedule.Terms, "In all, that is "+last.Owned.Purchase()+".")
	}
	if f.buysOffer() {
		schedule.Terms = append(schedule.Terms, "These are nodes like today's, and not those of an offer.")
	}
	if onQuotas := last.QuotaSentence(); onQuotas != "" {
		schedule.Terms = append(schedule.Terms, onQuotas)
		schedule.Quotas = onQuotas
		schedule.Stated = ranking.QuotasGrow
	}
	return schedule, nil
}

// purchaseOf is choiceOf, also for a new cluster. That has no today, and pays for all its nodes.
func (q *Question) purchaseOf(p *Point, today *Today) *Choice {
	if today != nil {
		return q.choiceOf(p, today)
	}
	c := &Choice{point: p}
	if bill := p.billOver(p); bill.Priced {
		c.ExtraPerHour = &bill.OwnedPerHour
	}
	return c
}
