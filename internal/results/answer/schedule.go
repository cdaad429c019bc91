package answer

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// This file words a schedule of purchases. scheduletable.go has its table.

// A Schedule says how many nodes to buy by which month.
type Schedule struct {
	Rows     []DatedPurchase // one for each month; only the last may lack its nodes
	Today    int             // the nodes before the first month
	Headroom float64         // of the rows' NodesWithHeadroom; 0.2 is 20 %
	Growth   string          // in words that follow "with"
	Currency string
	Prices   string // a sentence on those from which the costs follow, or ""

	// GrowsFrom is the end of the chosen period, if the log goes on after it. Otherwise it is "".
	GrowsFrom string

	// LaterMiss is a sentence on later jobs of the log that miss the target on the first month's nodes, or "".
	LaterMiss string
	// AsksForTarget says that only the default target calls for the purchases.
	AsksForTarget bool

	Terms  []Sentence // on the kinds of all new nodes, on their quotas, and on what the sizes rest on
	Quotas string     // the one of them on the quotas of all months, or ""
	Stated string     // a premise that the Terms make needless; may be ""

	Changes string // of the scheduler that the rows have, as an imperative clause; may be ""
	WhatIf  WhatIf
	Leads   bool // otherwise the answer asks for something before any purchase
}

// A DatedPurchase is one month of a Schedule.
type DatedPurchase struct {
	By     string  `json:"by"`     // the first day of the month, or its number as "month 2"
	Demand float64 `json:"demand"` // at its end, over that of the simulated period

	// Nodes is nil beyond what the log can tell. MoreThan is then a size that is too small, or 0 if none was tried.
	Nodes    *int `json:"nodes"`
	MoreThan int  `json:"more_than_nodes,omitempty"`

	// IsOutgrown says that the later jobs of the log already miss the target on the Nodes.
	IsOutgrown bool `json:"outgrown,omitempty"`

	NodesToBuy *int     `json:"nodes_to_buy"`                    // beyond those of the month before
	AddedCost  *float64 `json:"added_cost_of_30_days,omitempty"` // of all nodes beyond today's

	// NodesWithHeadroom is nil in all months of a schedule that has no safer sizes.
	NodesWithHeadroom     *int     `json:"nodes_with_headroom"`
	AddedCostWithHeadroom *float64 `json:"added_cost_with_headroom_of_30_days,omitempty"`

	// These are as in Ruling.
	Chance             *float64 `json:"chance"`
	ChanceWithHeadroom *float64 `json:"chance_with_headroom"`

	// Quotas has the GPUs of each raised quota, if the month buys its Nodes for certain queues. RaisedQuotas words them after "raise".
	Quotas       map[string]float64 `json:"gpu_quotas,omitempty"`
	RaisedQuotas string             `json:"gpu_quotas_in_words,omitempty"`
}

// Decide gives a ruling the sizes and the chances of a month. A month without a size decides nothing.
func (p DatedPurchase) Decide(r Ruling) Ruling {
	if p.Nodes == nil || p.IsOutgrown {
		return Ruling{Kind: CannotTell, Policy: r.Policy}
	}
	r.Nodes, r.NodesToBuy, r.NodesWithHeadroom = p.Nodes, p.NodesToBuy, p.NodesWithHeadroom
	r.Chance, r.ChanceWithHeadroom = p.Chance, p.ChanceWithHeadroom
	return r
}

// An order is what one month adds to one of the two sizes of a schedule.
type order struct {
	by    string
	nodes int
}

func minimumOf(p DatedPurchase) *int  { return p.Nodes }
func headroomOf(p DatedPurchase) *int { return p.NodesWithHeadroom }

// orders returns those of the months in which a size grows.
func (s *Schedule) orders(sizeOf func(DatedPurchase) *int) (orders []order) {
	owned := s.Today
	for _, p := range s.Rows {
		if nodes := sizeOf(p); nodes != nil && *nodes > owned {
			orders, owned = append(orders, order{p.By, *nodes - owned}), *nodes
		}
	}
	return orders
}

