package plots

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/policies"
)

// styles numbers the series of a plot from 0, so that a policy has one colour in every plot. A
// policy takes its position in the registry. Other labels, in alphabetical order, take the numbers
// that the plot leaves free; beside a policy they avoid those of the built-in ones.
func styles(labels []string) []int {
	numbers, next := make([]int, len(labels)), 0
	for i, label := range labels {
		if numbers[i] = registered(label); numbers[i] >= 0 {
			next = len(policies.Builtin())
		}
	}
	for _, label := range slices.Sorted(slices.Values(labels)) {
		for slices.Contains(numbers, next) {
			next++
		}
		for i := range labels {
			if labels[i] == label && numbers[i] < 0 {
				numbers[i] = next
			}
		}
	}
	return numbers
}

// registered returns the position of the policy with a label or a name, or -1.
func registered(name string) int {
	return slices.IndexFunc(policies.Names(), func(label string) bool { return label == name || ranking.SchedulerOf(label) == name })
}

func isPolicy(name string) bool { return registered(name) >= 0 }

// applyStyles colours the lines and grouped bars of a chart by their names.
func applyStyles(c *figure.Chart) {
	hasColor := func(l figure.Layer) bool { return l.Color != figure.Color{} }
	for i := range c.Panels {
		p := &c.Panels[i]
		switch {
		case p.Bars != nil && p.Bars.Grouped && !slices.ContainsFunc(p.Bars.Layers, hasColor):
			names := lists.Map(p.Bars.Layers, func(l figure.Layer) string { return l.Name })
			for k, style := range styles(names) {
				p.Bars.Layers[k].Color = figure.Style(style)
			}
		case !p.Ordered && len(p.Lines) > 0 && p.Lines[0].Style == 0:
			names := lists.Map(p.Lines, func(l figure.Line) string { return l.Name })
			for k, style := range styles(names) {
				p.Lines[k].Style = style + 1
			}
		}
	}
}
