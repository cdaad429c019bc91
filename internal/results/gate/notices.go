package gate

import (
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// shownScenarios is the number of scenarios named per notice.
const shownScenarios = 3

// sharedSentences keeps each distinct sentence once, with the scenarios that have it.
type sharedSentences struct {
	sentences []string
	scenarios map[string][]string
}

func (l *sharedSentences) add(scenario string, sentences ...string) {
	if l.scenarios == nil {
		l.scenarios = map[string][]string{}
	}
	for _, sentence := range sentences {
		l.sentences = lists.AppendNew(l.sentences, sentence)
		l.scenarios[sentence] = lists.AppendNew(l.scenarios[sentence], scenario)
	}
}

// named returns each sentence with the names of its scenarios.
func (l *sharedSentences) named() []string { return l.unlessOfAll(0) }

// unlessOfAll leaves out the names after a sentence that all of some number of scenarios have.
func (l *sharedSentences) unlessOfAll(scenarios int) (lines []string) {
	for _, sentence := range l.sentences {
		if names := l.scenarios[sentence]; len(names) != scenarios {
			sentence += " (in " + text.Few(names, shownScenarios) + ")"
		}
		lines = append(lines, sentence)
	}
	return lines
}

// notices returns each distinct notice once, with the scenarios that have it.
func (g *Report) notices() []string {
	var all sharedSentences
	for _, s := range g.Scenarios {
		for _, n := range s.Notices {
			all.add(s.Name, n.Text)
		}
	}
	return all.named()
}

func (g *Report) markdownNotices() string {
	var b strings.Builder
	out := &tableprint.Printer{W: &b}
	out.MarkdownList("Notices", g.notices())
	return unlinked(b.String())
}

// writeOutages lists those of the scenarios' manifests once, since several scenarios may refer to the same.
func (g *Report) writeOutages(out medium, o Options) {
	var failing, named sharedSentences
	for _, s := range g.Scenarios {
		failing.add(s.Name, lists.Map(s.Outages, Outage.clause)...)
		named.add(s.Name, lists.Map(s.NamedOutages, Outage.clause)...)
	}

	out.list("The manifests will not work on a cluster", o.few(failing.named()))
	if g.Updated {
		out.list("The baselines now accept these breakages", o.few(named.named()))
	} else {
		out.list("These breakages fail nothing, because the baselines do not record breakages yet", o.few(named.named()))
	}
}
