package htmlreport

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/deck"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// A storySection is a slide of the deck as a page has it.
type storySection struct {
	Title, Words, Foot string
	Picture            []picture // at most one
	Table              *answer.Table
}

// addStory lets the sections of the deck follow the decision, if the page is a review of a log. They take the place of the
// opening's further charts, of which it keeps those of the deck's appendix, and the demand in the replay.
func (p *Page) addStory() error {
	o := p.Opening
	if isReview := o != nil && (o.facts.LookBack != nil || p.plan != nil || p.others != nil); !isReview || p.Story != nil {
		return nil
	}

	review := p.review()
	for _, s := range review.Story() {
		own, err := storySectionOf(s)
		if err != nil {
			return err
		}
		p.Story = append(p.Story, own)
	}

	o.Chart = nil
	for _, c := range append(review.Appendix(), lists.Filter(o.charts, (*plots.Chart).IsOfReplayedDemand)...) {
		if len(o.charts) > 0 && c.DrawsSameAs(o.charts[0]) { // it stands under the headline
			continue
		}
		drawn, err := pictureOfChart(c, &c.Chart)
		if err != nil {
			return err
		}
		o.Chart = append(o.Chart, drawn)
	}
	return nil
}

func storySectionOf(s *deck.Section) (storySection, error) {
	own := storySection{Title: s.Title, Words: s.Words, Foot: s.Foot}
	if t := s.Table; t != nil {
		own.Table = &answer.Table{Grid: tableprint.Grid{Header: t.Header, Rows: t.Rows, Words: t.Words, Recommended: t.Bold}}
	}
	if s.Chart == nil {
		return own, nil
	}
	drawn, err := pictureOfChart(s.Chart, s.Slide())
	own.Picture = []picture{drawn}
	return own, err
}
