package plots

import (
	"slices"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/report/figure"
)

// styles numbers the series of a plot from 0, so that a policy has one colour in every plot. A
// policy takes its position in the registry; other labels follow in alphabetical order.
func styles(labels []string) []int {
	order := slices.Clone(policies.Names())
	if !slices.ContainsFunc(labels, func(label string) bool { return slices.Contains(order, label) }) {
		order = nil
	}
	order = append(order, slices.DeleteFunc(slices.Sorted(slices.Values(labels)),
		func(label string) bool { return slices.Contains(order, label) })...)
	numbers := make([]int, len(labels))
	for i, label := range labels {
		numbers[i] = slices.Index(order, label)
	}
	return numbers
}

// applyStyles colours the lines and grouped bars of a chart by their names.
func applyStyles(c *figure.Chart) {
	for i := range c.Panels {
		p := &c.Panels[i]
		var names []string
		switch {
		case p.Bars != nil && p.Bars.Grouped:
			for _, l := range p.Bars.Layers {
				names = append(names, l.Name)
			}
			for k, style := range styles(names) {
				p.Bars.Layers[k].Color = figure.Style(style)
			}
		case !p.Ordered && len(p.Lines) > 0 && p.Lines[0].Style == 0:
			for _, l := range p.Lines {
				names = append(names, l.Name)
			}
			for k, style := range styles(names) {
				p.Lines[k].Style = style + 1
			}
		}
	}
}
