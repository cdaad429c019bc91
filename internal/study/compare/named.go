package compare

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// resolveNamed gives the runs of both sides the metrics of tenants, queues and waiting time that
// words name. It fails if no run has one of them.
func resolveNamed(words []string, sides ...*Side) error {
	var runs []*metrics.Run
	for _, side := range sides {
		for _, r := range side.runs {
			runs = append(runs, &r.Summary.Run)
		}
	}
	return metrics.Resolve(words, runs...)
}
