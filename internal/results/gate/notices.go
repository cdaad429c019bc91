package gate

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// shownScenarios is the number of scenarios named per notice.
const shownScenarios = 3

// notices returns each distinct notice once, with the scenarios that have it.
func (g *Report) notices() []string {
	var texts []string
	scenarios := map[string][]string{}
	for _, s := range g.Scenarios {
		for _, n := range s.Notices {
			if scenarios[n.Text] == nil {
				texts = append(texts, n.Text)
			}
			scenarios[n.Text] = append(scenarios[n.Text], s.Name)
		}
	}
	for i, sentence := range texts {
		texts[i] = sentence + " (in " + text.Few(scenarios[sentence], shownScenarios) + ")"
	}
	return texts
}

func (g *Report) markdownNotices() string {
	var b strings.Builder
	out := &tableprint.Printer{W: &b}
	out.MarkdownList("Notices", g.notices())
	return b.String()
}
