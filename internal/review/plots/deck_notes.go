package plots

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/report/figure"
)

// This file has the last pages of a deck.

// The sizes of type on the last pages. They are one page as long as that can have usualPoints.
const fullPoints, usualPoints, leastPoints = 15, 14, 11

// lastPages have the brief's table and lines. first may be nil, and unshown has the findings on the side effects that have no slide.
func lastPages(a *answer.Answer, first *Chart, unshown []string) []*figure.Chart {
	screen, parts := a.Screen(answer.Page), a.Slide(premises...)

	// 1. The table goes with the answer.
	t := &figure.Table{Header: screen.Table.Header, Rows: screen.Table.Rows, Words: cmp.Or(screen.Table.Words, 2), Bold: screen.Table.Recommended}
	terms := withoutEmptyColumns(t, parts.Terms)
	t.Notes = slices.Concat(notes("Stuck", screen.Stuck...), notes("Answer", screen.Headline...))

	// 2. The other lines say what the answer rests on.
	var grounds []figure.Note
	for _, line := range parts.Lines {
		if line.Role == answer.FurtherAnswer {
			t.Notes = append(t.Notes, notes(line.Label, line.Text)...)
		} else {
			grounds = append(grounds, notes(line.Label, line.Text)...)
		}
	}
	if tableLacksThem := !slices.Contains(t.Header, answer.IdleHeading); tableLacksThem && unshown != nil { // as in a plan
		grounds = append(grounds, notes("Replay", unshown...)...)
	}
	grounds = append(grounds, notes("Caveats", withMarksOfFirstPage(first, parts.AllCaveats)...)...)
	glossary := notes("Terms", withFurtherTerms(terms, t, first)...)

	// 3. Two pages with a subject each are easier to read than one in small type. The terms stay with their table if they can.
	page := func(title string, t figure.Table, further ...[]figure.Note) *figure.Chart {
		t.Notes = slices.Concat(t.Notes, slices.Concat(further...))
		return &figure.Chart{Title: title, Caption: screen.Subject, Table: &t, Fitted: true, Width: deckWidth, Height: deckHeight}
	}
	if one := page("The figures, assumptions and caveats of this review", *t, grounds, glossary); fitsOnePage(one, usualPoints) || grounds == nil {
		return one.Paginate(leastPoints)
	}

	const answerTitle = "The answer and its figures"
	groundsTitle := "The evidence and assumptions"
	if len(parts.AllCaveats) > 0 {
		groundsTitle = "The evidence, assumptions and caveats"
	}
	ofAnswer, ofGrounds := page(answerTitle, *t, glossary), page(groundsTitle, figure.Table{}, grounds)
	if !fitsOnePage(ofAnswer, fullPoints) {
		ofAnswer, ofGrounds = page(answerTitle, *t), page(groundsTitle, figure.Table{}, grounds, glossary)
	}
	return slices.Concat(ofAnswer.Paginate(leastPoints), ofGrounds.Paginate(leastPoints))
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
func withFurtherTerms(terms []string, t *figure.Table, first *Chart) []string {
	var further []string
	if slices.ContainsFunc(t.Header, func(heading string) bool { return strings.Contains(heading, ranking.WaitColumn.Heading) }) {
		further = append(further, "p95 wait: 95% of the jobs start within this time.")
	}
	if slices.ContainsFunc(t.Header, isOfSlowdown) {
		further = append(further, "Slowdown: the time of an all-reduce, against that on the best placement.")
	}
	if first != nil {
		further = append(further, first.terms...)
	}
	return lists.Distinct(slices.Concat(further, terms))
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

// isOfSlowdown takes the heading of a column, which a sweep shortens.
func isOfSlowdown(heading string) bool {
	return heading != "" && strings.HasSuffix(ranking.Slowdown.Heading, heading)
}

// withoutEmptyColumns drops the columns of a table that have only dashes. It returns the terms that the rest needs, and those
// that say why a figure is missing.
func withoutEmptyColumns(t *figure.Table, terms []string) []string {
	for column := len(t.Header) - 1; column >= t.Words && len(t.Rows) > 0; column-- {
		hasFigure := func(row []string) bool { return column >= len(row) || row[column] != tableprint.None }
		if slices.ContainsFunc(t.Rows, hasFigure) {
			continue
		}
		if isOfSlowdown(t.Header[column]) { // the term for its dashes gives the reason
			terms = withDashesExplained(terms, "This review gives no all-reduce slowdown.")
		}

		without := func(cells []string) []string { return slices.Concat(cells[:column], cells[column+1:]) }
		t.Header, t.Rows = without(t.Header), lists.Map(t.Rows, without)
	}

	if !slices.Contains(t.Header, ranking.Held.Heading) {
		terms = lists.Map(terms, func(term string) string { return strings.TrimSuffix(term, ranking.HeldLegend) })
	}
	if !slices.Contains(slices.Concat(t.Rows...), tableprint.None) {
		terms = lists.Map(terms, func(term string) string { return strings.TrimPrefix(term, tableprint.None+" ") })
	}
	return terms
}

// withDashesExplained puts a sentence before the first term on dashes, or else after all.
func withDashesExplained(terms []string, sentence string) []string {
	for i, term := range terms {
		if reason, isOnDashes := strings.CutPrefix(term, tableprint.None+" "); isOnDashes {
			return slices.Replace(slices.Clone(terms), i, i+1, sentence+" "+reason)
		}
	}
	return append(terms, sentence)
}
