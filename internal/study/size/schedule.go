package size

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file finds how many nodes to buy by which month, under the growth that the user has stated.

// undatedMonth is in ns.
const undatedMonth = 30 * demand.Day

// A month is one row of a schedule. Its nodes are bought by its first day, and sized for its last.
type month struct {
	by    string
	grown float64 // months from the end of the simulated jobs to the end of this one
}

// endOfLog returns the last submission in ns, even if the scenario has only an earlier period of the log.
func endOfLog(s *scenario.Scenario) int64 {
	if cut := s.Cut(); cut != nil {
		return cut.Whole.Last
	}
	return record.PeriodOf(s).Last
}

// months returns those from the end of the log up to Through, or nil without that. The demand grows from a time in ns, which may be earlier.
func (g Growth) months(s *scenario.Scenario, growsFrom int64) ([]month, error) {
	if g.Through == nil {
		return nil, nil
	}
	end := endOfLog(s)
	if s.Start.IsZero() && g.Through.IsDate() {
		return nil, fmt.Errorf("--through %s: the jobs have no dates: expected a time from their end, such as 180d", g.Through)
	}

	var months []month
	grownByEnd := float64(end-growsFrom) / float64(undatedMonth)
	if s.Start.IsZero() {
		months = numberedMonths(int64(*g.Through))
	} else {
		months = calendarMonths(s.Start.Add(time.Duration(end)), *g.Through)
		grownByEnd = inMonths(s.Start.Add(time.Duration(end))) - inMonths(s.Start.Add(time.Duration(growsFrom)))
	}
	for i := range months {
		months[i].grown += grownByEnd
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
// for today's demand. periods are those from which the answer was chosen.
func (a *Answer) Schedule(ctx context.Context, periods Periods) (*answer.Schedule, error) {
	q, f := a.question, cmp.Or(a.leader(), &a.Policies[0])
	if q.Growth.Through == nil || f.Refusal != nil || f.Choice == nil {
		return nil, nil
	}

	// 1. The demand grows from the end of the period that the user has chosen. The days of an outage stand for the whole log.
	growsFrom := endOfLog(q.given)
	if cut := q.given.Cut(); cut != nil && cut.To > 0 && periods.Leading == nil {
		growsFrom = min(growsFrom, cut.To)
	}
	months, err := q.Growth.months(q.given, growsFrom)
	if err != nil {
		return nil, err
	}

	s := f.search.over(nil, nil)
	s.ctx = ctx

	// 2. Add nodes and quotas in proportion, which serves any growth.
	ladder := q
	schedule, err := s.scheduleOn(ladder, f, months)
	if err != nil {
		return nil, err
	}

	// 3. The purchase for today's demand may favour some kinds of node or some queues. Keep to those if that reaches as far with no
	// more nodes. One schedule cannot mix the two ways, since each month has to keep the nodes of the month before.
	if favoursSome := s.q.further != nil || s.q.queueOrder != nil; favoursSome && !f.raisesFirst() {
		asDecided, err := s.scheduleOn(f.search.q, f, months)
		if err != nil {
			return nil, err
		}
		if slices.Compare(reachOf(asDecided), reachOf(schedule)) >= 0 {
			ladder, schedule = f.search.q, asDecided
		}
	}

	// 4. The log may show that demand has outgrown the stated rate since that period.
	if growsFrom <= endOfLog(q.given)-demand.Day && schedule.Rows[0].Nodes != nil {
		schedule.GrowsFrom = file.MomentAt(growsFrom, q.given.Start).String()
		schedule.LaterMiss, err = s.laterMiss(ladder, *schedule.Rows[0].Nodes, f.Choice.raise, growsFrom)
		if schedule.LaterMiss == "" {
			return schedule, err
		}
		schedule.Rows[0].IsOutgrown = true
		for i := range schedule.Rows { // no chance holds for a size that has missed already
			schedule.Rows[i].Chance, schedule.Rows[i].ChanceWithHeadroom = nil, nil
		}
	}
	return schedule, nil
}

// laterMiss names the jobs of the log after a time in ns, if they miss the targets on some nodes with the pairs of any raise of the
// quotas. It tries the last four weeks first, since a longer part would dilute a late rise.
func (s *search) laterMiss(ladder *Question, nodes int, raise []string, after int64) (string, error) {
	q := s.q
	raised, err := record.Sets(raise...)
	if err != nil {
		return "", err
	}
	for _, from := range lists.Distinct([]int64{max(after, endOfLog(q.given)-4*demand.Week), after}) {
		begin := file.MomentAt(from, q.given.Start)
		later, err := q.evaluator.Edited(func(f *file.File) (*file.File, error) {
			return record.With(f, "workload.period.from", begin.String(), "workload.period.to", "null")
		})
		if err != nil {
			return "", unlessInvalid(err)
		}
		later, err = later.Edited(record.WithoutMatch)
		if err != nil {
			return "", err
		}
		resized := *ladder
		resized.evaluator = later
		own, err := s.underPolicy(resized.withNodes(nodes, raised...))
		if err != nil {
			return "", unlessInvalid(err) // as when an event names a job of the chosen period
		}

		by, err := NewEstimator(s.ctx, later, s.label, Terms{Targets: q.Targets, AcceptLoad: true})
		if err != nil {
			return "", err
		}
		estimate, err := by.Of(s.ctx, own, nil)
		if err != nil {
			return "", err
		}
		if estimate.Verdict < decide.MayMeet {
			return fmt.Sprintf("The later jobs of the log, from %s on, already miss the target on %s.", dayOrTime(begin), text.Count(nodes, "node")), nil
		}
	}
	return "", nil
}

// dayOrTime writes a moment without its time of day.
func dayOrTime(m file.Moment) string {
	if m.IsDate() {
		return m.DateIn(time.UTC).Format(time.DateOnly)
	}
	return fmt.Sprintf("day %d", int64(m)/demand.Day)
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
	schedule := &answer.Schedule{Growth: q.Growth.Words(), Currency: q.currency, Prices: q.given.Parsed().Prices.Sentence(), Today: q.todaysNodes, Headroom: q.Headroom}
	if f.raisesFirst() {
		_, schedule.Changes = f.firstRaise()
	}
	after, owned, least := q.Growth.After(q.given), q.todaysNodes, f.Choice.point.Nodes()
	if f.buysOffer() {
		least = max(1, owned)
	}

	var last *Choice
	restsOnOneDraw := false
	for _, m := range months {
		grown := after(m.grown)
		schedule.Rows = append(schedule.Rows, answer.DatedPurchase{By: m.by, Demand: math.Round(1000*grown.Factor) / 1000})
		row := &schedule.Rows[len(schedule.Rows)-1]
		if grown.isTooLarge() {
			break
		}

		// Demand only grows, so each search starts at the size of the month before.
		most := max(least, int(math.Ceil(float64(q.lastNodes())*grown.Factor)))
		point, err := s.leastUnder(Premise{Sets: slices.Concat(f.Choice.raise, grown.Pairs(false)), ladder: ladder}, least, decide.Doubling(least, most))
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
			row.AddedCost = inCents(*last.ExtraPerHour * metrics.HoursOfMonth)
		}
		f.addHeadroom(row, ladder, point, grown)
		if ladder.queueOrder != nil && point.Nodes() > owned {
			if err := s.listQuotas(last); err != nil {
				return nil, err
			}
			row.Quotas, row.RaisedQuotas = gpusByQueue(last.Quotas), last.RaisedQuotas()
		}
		owned, least = point.Nodes(), point.Nodes()
		restsOnOneDraw = restsOnOneDraw || point.Seeds[0].draws == 1
	}

	say := func(sentence string) { schedule.Terms = append(schedule.Terms, answer.Reservation.Of(sentence)...) }
	if restsOnOneDraw {
		say("Each month rests on one random draw of copied jobs, and another draw may need more or fewer nodes.")
	}
	if owned > q.todaysNodes && len(q.kinds) > 1 && last.Owned != nil {
		say("In all, the minimum is " + last.Owned.Purchase() + ".")
	}
	if owned > q.todaysNodes && f.buysOffer() {
		say("These are nodes like today's, and not those of an offer.")
	}

	addsHeadroom := func(row answer.DatedPurchase) bool { return file.Or(row.NodesWithHeadroom, 0) > q.todaysNodes }
	switch {
	case owned > q.todaysNodes && ladder.queueOrder != nil:
		say("With each purchase, raise the quotas as listed under the table.")
		schedule.Stated = ranking.QuotasGrow
	case owned > q.todaysNodes && last.QuotaSentence() != "":
		schedule.Quotas, schedule.Stated = last.QuotaSentence(), ranking.QuotasGrow
	case q.raisesQuotas() && !q.isWhole && slices.ContainsFunc(schedule.Rows, addsHeadroom):
		schedule.Quotas = answer.RaiseInProportion
	}
	say(schedule.Quotas)
	return schedule, nil
}

// addHeadroom gives a month its safer size and the chances of both sizes, without a search. point has the month's minimum. A site
// gets no safer size if even today's demand has none, since further nodes do not help it in a busier month.
func (f *PolicyResult) addHeadroom(row *answer.DatedPurchase, ladder *Question, point *Point, grown Demand) {
	q, nodes := f.search.q, point.Nodes()
	if f.Odds != nil {
		row.Chance = answer.ChanceOfMargin(0).Figure()
	}
	if q.Headroom == 0 || f.Purchase == nil || !f.Purchase.hasHeadroom() || f.raisesFirst() { // no busier month was tried with that raise
		return
	}

	// A month that buys nothing may have spare nodes, and those count towards its headroom. Where quotas divide the cluster, the
	// team that grows fastest uses them up.
	safer := q.withHeadroom(nodes)
	if nodes == q.todaysNodes {
		factor := grown.Factor
		if q.raisesQuotas() {
			factor = grown.ofFastest()
		}
		safer = min(safer, max(nodes, int(math.Ceil(float64(f.Purchase.margin.nodes)*factor))))
	}
	row.NodesWithHeadroom = &safer
	if f.Odds != nil {
		row.ChanceWithHeadroom = answer.ChanceOfMargin(q.Headroom).Figure()
	}
	if safer == nodes {
		row.Chance = row.ChanceWithHeadroom
	}

	// Only nodes of one kind have a price that is known without a run.
	switch added := nodes - q.todaysNodes; {
	case row.AddedCost == nil:
	case len(q.kinds) == 1:
		row.AddedCostWithHeadroom = inCents(point.billOver(point).OwnedPerHour * metrics.HoursOfMonth / float64(nodes) * float64(safer-q.todaysNodes))
	case len(lists.Distinct(ladder.further)) == 1 && added > 0:
		row.AddedCostWithHeadroom = inCents(*row.AddedCost / float64(added) * float64(safer-q.todaysNodes))
	}
}

func inCents(amount float64) *float64 { return new(math.Round(100*amount) / 100) }

func gpusByQueue(quotas []quotagap.RaisedQuota) map[string]float64 {
	gpus := map[string]float64{}
	for _, quota := range quotas {
		gpus[quota.Queue] = quota.GPUs
	}
	return gpus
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
