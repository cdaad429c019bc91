package plots

import (
	"cmp"
	"fmt"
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

// leastPoints is the smallest type of the last pages.
const leastPoints = 11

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
		case !c.lacksFinding:
			slides = append(slides, Slide{Chart: c, Answer: a})
		}
	}

	pages := lists.Map(slides, Slide.Alone)
	for _, page := range pages {
		page.Width, page.Height = deckWidth, deckHeight
	}
	return append(pages, lastPage(a, first, slides, unshown).Paginate(leastPoints)...)
}

// lastPage has the brief's table and lines, and all that the slides have left out. first may be nil, and unshown has the
// findings on the side effects that have no slide.
func lastPage(a *answer.Answer, first *Chart, slides []Slide, unshown []string) *figure.Chart {
	screen, parts := a.Screen(answer.Page), a.Slide(premises...)
	t := &figure.Table{Header: screen.Table.Header, Rows: screen.Table.Rows, Words: cmp.Or(screen.Table.Words, 2), Bold: screen.Table.Recommended}
	note := func(label string, paragraphs ...string) {
		for _, paragraph := range paragraphs {
			if paragraph = sentences(paragraph); paragraph != "" {
				t.Notes = append(t.Notes, figure.Note{Label: label, Text: paragraph})
				label = ""
			}
		}
	}

	terms := withoutEmptyColumns(t, answer.SentencesOf(parts.Terms...))
	note("Terms", sentences(terms...))
	note("Stuck", screen.Stuck...)
	note("Answer", screen.Headline...)
	for _, line := range screen.Lines {
		note(line.Label, line.Text)
	}
	if !slices.Contains(t.Header, answer.IdleHeading) { // as in a plan
		note("Figures", unshown...)
	}
	note("Caveats", withMarksOf(first, parts.AllCaveats)...)

	// A chart's method is said once, for the first slide that lacks it.
	said := answer.SentencesOf(screen.Legend...)
	var methods []string
	for i, s := range slides {
		page := s.Alone()
		shown := sentences(page.Title, page.Subtitle, page.Caption)
		omitted := lists.Filter(s.Chart.method(), func(sentence string) bool {
			return !strings.Contains(shown, sentence) && !slices.Contains(said, sentence)
		})
		if omitted != nil {
			methods = append(methods, fmt.Sprintf("Page %d: %s", i+1, sentences(omitted...)))
			said = append(said, omitted...)
		}
	}
	note("Charts", methods...)

	const title = "The figures, assumptions and caveats of this review"
	return &figure.Chart{Title: title, Caption: screen.Subject, Table: t, Fitted: true, Width: deckWidth, Height: deckHeight}
}

// withoutEmptyColumns drops the columns of a table that have only dashes. It returns the terms that the rest needs, and those
// that say why a figure is missing.
func withoutEmptyColumns(t *figure.Table, terms []string) []string {
	for column := len(t.Header) - 1; column >= t.Words && len(t.Rows) > 0; column-- {
		hasFigure := func(row []string) bool { return column >= len(row) || row[column] != tableprint.None }
		if slices.ContainsFunc(t.Rows, hasFigure) {
			continue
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
