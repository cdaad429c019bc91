package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// This file arranges the long formats, which differ only in their markup.

// A markup writes the blocks of a long format. It skips those that are empty.
type markup interface {
	screen(s *Screen, b *Brief)
	heading(title string)
	table(t Table)
	paragraphs(sentences []string)
	list(title string, items []string)
	end(b *Brief)
}

// writeLong writes the screen with every row and caveat, then the details of each part, and then the notes that are left.
// Nothing is said twice.
func writeLong(out markup, a *Answer) {
	var said Said
	findings := notice.List(a.Findings)
	if a.Brief != nil {
		whole := a.lengthened()
		s := whole.wholeScreen()
		out.screen(s, whole.Brief)
		said, findings = s.Said(), whole.unstated()
	}

	var limits []string
	for _, p := range a.Parts {
		out.heading(p.Title)
		for _, t := range p.Tables {
			out.table(t)
		}
		out.paragraphs(said.Add(slices.Concat(p.Details, p.Remarks)))
		for _, l := range p.Lists {
			out.list(l.Title, said.Add(l.Items))
		}
		limits = append(limits, p.Limits...)
	}

	ofResult := findings.NotIn(slices.Concat(said, a.Notes().Strings())...)
	out.list("notes", said.Add(append(limits, ofResult.Sentences()...)))
	out.list("assumed", said.Add(withRowNames(a.Assumptions).Strings()))
	out.list("warnings", said.Add(withRowNames(a.Warnings).Strings()))
	if a.Brief != nil {
		out.end(a.Brief)
	}
}

// wholeScreen is Screen with every caveat, and with the ranges of the replays.
func (a *Answer) wholeScreen() *Screen {
	s := a.Screen(Text)
	s.add(Evidence, "Ranges", a.Brief.Ranges)
	s.Caveats = slices.Concat(s.Caveats, s.omittedCaveats, unexplainedRemedy(a.Brief.Check))
	return s
}
