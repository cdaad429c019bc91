package htmlreport

import (
	"slices"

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

// addStory draws the slides of the deck. The opening has the first two slides, the options and the risks, and the others follow it.
// The charts that no slide has come last.
func (p *Page) addStory() error {
	o := p.Opening
	if o == nil || p.isDrawn || p.isOfDemo {
		return nil
	}
	p.isDrawn = true
	story := p.review().Story()

	if match := p.review().Match(); match != nil {
		story = append(story, match)
	}

	o.Summary = story[0].Summary
	if first := p.result("").FirstChart(); first != nil && !o.repeatsGrid(first) {
		drawn, err := pictureOf(plots.Slide{Chart: first, Answer: o.answer, IsFirst: true})
		if err != nil {
			return err
		}
		o.Lead = []picture{drawn}
	}

	p.Story = lists.Map(p.others, answerOfOther)
	for _, s := range story[1:] {
		repeatsTable := s.Kind == deck.OptionsSlide || o.repeatsGrid(s.Chart)
		if repeatsTable || s.Kind == deck.EvidenceSlide || s.Kind == deck.TrustSlide {
			continue
		}
		own, err := storySectionOf(s)
		if err != nil {
			return err
		}
		p.Story = append(p.Story, own)
	}

	for _, c := range o.charts {
		if isToldBy(story, c) {
			continue
		}
		drawn, err := pictureOf(plots.Slide{Chart: c, Answer: o.answer})
		if err != nil {
			return err
		}
		o.Chart = append(o.Chart, drawn)
	}
	return nil
}

// repeatsGrid reports whether a chart, which may be nil, has the grid that the reader can arrange and save in the opening.
func (o *opening) repeatsGrid(c *plots.Chart) bool {
	return o.Grid != nil && len(o.charts) > 0 && c == o.charts[0] && c.Panels[0].Heat != nil
}

// answerOfOther has the headline of a further folder, and only the rows that it recommends, since the opening has a table of options.
func answerOfOther(r deck.Result) storySection {
	screen := r.Answer.Screen(answer.Page)
	own := storySection{Title: "The answer in the folder " + r.Folder, Words: plots.JoinSentences(screen.Headline...), Foot: screen.Subject}
	table := screen.Table
	table.Rows = lists.Filter(table.Rows, func(row answer.Row) bool { return row.Advised })
	if len(table.Rows) > 0 {
		own.Table = &answer.Table{Grid: table.Grid()}
		own.Foot = plots.JoinSentences(append(slices.Clip(screen.Legend), own.Foot)...)
	}
	return own
}

// isToldBy reports whether some slide has a chart, or has the same facts in another chart.
func isToldBy(story []*deck.Slide, c *plots.Chart) bool {
	return slices.ContainsFunc(story, func(s *deck.Slide) bool {
		switch {
		case s.Chart == c:
			return true
		case c.Topic == plots.OnTeams:
			return s.Kind == deck.TeamsSlide || s.Chart != nil && s.Chart.Topic == plots.OnTeams
		case c.Topic == plots.OnDemand && c.IsOfLog() && len(c.Panels) == 1:
			return s.Kind == deck.PeriodSlide
		}
		return false
	})
}

func storySectionOf(s *deck.Slide) (storySection, error) {
	own := storySection{Title: s.Title, Words: s.Words, Foot: plots.JoinSentences(s.Terms, s.Foot)}
	if t := s.Table; t != nil {
		own.Table = &answer.Table{Grid: tableprint.Grid{Header: t.Header, Rows: t.Rows, Words: t.Words, Recommended: t.Bold}}
	}
	if s.Chart == nil {
		return own, nil
	}
	shown := *s.Chart
	shown.Caption = "" // the foot has it
	drawn, err := pictureOfChart(&shown, s.Page())
	own.Picture = []picture{drawn}
	return own, err
}
