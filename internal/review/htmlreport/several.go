package htmlreport

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/review/deck"
)

// Several returns the page that leads among those of some folders, with the options and the charts of the others. A plan leads
// wherever it stands, and otherwise the first.
func Several(folders []string, pages []*Page) *Page {
	at := max(0, slices.IndexFunc(pages, func(p *Page) bool { return p.plan != nil }))
	lead := pages[at]
	for i, other := range pages {
		if i == at {
			continue
		}
		lead.others = append(lead.others, other.result(folders[i]))
		switch command := other.section(reproduction).Command; {
		case command == "":
		case lead.plan != nil:
			lead.plan.Further = append(lead.plan.Further, command)
		default:
			own := lead.section(reproduction)
			own.Command = strings.TrimSpace(own.Command) + "\n" + command
		}
	}
	return lead
}

// review has the page's own result first.
func (p *Page) review() deck.Review {
	return append(deck.Review{p.result("")}, p.others...)
}
