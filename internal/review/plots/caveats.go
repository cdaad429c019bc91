package plots

import (
	"strings"

	"github.com/gangplan/gangplan/report"
)

// caveat names, for a title, the verdicts under which a number can look good only because work was
// never done. It returns "" if no run has one.
func caveat(runs ...report.Values) string {
	var found []string
	if sumMetric(runs, "verdicts.deadlock") > 0 {
		found = append(found, "deadlock")
	}
	if sumMetric(runs, "verdicts.never_fits") > 0 {
		found = append(found, "some jobs never fit")
	}
	if found == nil {
		return ""
	}
	return " (" + strings.Join(found, ", ") + ")"
}

func sumMetric(runs []report.Values, metric string) (sum float64) {
	for _, values := range runs {
		v, _ := values.Get(metric)
		sum += v
	}
	return sum
}

// titleLabel is the run's name beside a figure of its measurement window.
func (r *Run) titleLabel() string { return r.Label + caveat(r.Summary.Metrics) }
