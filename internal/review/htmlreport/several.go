package htmlreport

import "slices"

// Several returns the page that leads among those of some folders, with the options and the charts of the others. A plan leads
// wherever it stands, and otherwise the first.
func Several(folders []string, pages []*Page) *Page {
	at := max(0, slices.IndexFunc(pages, func(p *Page) bool { return p.isOfPlan }))
	lead := pages[at]
	for i, other := range pages {
		if i == at {
			continue
		}
		other.result.Folder = folders[i]
		lead.others = append(lead.others, other.result)
		if command := other.section(reproduction).Command; command != "" {
			own := lead.section(reproduction)
			own.Parts = append(own.Parts, command)
		}
	}
	return lead
}
