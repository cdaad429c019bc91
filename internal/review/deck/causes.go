package deck

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// causes has why jobs waited in the log on the left, and why GPUs are idle in the replay of the answer's base on the right.
func (r Result) causes() *Section {
	s := &Section{Chart: plots.NewChart("Why jobs waited, and why GPUs were idle", "")}
	if parts := answer.WaitingParts(r.Answer.Brief.Check); parts != nil {
		s.Title = fmt.Sprintf("%s of the waiting was %s.", wholePercent(parts[0].Share), parts[0].Label)
		s.Chart.Panels = append(s.Chart.Panels, r.waitingPanel(parts))
		s.Foot = "The waiting is that of the log."
	}

	base := lists.Find(r.Answer.Result().Rows, func(row *answer.Row) bool { return row.IsBase })
	if base != nil && base.Idle != nil && len(base.Idle.Causes) > 0 { // a stored result may have been edited
		largest := base.Idle.Causes[0]
		s.Title = cmp.Or(s.Title, fmt.Sprintf("In the replay, %s of the idle GPU-hours are due to %s.", wholePercent(largest.Share), largest.Cause))
		s.Chart.Panels = append(s.Chart.Panels, idlePanel(base.Idle))
		s.Foot = plots.JoinSentences(s.Foot, "The idle GPU-hours are those of "+text.Count(base.Idle.Replays, "replay")+ofRow(*base)+".")
	}
	if s.Title == "" {
		return nil
	}
	s.Chart.Columns = len(s.Chart.Panels)
	return s
}

// wholePercent rounds as the line Waiting does, which the appendix has.
func wholePercent(share float64) string { return text.Number(100*share, 0) + "%" }

func idlePanel(idle *metrics.Idle) figure.Panel {
	const roundsToZero = 0.005
	var names []string
	var shares []float64
	for _, c := range idle.Causes {
		if c.Share > roundsToZero {
			names = append(names, c.Cause)
			shares = append(shares, c.Share)
		}
	}
	return sharesPanel("GPU-hours idle while jobs wait, simulated", names, shares)
}

// ofRow returns the name of a row as an addition to a title. It returns "" for a row whose name says that it has the log's
// waits.
func ofRow(row answer.Row) string {
	if row.Kind == answer.RecordedRow {
		return ""
	}
	return ": " + row.Name
}

// waitingPanel has the causes by date if the result has stored those, and else their shares.
func (r Result) waitingPanel(parts []answer.WaitingPart) figure.Panel {
	const title = "Waiting in the log"
	for _, c := range r.charts() {
		if c.Topic == plots.OnCauses {
			p := c.Panels[0]
			p.Title = title
			return p
		}
	}
	names := lists.Map(parts, func(p answer.WaitingPart) string { return p.Label })
	return sharesPanel(title, names, lists.Map(parts, func(p answer.WaitingPart) float64 { return p.Share }))
}

func sharesPanel(title string, names []string, shares []float64) figure.Panel {
	layer := figure.Layer{Color: plots.DarkGrey, Values: shares, Texts: lists.Map(shares, wholePercent)}
	bars := &figure.Bars{Grouped: true, Categories: names, Layers: []figure.Layer{layer}}
	return figure.Panel{Title: title, Bars: bars, X: figure.Axis{Max: 1, Format: plots.FormatPercent}}
}
