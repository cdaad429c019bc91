package answer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A BriefTable is the one table of a Brief. Writers select its rows and columns by their typed fields, and only Grid turns
// it into text.
type BriefTable struct {
	Headings []string // of the labels with which each row begins; there is at least one, which may be ""
	Columns  []Column
	Rows     []Row
	// GroupsRows lets a wide table put its first labels on lines of their own, where another would wrap them.
	GroupsRows bool
}

// A Column has one figure of each row.
type Column struct {
	ID       ColumnID
	Heading  string
	IsDetail bool // the format brief leaves it out
}

// A ColumnID identifies a figure, whatever heading a table has room for. A column that no writer asks for may have any.
type ColumnID string

// The columns that several commands share.
const (
	WorkDelayColumn   ColumnID = "work-delay"
	JobDelayColumn    ColumnID = "job-delay"
	WaitColumn        ColumnID = "wait"
	AddedWaitColumn   ColumnID = "added-wait"
	BusyColumn        ColumnID = "busy"
	UndoneColumn      ColumnID = "undone"
	HeldColumn        ColumnID = "held"
	FreeColumn        ColumnID = "free"
	IdleColumn        ColumnID = "idle"
	SlowdownColumn    ColumnID = "slowdown"
	RequeuesColumn    ColumnID = "requeues"
	CostColumn        ColumnID = "cost"
	ChanceColumn      ColumnID = "chance"
	PreemptionsColumn ColumnID = "preemptions"
)

// A RowKind says what a row stands for.
type RowKind int

// The kinds of row.
const (
	PlainRow          RowKind = iota // a policy, a size or a cell that was asked for
	RecordedRow                      // has the log's own waits
	StepRow                          // has the changes of the row above, and one more
	PackedRow                        // a policy or a shape of nodes, with packing
	RecommendedRow                   // all recommended changes together
	NeededRow                        // the fewest nodes that meet the target
	HeadroomRow                      // those with headroom for a busier month
	PurchaseRow                      // the fewest nodes without the changes that a plan makes
	DeclinedRow                      // meets the target for less than the recommended row, but has a Drawback
	WhatIfRow                        // differs from today's cluster as the user has asked
	OtherSchedulerRow                // a scheduler that the site does not run, and has not asked about
)

// The words that writers add to the labels of rows.
const (
	TodayMark       = " (today)"
	LikeTodayMark   = " (like today)" // the site's scheduler is not known, and this row matches its log
	AdvisedMark     = " *"
	otherSchedulers = "If you moved to:"
)

// Has reports whether the table has a column.
func (t BriefTable) Has(id ColumnID) bool { return t.position(id) >= 0 }

func (t BriefTable) position(id ColumnID) int {
	return slices.IndexFunc(t.Columns, func(c Column) bool { return c.ID == id })
}

// Cell returns a figure of one of the table's rows, or "" if there is no such column.
func (t BriefTable) Cell(row Row, id ColumnID) string {
	if !t.Has(id) {
		return ""
	}
	return row.Cells[t.position(id)]
}

// AddOwnRow adds a row that has only some figures. It stands last among those of the site's own scheduler.
func (t *BriefTable) AddOwnRow(row Row, figures map[ColumnID]string) {
	row.Cells = lists.Map(t.Columns, func(c Column) string { return figures[c.ID] })
	at := slices.IndexFunc(t.Rows, Row.isOtherScheduler)
	if at < 0 {
		at = len(t.Rows)
	}
	t.Rows = slices.Insert(t.Rows, at, row)
}

func (r Row) isOtherScheduler() bool { return r.Kind == OtherSchedulerRow }

// WithColumns returns a copy that has only the columns which keep accepts.
func (t BriefTable) WithColumns(keep func(Column) bool) BriefTable {
	kept := t
	kept.Columns = lists.Filter(t.Columns, keep)
	kept.Rows = slices.Clone(t.Rows)
	for i, row := range t.Rows {
		kept.Rows[i].Cells = nil
		for at, column := range t.Columns {
			if keep(column) {
				kept.Rows[i].Cells = append(kept.Rows[i].Cells, row.Cells[at])
			}
		}
	}
	return kept
}

