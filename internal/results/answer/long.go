package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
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
	var said said
	findings := notice.List(a.Findings)
	if a.Brief != nil {
		whole := a.lengthened()
		s := whole.wholeScreen()
		out.screen(s, whole.Brief)
		said, findings = s.texts(), whole.unstated()
	}

	var limits []string
	for _, p := range a.Parts {
		out.heading(p.Title)
		for _, t := range p.Tables {
			out.table(t)
		}
		out.paragraphs(said.add(slices.Concat(p.Details, p.Remarks)))
		for _, l := range p.Lists {
			out.list(l.Title, said.add(l.Items))
		}
		limits = append(limits, p.Limits...)
	}

	ofResult := findings.NotIn(a.Notes().Strings()...)
	out.list("notes", said.add(append(limits, said.lacking(ofResult).Sentences()...)))
	out.list("assumed", said.add(said.lacking(a.Assumptions).Strings()))
	out.list("warnings", said.add(said.lacking(a.Warnings).Strings()))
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

func (s *Screen) texts() []string {
	lines := lists.Map(s.Lines, func(l Line) string { return l.Text })
	return slices.Concat(s.Stuck, []string{strings.Join(s.Headline, " ")}, s.Legend, lines, s.Caveats)
}

// said has the texts that have been written.
type said []string

// add returns those of some texts that no earlier one contains.
func (s *said) add(texts []string) (added []string) {
	for _, text := range texts {
		if !slices.ContainsFunc(*s, func(earlier string) bool { return strings.Contains(earlier, text) }) {
			added = append(added, text)
			*s = append(*s, text)
		}
	}
	return added
}

// lacking returns the notes whose facts have not been written.
func (s said) lacking(notes notice.List) notice.List {
	return notice.List(lists.Map(notes, withRowNames)).NotIn(s...)
}
