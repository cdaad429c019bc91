package htmlreport

import (
	"html/template"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// Several joins the openings of some pages, which are those of as many folders. It draws no conclusion across them.
func Several(folders []string, pages []*Page) *Page {
	p := &Page{Title: "Review", About: logsOf(pages)}
	decisions := p.section(plots.DecisionsTitle)

	drawn := map[template.HTML]bool{}
	for i, own := range pages {
		o := own.Opening.withoutCharts(drawn)
		p.review = append(p.review, o.result(folders[i]))

		// The end of the page has what the answers rest on.
		o.Screen = new(*o.Screen)
		o.Lines, o.Caveats = nil, nil
		p.section(answer.Topic(folders[i])).Opening = o
	}

	for _, own := range pages {
		p.assume(own.Opening.Told().Notes(own.Opening.answer.Notes()))
	}
	decisions.Lines, p.section(answer.Assumed).Lines = p.review.Decisions(), p.review.Grounds()
	return p
}

// logsOf describes each log once, as its file has it.
func logsOf(pages []*Page) string {
	var logs []string
	for _, own := range pages {
		if log := own.Log; log != nil {
			logs = lists.AppendNew(logs, log.Name+": "+text.Count(log.OwnJobs(), "job")+".")
		}
	}
	return strings.Join(logs, " ")
}

// withoutCharts returns a copy without those that are drawn already, and adds its own to them. The chart of its headline stays.
func (o *opening) withoutCharts(drawn map[template.HTML]bool) *opening {
	own := *o
	own.charts, own.Chart = slices.Clone(o.charts[:len(o.Lead)]), nil
	for i, picture := range o.Chart {
		if !drawn[picture.Wide] {
			own.charts, own.Chart = append(own.charts, o.charts[i+1]), append(own.Chart, picture)
		}
		drawn[picture.Wide] = true
	}
	return &own
}
