package size

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"time"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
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
	schedule := &answer.Schedule{Growth: q.Growth.Words(), Currency: q.currency, GrowsQuotas: q.raisesQuotas()}
	after, owned, least := q.Growth.After(q.given), q.todaysNodes, f.Choice.point.Nodes()
	if f.buysOffer() { // the schedule has nodes like today's
		least = max(1, owned)
	}
	for _, m := range months {
		grown := after(m.grown)
		row := answer.DatedPurchase{By: m.by, Demand: math.Round(1000*grown.Factor) / 1000}
		if grown.isTooLarge() {
			schedule.Rows = append(schedule.Rows, row)
			break
		}

		// Demand only grows, so each search starts at the size of the month before.
		most := max(least, int(math.Ceil(float64(q.lastNodes())*grown.Factor)))
		point, err := s.leastUnder(Premise{Sets: grown.Pairs(false), ladder: q}, least, decide.Doubling(least, most))
		if err != nil {
			return nil, err
		}
		if point == nil || !point.isSupported() {
			row.MoreThan = most
			if point != nil {
				row.MoreThan = min(point.Nodes()-1, max(owned, s.largestPurchase()))
			}
			schedule.Rows = append(schedule.Rows, row)
			break
		}

		row.Nodes, row.NodesToBuy = new(point.Nodes()), new(point.Nodes()-owned)
		if extra := q.choiceOf(point, f.Today).ExtraPerHour; extra != nil {
			row.AddedCost = new(math.Round(100**extra*metrics.HoursOfMonth) / 100)
		}
		schedule.Rows = append(schedule.Rows, row)
		owned, least = point.Nodes(), point.Nodes()
	}
	return schedule, nil
}
