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
	told, rest := &Told{}, a
	var tested []notice.Code
	if a.Brief != nil {
		whole := a.lengthened()
		s := whole.wholeScreen()
		out.screen(s, whole.Brief)
		told, tested = s.Told(), a.settledCodes()
		if tests := s.Holds.Grid(); len(tests.Rows) > 0 {
			out.table(Table{Grid: tests})
			out.paragraphs(told.Paragraphs(slices.Concat(s.Holds.Legend(), s.Holds.remedies())))
		}
		rest = whole
		rest.Findings = notice.Findings(whole.unstated())
	}

	var limits []string
	for _, p := range a.Parts {
		out.heading(p.Title)
		for _, t := range p.Tables {
			out.table(t)
		}
		out.paragraphs(told.Paragraphs(slices.Concat(p.Details, p.Remarks)))
		for _, l := range p.Lists {
			out.list(l.Title, told.Paragraphs(l.Items))
		}
		limits = append(limits, p.Limits...)
	}

	out.list("notes", append(told.Paragraphs(limits), told.Notes(rest.OwnFindings()).Sentences()...))
	out.list("assumed", told.Notes(WithRowNames(a.Assumptions)).Without(tested...).Strings())
	out.list("warnings", told.Notes(WithRowNames(a.Warnings)).Without(tested...).Strings())
	if a.Brief != nil {
		out.end(a.ending())
	}
}

// wholeScreen is Screen with every caveat, and with the ranges of the replays.
func (a *Answer) wholeScreen() *Screen {
	s := a.Screen(Text)
	s.add(Evidence, "Ranges", a.Brief.Ranges)
	s.Caveats = slices.Concat(s.Caveats, s.omittedCaveats, unexplainedRemedy(a.Brief.Check))
	s.told = append(s.told, s.toldIfOmitted...)
	return s
}
