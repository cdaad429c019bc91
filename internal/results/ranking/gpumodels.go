package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// FirstRow is the answer.Models.Row of that of a table with several.
const FirstRow = "in the first row"

// ModelLoads returns the means over the seeds, or nil unless the cluster has several GPU models.
func (c *Candidate) ModelLoads() metrics.ModelLoads {
	return metrics.MeanLoads(lists.Map(c.Runs, func(r *metrics.Run) metrics.ModelLoads { return r.ModelLoads }))
}

// modelsAmong describes the row of a table that stands for today, or else the first.
func modelsAmong(rows []*Candidate) answer.Models {
	isToday := func(c *Candidate) bool { return c.setup().Check != nil || c.setup().IsToday }
	at := max(0, slices.IndexFunc(rows, isToday))

	m := answer.Models{Loads: rows[at].ModelLoads(), IsLogged: rows[at].setup().Check != nil}
	switch {
	case at > 0:
		m.Row = "under " + rows[at].Name
	case len(rows) > 1:
		m.Row = FirstRow
	}
	return m
}
