package plots

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// The size of a deck's pages in inches, which is that of the usual slides of 16:9.
const deckWidth, deckHeight = 40.0 / 3, 7.5

// A Result is an answer with its charts.
type Result struct {
	Folder string // tells it from the others of a review
	Answer *answer.Answer
	First  *Chart // shows the headline; may be nil
	Others []*Chart
}

// Deck returns the pages of a review: a slide for each chart that has a finding, and last the rest of the answer.
func (r Result) Deck() []*figure.Chart {
	slides, rest, unshown := r.slides()
	return append(slides, lastPages(rest, r.First, unshown)...)
}

// slides also returns the answer without what they say, and the findings on the side effects that have no slide.
func (r Result) slides() (pages []*figure.Chart, rest *answer.Answer, unshown []string) {
	a, first := r.Answer, r.First
	others := lists.Filter(r.Others, (*Chart).HasData)
	slices.SortStableFunc(others, func(a, b *Chart) int { return cmp.Compare(a.topic, b.topic) })

	var slides []Slide
	if first != nil {
		slides = append(slides, Slide{Chart: first, Answer: a, IsFirst: true})
	}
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

	pages = lists.Map(slides, Slide.Alone)
	for _, page := range pages {
		page.Width, page.Height = deckWidth, deckHeight
	}

	rest = a.ForSlides()
	if slices.ContainsFunc(slides, func(s Slide) bool { return s.Chart.isOfWeeklyDemand() }) {
		rest.Brief.Demand = answer.Sentence{} // which lists the same weeks
	}
	return pages, rest, unshown
}
