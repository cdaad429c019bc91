package plots

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/report/figure"
)

// The size of a deck's pages in inches, which is that of the usual slides of 16:9.
const deckWidth, deckHeight = 40.0 / 3, 7.5

// Deck returns the pages of a review: a slide for each of some charts that has data, and last the rest of the answer. The first
// chart shows the headline.
func Deck(a *answer.Answer, first *Chart, others []*Chart) []*figure.Chart {
	others = lists.Filter(others, (*Chart).HasData)
	slices.SortStableFunc(others, func(a, b *Chart) int { return cmp.Compare(a.topic, b.topic) })

	var slides []Slide
	if first != nil {
		slides = append(slides, Slide{Chart: first, Answer: a, IsFirst: true})
	}
	for _, c := range others {
		slides = append(slides, Slide{Chart: c, Answer: a})
	}

	pages := append(lists.Map(slides, Slide.Alone), lastPage(a, slides))
	for _, page := range pages {
		page.Width, page.Height = deckWidth, deckHeight
	}
	return pages
}

// lastPage has the brief's table and lines, and all that the slides have left out.
func lastPage(a *answer.Answer, slides []Slide) *figure.Chart {
	screen := a.Screen(answer.Page)
	t := &figure.Table{Header: screen.Table.Header, Rows: screen.Table.Rows, Words: cmp.Or(screen.Table.Words, 2), Bold: screen.Table.Recommended}
	note := func(label string, paragraphs ...string) {
		for _, paragraph := range paragraphs {
			if paragraph = sentences(paragraph); paragraph != "" {
				t.Notes = append(t.Notes, figure.Note{Label: label, Text: paragraph})
				label = ""
			}
		}
	}

	note("Terms", sentences(screen.Legend...))
	note("Stuck", screen.Stuck...)
	note("Answer", sentences(screen.Headline...))
	for _, line := range screen.Lines {
		note(line.Label, line.Text)
	}
	note("Caveats", a.Slide(premises...).AllCaveats...)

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
	note("Charts", sentences(methods...))

	return &figure.Chart{Title: "The figures, assumptions and caveats of this review", Caption: screen.Subject, Table: t, Fitted: true}
}