// hasSaferSizes reports whether the headroom adds nodes in some month.
func (s *Schedule) hasSaferSizes() bool {
	return slices.ContainsFunc(s.Rows, func(p DatedPurchase) bool { return p.NodesWithHeadroom != nil && *p.NodesWithHeadroom > *p.Nodes })
}

// chance returns that of the minimum over all months. A month that buys nothing yet may have spare nodes.
func (s *Schedule) chance() Chance {
	first, least, top := s.Rows[0], ChanceOfMargin(0), ChanceOfMargin(s.Headroom)
	switch {
	case first.Chance == nil:
		return Chance{}
	case *first.Nodes > s.Today:
		return least
	case first.NodesWithHeadroom == nil, top == least, s.hasSaferSizes():
		return Chance{Low: least.Low}
	}
	return top
}

// AddSchedule gives an opening its schedule. If that leads, it takes the place of the decision for today's demand, whose ruling is own.
func (o *Opening) AddSchedule(s *Schedule, own Ruling) {
	o.Scope.Purchases = s.Rows
	o.Schedule = s.table()
	statement := s.statement()

	first := s.Rows[0]
	if !s.Leads || own.NodesToBuy == nil {
		o.Also = slices.Insert(slices.Clone(o.Also), 0, statement)
		return
	}
	statement.Premises = lists.Filter(o.Premises, func(premise string) bool { return premise != s.Stated })
	statement.WhatIf = s.WhatIf
	changes := own.Changes
	if s.Changes == "" { // any changes are optional
		changes = nil
	}
	statement.Ruling = first.Decide(ToDo(own.Policy, changes, first.Nodes != nil && *first.NodesToBuy > 0))

	withoutGrowth := Statement{Sentences: Decision.Of(s.withoutGrowth(*own.NodesToBuy)), Ruling: own}
	if first.IsOutgrown || first.Nodes != nil && s.orders(minimumOf) == nil {
		withoutGrowth = withoutGrowth.AsDetail()
	}
	o.Also = slices.Insert(slices.Clone(o.Also), 0, withoutGrowth)
	o.State(statement)
	o.Schedule.Leads, o.Schedule.StandsAlone = true, true
	o.QuotaAction = s.Quotas
	o.Legend = append(slices.Clip(o.Legend), Plain("These sizes are for today's demand.")...)
}

// withoutGrowth says how much of the first purchase today's demand needs.
func (s *Schedule) withoutGrowth(toBuy int) string {
	switch first := s.Rows[0].NodesToBuy; {
	case toBuy == 0:
		return "Without growth, you would need no new nodes."
	case first == nil:
	case toBuy < *first:
		return fmt.Sprintf("You need %d of the first %d nodes even without growth.", toBuy, *first)
	case toBuy == *first:
		return "You need the whole first purchase even without growth."
	}
	return fmt.Sprintf("Without growth, you would need %s.", text.Count(toBuy, "new node")) // of an offer, whose nodes may be smaller
}

func (s *Schedule) statement() Statement {
	last := s.Rows[len(s.Rows)-1]
	var beyond string
	switch {
	case last.Nodes != nil:
	case last.MoreThan > 0:
		beyond = fmt.Sprintf("from %s, it takes more than %s, and this log cannot tell how many", s.dayOf(last.By), text.Count(last.MoreThan, "node"))
	default:
		beyond = fmt.Sprintf("from %s, the demand is too far beyond the log's to be sized", s.dayOf(last.By))
	}
	if s.Rows[0].Nodes == nil {
		return NewStatement(nil, "with "+s.Growth+", this log cannot tell what to buy", beyond)
	}
	if s.LaterMiss != "" {
		remedy := Sentence{Role: Remedy, Text: "To plan from those jobs, leave out --from and --to.", Code: notice.LaterJobsMiss}
		return Statement{Sentences: slices.Concat(Decision.Of("Do not rely on this schedule, because demand has grown faster than it assumes."),
			Reservation.Of(s.LaterMiss), []Sentence{remedy})}
	}

	// 1. Say what to buy at least.
	purchase := Purchase{Changes: s.Changes}
	switch orders := s.orders(minimumOf); {
	case orders == nil:
		sized := lists.Filter(s.Rows, func(p DatedPurchase) bool { return p.Nodes != nil })
		purchase.Nodes = "no nodes up to and including " + monthOf(sized[len(sized)-1])
	case s.hasSaferSizes():
		purchase.Nodes = "at least " + s.inWords(orders)
	default:
		purchase.Nodes = s.inWords(orders)
	}
	statement := NewStatement(nil, "with "+s.Growth+", "+purchase.Action())
	say := func(sentences []Sentence) { statement.Sentences = append(statement.Sentences, sentences...) }
	if s.AsksForTarget {
		statement.Sentences = append(Decision.Of("Choose a target before you buy, because this schedule is for the default target."), statement.Sentences...)
	}

	// 2. Say how safe that is, and what is safer.
	chance, safer := s.chance(), ChanceOfMargin(s.Headroom)
	if chance != (Chance{}) {
		say(chanceSentence("Each month then has %s of meeting the target.", chance.asObject()))
	}
	switch {
	case !s.hasSaferSizes():
	case chance != Chance{} && safer.Low > chance.Low:
		say(chanceSentence("For %s, buy %s.", safer, s.inWords(s.orders(headroomOf))))
	default:
		say(chanceSentence("To be safer, buy %s.", s.inWords(s.orders(headroomOf))))
	}

	if beyond != "" {
		say(Reservation.Of(text.Sentence(beyond)))
	}
	say(s.Terms)
	return statement
}

