package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// Told has what the reader of a page or a long format has seen so far, so that nothing is repeated. The long form of a note may
// still follow its short one, since it says more.
type Told struct {
	notes      notice.List
	paragraphs []string
}

// Told returns the notes that a screen gives in full, and its statements. It accepts nil.
func (s *Screen) Told() *Told {
	if s == nil {
		return &Told{}
	}
	lines := lists.Map(s.Lines, func(l Line) string { return l.Text })
	return &Told{notes: slices.Clone(s.told), paragraphs: slices.Concat(s.Headline, s.Legend, lines)}
}

// Notes returns those of some notes that are new, and remembers them.
func (t *Told) Notes(notes notice.List) (untold notice.List) {
	for _, n := range notes {
		if !t.notes.Contains(n) {
			t.notes = append(t.notes, n)
			untold = append(untold, n)
		}
	}
	return untold
}

// Paragraphs is Notes for evidence that a result stores as text.
func (t *Told) Paragraphs(paragraphs []string) (untold []string) {
	for _, paragraph := range paragraphs {
		if !slices.Contains(t.paragraphs, paragraph) {
			t.paragraphs = append(t.paragraphs, paragraph)
			untold = append(untold, paragraph)
		}
	}
	return untold
}
