package report

import (
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Finding ranks the runs of a Document by delay and undone work. Its Outcome is "winner", "tie",
// "trade-off", "single" or "unranked". Best and Beaten hold policy labels, Losses the groups of jobs
// that are worse off under the best, and Sentences the finding in words.
type Finding = ranking.Finding

// finding ranks the runs anew, so that a Document which a program built or decoded has a finding too.
func (d *Document) finding() *Finding { return ranking.Rank(ranking.ByPolicy(d.Runs)) }

// writeRanking writes the measures that decide, above the summary.
func writeRanking(p *tableprint.Printer, f *Finding) {
	if g := f.Grid(); g != nil {
		g.Header[0] = "ranking"
		if tableprint.Width(g.Header, g.Rows) > tableprint.TerminalWidth { // with ranges and costs
			for i := range g.Header {
				g.Header[i] = strings.Replace(g.Header[i], " ", "\n", 1)
			}
		}
		writeShortGrid(p, g)
	}
}

// writeFinding ends the output, so that the finding does not scroll away.
func writeFinding(p *tableprint.Printer, d *Document, f *Finding) {
	if len(d.Runs) > 0 {
		p.List("finding", f.Sentences)
	}
}
