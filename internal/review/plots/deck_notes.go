package plots

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// This file has the last pages of a deck.

// The sizes of type on the last pages. They are one page as long as that can have usualPoints.
const usualPoints, leastPoints = 14, 11

// lastPages have the brief's table and lines. first may be nil, and unshown has the findings on the side effects that have no slide.
func lastPages(a *answer.Answer, first *Chart, unshown []string) []*figure.Chart {
	ofTiers, a := tableOfTiers(a)
	screen, parts := a.Screen(answer.Page), a.Slide(premises...)

	// 1. The table goes with the answer. Its terms stand at the foot of the page, so that they do not outweigh it.
	table, terms := withoutEmptyColumns(withRowOfLog(screen.Table, a.Brief), screen.Terms)
	g := table.Grid()
	t := &figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words, Bold: g.Recommended}
	t.Legend = withFurtherTerms(terms, table, first)

	headline := lists.Map(parts.Headline, func(s answer.SlideSentence) string { return s.Text })
	t.Notes = slices.Concat(notes("Stuck", screen.Stuck...), notesOfTarget(a.Brief.Target), notes("Answer", headline...))

	// 2. The other lines say what the answer rests on.
	var grounds []figure.Note
	for _, line := range parts.Lines {
		if line.Role == answer.FurtherAnswer {
			t.Notes = append(t.Notes, notes(line.Label, line.Text)...)
		} else {
			grounds = append(grounds, notes(line.Label, line.Text)...)
		}
	}
	if tableLacksThem := !table.Has(answer.IdleColumn); tableLacksThem { // as in a plan
		grounds = append(grounds, notes("Replay", unshown...)...)
	}
	grounds = append(grounds, notes("Caveats", withMarksOfFirstPage(first, parts.AllCaveats)...)...)

	// 3. Two pages with a subject each are easier to read than one in small type. A page has one table, so that of any tiers
	// calls for the second.
	ofGuesses := ranking.ExplainGuesses(parts.Guesses)
	one := pageOfNotes("The figures, assumptions and caveats of this review", screen.Subject, *t, grounds)
	one.Table.Legend = slices.Concat(t.Legend, ofGuesses)
	if ofTiers.Rows == nil && (grounds == nil || fitsOnePage(one, usualPoints)) {
		return one.Paginate(leastPoints)
	}

	groundsTitle := "The evidence and assumptions"
	if len(parts.AllCaveats) > 0 {
		groundsTitle = "The evidence, assumptions and caveats"
	}
	ofAnswer := pageOfNotes("The answer and its figures", screen.Subject, *t, nil)
	ofGrounds := pageOfNotes(groundsTitle, screen.Subject, ofTiers, grounds)
	ofGrounds.Table.Legend = ofGuesses
	return slices.Concat(ofAnswer.Paginate(leastPoints), ofGrounds.Paginate(leastPoints))
}

// withRowOfLog shows which of several schedulers the site probably runs. It leaves alone the rows of a what-if, and those with
// further labels, since only the replay of today's cluster has been set against the log.
func withRowOfLog(t answer.BriefTable, b *answer.Brief) answer.BriefTable {
	scheduler := matchingScheduler(b.Check)
	if scheduler == "" || len(t.Headings) > 1 || b.WhatIf.Changes != nil {
		return t
	}

	t.Rows = slices.Clone(t.Rows)
	for i, row := range t.Rows {
		if row.Kind == answer.PlainRow && row.Name == scheduler && !row.IsToday {
			t.Rows[i].Marks += " (matches the log)"
		}
	}
	return t
}

// pageOfNotes has further notes after those of its table, which may have no rows.
func pageOfNotes(title, caption string, t figure.Table, further []figure.Note) *figure.Chart {
	t.Notes = slices.Concat(t.Notes, further)
	return &figure.Chart{Title: title, Caption: caption, Table: &t, Width: deckWidth, Height: deckHeight}
}