// Label returns the labels of a row as one, for a sentence or a tile.
func (r Row) Label() string { return strings.TrimSpace(strings.Join(r.Labels, ", ")) }

// Grid writes the table as text.
func (t BriefTable) Grid() tableprint.Grid {
	g := tableprint.Grid{Header: slices.Clone(t.Headings), Words: len(t.Headings)}
	for _, column := range t.Columns {
		g.Header = append(g.Header, column.Heading)
	}

	firstOther := slices.IndexFunc(t.Rows, Row.isOtherScheduler)
	for i, row := range t.Rows {
		if i == firstOther {
			heading := make([]string, len(g.Header))
			heading[0] = otherSchedulers
			g.Rows = append(g.Rows, heading)
		}
		g.Rows = append(g.Rows, slices.Concat(row.MarkedLabels(), row.Cells))
		tableprint.RecommendLastIf(&g, row.Advised)
	}
	return g
}

// MarkedLabels returns the labels as a table has them.
func (r Row) MarkedLabels() []string {
	labels := slices.Clone(r.Labels)
	last := &labels[len(labels)-1]
	if r.IsToday {
		*last += TodayMark
	}
	if r.IsLikeToday {
		*last += LikeTodayMark
	}
	*last += r.Marks
	if r.isMarked {
		*last += AdvisedMark
	}
	return labels
}

// TableOf makes a table of finished cells, of which no writer selects any.
func TableOf(g tableprint.Grid) BriefTable {
	if len(g.Header) == 0 {
		return BriefTable{}
	}

	labels := min(cmp.Or(g.Words, 2), len(g.Header))
	t := BriefTable{Headings: g.Header[:labels]}
	for _, heading := range g.Header[labels:] {
		t.Columns = append(t.Columns, Column{ID: ColumnID(heading), Heading: heading})
	}
	for i, cells := range g.Rows {
		padded := make([]string, len(g.Header)) // a stored table may have been edited
		copy(padded, cells)
		t.Rows = append(t.Rows, Row{Labels: padded[:labels], Cells: padded[labels:], Advised: slices.Contains(g.Recommended, i)})
	}
	return t
}

// WithoutAdvice returns a copy in which no row is advised.
func (t BriefTable) WithoutAdvice() BriefTable {
	t.Rows = slices.Clone(t.Rows)
	for i := range t.Rows {
		t.Rows[i].Advised = false
	}
	return t
}

// withMarkedAdvice returns a copy whose advised rows have the AdvisedMark, and the entry that explains it. A stored table has no
// such mark, since only the whole answer says whether its advice stands.
func (t BriefTable) withMarkedAdvice(r Ruling) (marked BriefTable, legend []Sentence) {
	t.Rows = slices.Clone(t.Rows)
	for i, row := range t.Rows {
		t.Rows[i].Runs = nil // a screen has only figures
		if row.Advised {
			t.Rows[i].isMarked = true
			legend = Plain("* recommended.")
		}
	}
	switch {
	case legend == nil:
	case r.IsTie:
		legend = Plain("* about equally good.")
	case r.Kind == Options && slices.ContainsFunc(t.Rows, func(row Row) bool { return row.Advised && row.IsToday }): // the headline offers nodes
		legend = Plain("* the best settings on today's nodes.")
	case r.BuyAfter == AfterRemedy:
		legend = Plain("* recommended only if you skip the headline's first step, or if that step does not help.")
	case r.BuyAfter == AfterChanges && len(r.Changes) == 0: // the row has the purchase without the changes
		legend = Plain("* recommended only if jobs still wait too long after the headline's changes.")
	}
	return t, legend
}

// repeats reports whether the table has the figures of a sentence.
func (t BriefTable) repeats(s Sentence) bool {
	hasRow := s.Row != PlainRow && slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Kind == s.Row })
	return hasRow || s.Of != "" && t.Has(s.Of)
}
