package deck

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// This file has the last pages of a deck.

const groundsTitle = "The evidence, assumptions and caveats"

// leastPoints is the size of type down to which those are one page.
const leastPoints = 11

// groundsPages end the appendix with the rest of the headline, and with all that the answer rests on.
func groundsPages(a *answer.Answer) []*figure.Chart {
	t, a := tableOfTiers(a)
	screen, parts := a.Screen(answer.Page), a.Slide(plots.PremiseCodes...)

	rest := lists.Map(parts.Headline[min(1, len(parts.Headline)):], func(s answer.SlideSentence) string { return s.Text })
	t.Notes = slices.Concat(notes("Stuck", screen.Stuck...), notesOfTarget(a.Brief.Target), notes("Answer", rest...))
	for _, line := range parts.Lines {
		t.Notes = append(t.Notes, notes(line.Label, line.Text)...)
	}
	t.Notes = append(t.Notes, notes("Caveats", plots.WithMarksOf(nil, parts.AllCaveats)...)...)
	t.Legend = []string{"p95 wait: 95% of the jobs start within this time."}

	page := &figure.Chart{Title: groundsTitle, Subtitle: "Appendix.", Caption: screen.Subject, Table: &t, Width: deckWidth, Height: deckHeight}
	return page.Paginate(leastPoints)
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
	return notes(t.Label, t.Bounds+".")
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