// tableOfTiers takes the place of that line, whose many figures nobody finds in a paragraph. rest is the answer without the
// line, unless the table has no rows.
func tableOfTiers(a *answer.Answer) (t figure.Table, rest *answer.Answer) {
	g := a.Brief.Tiers.Table(a.Brief.Check)
	if g.Rows == nil {
		return figure.Table{}, a
	}

	rest = new(*a)
	rest.Brief = new(*a.Brief)
	rest.Brief.Tiers = answer.Tiers{}
	return figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words}, rest
}

// withMarksOfFirstPage lets some caveats say where their marked cells are, or else cite no mark. first may be nil.
func withMarksOfFirstPage(first *Chart, caveats []string) []string {
	if first == nil || !first.hasFlags {
		return withMarksOf(nil, caveats)
	}
	return lists.Map(caveats, func(caveat string) string {
		return strings.ReplaceAll(caveat, answer.Flagged, answer.Flagged+" on the first page")
	})
}

func fitsOnePage(c *figure.Chart, points float64) bool { return len(c.Paginate(points)) == 1 }

// withFurtherTerms adds to the terms of a brief those that only the audience of a review needs. first may be nil.
func withFurtherTerms(terms []string, t answer.BriefTable, first *Chart) []string {
	var further []string
	if slices.ContainsFunc(t.Columns, namesP95Wait) {
		further = append(further, "p95 wait: 95% of the jobs start within this time.")
	}
	if t.Has(answer.SlowdownColumn) {
		further = append(further, "Slowdown: the time of an all-reduce, against that on the best placement.")
	}
	all := lists.Map(slices.Concat(further, terms), func(term string) string { return sentences(term) })

	if first != nil {
		for _, term := range first.terms {
			if !slices.Contains(all, term) { // nothing else on this page has the word
				all = append(all, strings.TrimSuffix(term, ".")+" (see the first page).")
			}
		}
	}
	return lists.Distinct(all)
}

func notesOfTarget(t answer.Target) []figure.Note {
	if t.Bounds == "" {
		return nil
	}
	return notes(t.Label, t.Bounds+".")
}

// notes gives the label to the first of some paragraphs that is not "".
func notes(label string, paragraphs ...string) (all []figure.Note) {
	for _, paragraph := range paragraphs {
		if paragraph = sentences(paragraph); paragraph != "" {
			all = append(all, figure.Note{Label: label, Text: paragraph})
			label = ""
		}
	}
	return all
}

// namesP95Wait reports whether a heading has that term, as those of expected waits and of tiers do too.
func namesP95Wait(c answer.Column) bool {
	return strings.Contains(c.Heading, ranking.WaitColumn.Heading)
}

// ruledOutColumns says why a table lacks a side effect that the input rules out.
var ruledOutColumns = map[answer.ColumnID]string{
	answer.SlowdownColumn: "The table has no slowdown, since the simulated network slows no job.",
	answer.RequeuesColumn: "The table has no requeues, since nothing in the simulation can requeue a job.",
}

// withoutEmptyColumns drops the columns of a table that have only dashes. It returns the terms that the rest needs, and then a
// sentence for each side effect that the input rules out.
func withoutEmptyColumns(t answer.BriefTable, legend []answer.Sentence) (kept answer.BriefTable, terms []string) {
	if len(t.Rows) == 0 {
		return t, nil
	}
	hasFigure := func(c answer.Column) bool {
		return slices.ContainsFunc(t.Rows, func(row answer.Row) bool {
			cell := t.Cell(row, c.ID)
			return cell != "" && cell != tableprint.None
		})
	}
	kept = t.WithColumns(hasFigure)

	var ruledOut []string
	for _, entry := range legend {
		switch {
		case entry.Of == "" || kept.Has(entry.Of):
			terms = append(terms, entry.Text)
		case entry.Code == answer.RuledOut:
			ruledOut = append(ruledOut, ruledOutColumns[entry.Of])
		}
	}
	return kept, slices.Concat(terms, ruledOut)
}
