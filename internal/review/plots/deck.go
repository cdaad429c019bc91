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

// The size of a deck's pages in inches, which is that of the usual slides of 16:9.
const deckWidth, deckHeight = 40.0 / 3, 7.5

// The sizes of type on the last pages. They are one page as long as that can have usualPoints.
const usualPoints, leastPoints = 14, 11

// Deck returns the pages of a review: a slide for each of some charts that has a finding, and last the rest of the answer. The
// first chart shows the headline.
func Deck(a *answer.Answer, first *Chart, others []*Chart) []*figure.Chart {
	others = lists.Filter(others, (*Chart).HasData)
	slices.SortStableFunc(others, func(a, b *Chart) int { return cmp.Compare(a.topic, b.topic) })

	var slides []Slide
	if first != nil {
		slides = append(slides, Slide{Chart: first, Answer: a, IsFirst: true})
	}
	var unshown []string
	for _, c := range others {
		isOfSideEffects := c.topic == onSideEffects
		switch {
		case isOfSideEffects && first != nil && first.hasSideEffects:
		case isOfSideEffects && c.lacksFinding:
			unshown = append(unshown, c.Finding())
		case isOfSideEffects && c.mayBeChance():
			unshown = append(unshown, sentences(c.Finding(), mayBeChance))
		case !c.lacksFinding:
			slides = append(slides, Slide{Chart: c, Answer: a})
		}
	}

	pages := lists.Map(slides, Slide.Alone)
	for _, page := range pages {
		page.Width, page.Height = deckWidth, deckHeight
	}
	return append(pages, lastPages(a.ForSlides(), first, unshown)...)
}

// lastPages have the brief's table and lines. first may be nil, and unshown has the findings on the side effects that have no slide.
func lastPages(a *answer.Answer, first *Chart, unshown []string) []*figure.Chart {
	screen, parts := a.Screen(answer.Page), a.Slide(premises...)

	// 1. The table goes with the answer, and with the terms of both.
	t := &figure.Table{Header: screen.Table.Header, Rows: screen.Table.Rows, Words: cmp.Or(screen.Table.Words, 2), Bold: screen.Table.Recommended}
	terms := withoutEmptyColumns(t, answer.SentencesOf(parts.Terms...))
	if slices.ContainsFunc(t.Header, func(heading string) bool { return strings.Contains(heading, ranking.WaitColumn.Heading) }) {
		terms = append(terms, "95% of the jobs start within the p95 wait.")
	}
	if slices.ContainsFunc(t.Header, isOfSlowdown) {
		terms = append(terms, "Slowdown: the time of an all-reduce, against that on the best placement.")
	}
	if first != nil {
		terms = lists.Distinct(append(terms, first.terms...))
	}
	t.Notes = slices.Concat(notes("Stuck", screen.Stuck...), notes("Answer", screen.Headline...))

	// 2. The other lines say what the answer rests on.
	var grounds []figure.Note
	for _, line := range screen.Lines {
		if line.Role == answer.FurtherAnswer {
			t.Notes = append(t.Notes, notes(line.Label, line.Text)...)
		} else {
			grounds = append(grounds, notes(line.Label, line.Text)...)
		}
	}
	if !slices.Contains(t.Header, answer.IdleHeading) { // as in a plan
		t.Notes = append(t.Notes, notes("Figures", unshown...)...)
	}
	t.Notes = append(t.Notes, notes("Terms", sentences(terms...))...)
	grounds = append(grounds, notes("Caveats", withMarksOf(nil, parts.AllCaveats)...)...)

	// 3. Two pages with a subject each are easier to read than one in small type.
	page := func(title string, t *figure.Table) *figure.Chart {
		return &figure.Chart{Title: title, Caption: screen.Subject, Table: t, Fitted: true, Width: deckWidth, Height: deckHeight}
	}
	whole := *t
	whole.Notes = slices.Concat(t.Notes, grounds)
	if one := page("The figures, assumptions and caveats of this review", &whole); len(one.Paginate(usualPoints)) == 1 || grounds == nil {
		return one.Paginate(leastPoints)
	}
	ofAnswer := page("The answer and its figures", t)
	ofGrounds := page("The evidence, assumptions and caveats", &figure.Table{Notes: grounds})
	return slices.Concat(ofAnswer.Paginate(leastPoints), ofGrounds.Paginate(leastPoints))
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
			terms = slices.Insert(terms, 0, "The table has no all-reduce slowdown.")
		}

		without := func(cells []string) []string { return slices.Concat(cells[:column], cells[column+1:]) }
		t.Header, t.Rows = without(t.Header), lists.Map(t.Rows, without)
	}

	if !slices.Contains(t.Header, ranking.Held.Heading) {
		terms = lists.Filter(terms, func(term string) bool { return term != strings.TrimSpace(ranking.HeldLegend) })
	}
	if !slices.Contains(slices.Concat(t.Rows...), tableprint.None) {
		terms = lists.Map(terms, func(term string) string { return strings.TrimPrefix(term, tableprint.None+" ") })
	}
	return terms
}