// inWords follows the verb "buy". It never adds up several orders under the date of the last, since a reader who bought by that
// date would be short of nodes until then.
func (s *Schedule) inWords(orders []order) string {
	const mostDates = 3
	var parts []string
	for i, o := range orders {
		switch {
		case i == 0 && o.by == firstUndatedMonth:
			parts = append(parts, text.Count(o.nodes, "node")+" now")
		case i == 0:
			parts = append(parts, text.Count(o.nodes, "node")+" to be running by "+s.dayOf(o.by))
		case i == 1 && len(orders) > 2: // two numbers in a row would be hard to read
			parts = append(parts, fmt.Sprintf("then %d more by %s", o.nodes, s.dayOf(o.by)))
		case len(orders) <= mostDates:
			parts = append(parts, fmt.Sprintf("%d more by %s", o.nodes, s.dayOf(o.by)))
		default:
			rest := 0
			for _, later := range orders[i:] {
				rest += later.nodes
			}
			return listOfClauses(append(parts, fmt.Sprintf("another %d in steps from %s on", rest, s.dayOf(o.by))))
		}
	}
	return listOfClauses(parts)
}

const firstUndatedMonth = "month 1"

// dayOf words the day by which a month's nodes are needed. It names the year only if the schedule begins in another one.
func (s *Schedule) dayOf(by string) string {
	day, isNumbered := time.Parse(time.DateOnly, by)
	switch {
	case isNumbered != nil:
		return "the start of " + by
	case strings.HasPrefix(s.Rows[0].By, day.Format("2006")):
		return day.Format("January 2")
	}
	return day.Format("January 2, 2006")
}

func monthOf(p DatedPurchase) string {
	first, isNumbered := time.Parse(time.DateOnly, p.By)
	if isNumbered != nil {
		return p.By
	}
	return first.Format("January 2006")
}

// rowsWithPurchases returns the Rows, and after them one for each month of a schedule.
func (r Result) rowsWithPurchases() []Row {
	rows := slices.Clone(r.Rows)
	for i, p := range r.Purchases {
		row := Row{Name: "buy by " + p.By, By: p.By, Policy: r.Ruling.Policy, AddedCost: p.AddedCost, Chance: p.Chance, month: p}
		if p.Nodes != nil {
			row.Nodes = *p.Nodes
		}
		row.Advised = i == 0 && r.scheduleLeads && r.Ruling.Kind != CannotTell
		rows = append(rows, row)
	}
	return rows
}

// withAdvisedMonth adds the first month of a schedule to the Rows if the ruling has the nodes of that month. The other rows are
// for today's demand, and so none of them is advised.
func (r Result) withAdvisedMonth() Result {
	all := r.rowsWithPurchases()
	if first := len(r.Rows); first < len(all) && all[first].Advised {
		r.Rows = all[:first+1]
	}
	return r
}
