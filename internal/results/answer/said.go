package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Said has the texts of a page or a long format so far, so that none is repeated.
type Said []string

// Said returns the texts of a screen.
func (s *Screen) Said() Said {
	lines := lists.Map(s.Lines, func(l Line) string { return l.Text })
	return slices.Concat(s.Stuck, []string{strings.Join(s.Headline, " ")}, s.Legend, s.Caveats, lines)
}

// Has ignores the capital and the full stop by which a sentence differs from an item of a list.
func (s Said) Has(note string) bool {
	note = strings.ToLower(strings.TrimSuffix(note, "."))
	return slices.ContainsFunc(s, func(earlier string) bool { return strings.Contains(strings.ToLower(earlier), note) })
}

// Add returns those of some texts that are new.
func (s *Said) Add(texts []string) (added []string) {
	for _, t := range texts {
		if !s.Has(t) && !slices.Contains(added, t) {
			added = append(added, t)
		}
	}
	*s = append(*s, added...)
	return added
}
