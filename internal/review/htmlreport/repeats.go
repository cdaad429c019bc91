package htmlreport

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// A note appears once on a page. Its long form may still follow its short one, where that says more.

// said has the texts of a page so far.
type said []string

// has ignores the capital and the full stop by which a sentence differs from an item of a list.
func (s said) has(note string) bool {
	note = strings.ToLower(strings.TrimSuffix(note, "."))
	return slices.ContainsFunc(s, func(earlier string) bool { return strings.Contains(strings.ToLower(earlier), note) })
}

// add returns those of some texts that are new.
func (s *said) add(texts []string) (added []string) {
	for _, t := range texts {
		if !s.has(t) && !slices.Contains(added, t) {
			added = append(added, t)
		}
	}
	*s = append(*s, added...)
	return added
}

// said accepts nil.
func (o *opening) said() said {
	if o == nil {
		return nil
	}
	return slices.Concat(o.Stuck, o.Headline, o.Caveats, lists.Map(o.Lines, func(l answer.Line) string { return l.Text }))
}

// unstated leaves out the notices that the opening has. That merges those on what is not modelled into one caveat.
func (o *opening) unstated(notices notice.List) notice.List {
	stated := o.said()
	return notices.Where(func(n notice.Note) bool {
		isMerged := n.Kind == notice.KindNotModelled && o != nil && said(o.Caveats).has(n.Subject())
		return !isMerged && !stated.has(n.String()) && !stated.has(n.Fact())
	})
}

func (p *Page) dropRepeatedNotes() {
	earlier := append(p.Opening.said(), p.Notices()...)
	for _, s := range p.Sections {
		switch s.Title {
		case answer.Finding:
			if p.Opening != nil {
				for _, caveat := range p.Opening.Caveats {
					s.Headline = strings.TrimSpace(strings.Replace(" "+s.Headline, " "+caveat, "", 1))
				}
			}
			earlier = append(earlier, s.Headline)
			s.Sentences = earlier.add(s.Sentences)
		case answer.Assumed:
			s.Items = earlier.add(s.Items)
		}
	}
}
