package deck

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// This file has the assumptions in the appendix of a deck.

// leastPoints is the size of type down to which a table of the appendix stays on one page.
const leastPoints = 11

// assumptions has all that the answer rests on, and the sentences of its headline for which the first slide has no room.
func (r Result) assumptions() []*Slide {
	t, a := tableOfTiers(r.Answer.ForSlides())
	screen, parts := a.Screen(answer.Page), a.Slide(plots.PremiseCodes...)

	_, _, rest := r.divideHeadline(parts)
	t.Notes = slices.Concat(notes("Stuck", screen.Stuck...), notesOfTarget(a.Brief.Target), notes("Answer", plots.JoinSentences(rest...)))
	for _, line := range parts.Lines {
		t.Notes = append(t.Notes, notes(line.Label, line.Text)...)
	}
	t.Notes = append(t.Notes, notes("Caveats", plots.WithMarksOf(nil, r.Answer, parts.AllCaveats)...)...)
	t.IsAiry = t.Rows == nil
	if t.Rows == nil && t.Notes == nil {
		return nil
	}

	return paginated(&Slide{Kind: AssumptionsSlide, Title: "Appendix: what the answer rests on", Table: &t, Foot: screen.Subject})
}

// paginated divides a slide whose table is too long for one page.
func paginated(s *Slide) []*Slide {
	return lists.Map(s.Page().Paginate(leastPoints), func(page *figure.Chart) *Slide {
		part := *s
		part.Table = page.Table
		return &part
	})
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

func notesOfTarget(t answer.Target) []figure.Note {
	if t.Bounds == "" {
		return nil
	}
	return notes(t.Label, text.Sentence(t.Bounds))
}

// notes gives the label to the first of some paragraphs that is not "".
func notes(label string, paragraphs ...string) (all []figure.Note) {
	for _, paragraph := range paragraphs {
		if paragraph = plots.JoinSentences(paragraph); paragraph != "" {
			all = append(all, figure.Note{Label: label, Text: paragraph})
			label = ""
		}
	}
	return all
}
