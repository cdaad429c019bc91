package plots

import "github.com/gangplan/gangplan/internal/study/sweep"

// Cells returns the cells of a sweep that match conditions such as axis=value, at least one.
func Cells(s *sweep.Sweep, where []string) ([]*sweep.Cell, error) {
	t, err := newTable(&Input{Sweep: s}, &Options{Where: where, Metric: defaultMetric})
	if err != nil {
		return nil, err
	}
	return t.cells, nil
}
