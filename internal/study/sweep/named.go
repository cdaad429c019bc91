package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/rundir"
)

// CheckMetrics fails if a name is that of a queue or tenant which no scenario of the study has.
func (p *Plan) CheckMetrics(names []string) error {
	var groups []metrics.GroupNames
	for _, v := range p.variants {
		groups = append(groups, v.groups)
	}
	return metrics.CheckGroups(names, groups)
}

// Resolve gives the cells the metrics among names that the index does not hold, such as those of a
// tenant. It fails if no cell has one of them.
func (s *Sweep) Resolve(names ...string) error {
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		inIndex := slices.ContainsFunc(s.Cells, func(c Cell) bool { return c.Metrics.Has(name) })
		return inIndex || !metrics.OnDemand(name)
	})
	if len(names) == 0 {
		return nil
	}
	runs := make([]*metrics.Run, len(s.Cells))
	for i := range s.Cells {
		stored, err := rundir.Open(s.Cells[i].Dir)
		if err != nil {
			return err
		}
		runs[i] = &stored.Summary.Run
		runs[i].Metrics = s.Cells[i].Metrics
	}
	if err := metrics.Resolve(names, runs...); err != nil {
		return err
	}
	for i := range s.Cells {
		s.Cells[i].Metrics = runs[i].Metrics
	}
	return nil
}

// columnNames lists the metrics of the registry, and then the other shown ones.
func (s *Sweep) columnNames() (names []string) {
	for _, m := range metrics.All() {
		names = append(names, m.Name)
	}
	for _, name := range s.Shown {
		if metrics.OnDemand(name) {
			names = append(names, name)
		}
	}
	return names
}
