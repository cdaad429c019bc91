package figure

import (
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// This file writes the names of a few layers at one group of their bars, so that a reader needs no legend.

const mostNamedLayers = 3

// A namedGroup is the category of a panel at whose bars the layers have their names.
type namedGroup struct {
	panel, category int
	isInside        []bool // for each layer; the other names follow the text of their bar
}

// namedGroup returns the first group of bars that has room for every name in a chart of a width, or nil.
func (c *Chart) namedGroup(width vg.Length) *namedGroup {
	for i := range c.Panels {
		p := &c.Panels[i]
		if !p.hasNamedLayers() || len(p.Bars.Layers) < c.mostLayers() { // half a legend would remain
			continue
		}
		f := c.frameIn(vg.Point{X: width})
		for category := range p.Bars.Categories {
			if isInside, fits := p.placesOfNames(category, f); fits {
				return &namedGroup{i, category, isInside}
			}
		}
	}
	return nil
}

func (c *Chart) mostLayers() (most int) {
	for _, p := range c.Panels {
		if p.Bars != nil {
			most = max(most, len(p.Bars.Layers))
		}
	}
	return most
}

// hasNamedLayers requires a stated linear axis, from which the lengths of the bars follow before they are drawn.
func (p *Panel) hasNamedLayers() bool {
	b := p.Bars
	if b == nil || !b.Grouped || len(b.Layers) < 2 || len(b.Layers) > mostNamedLayers {
		return false
	}
	isUnfit := func(l Layer) bool { return l.Name == "" || l.Texts == nil || l.Ranges != nil || l.Colors != nil }
	return p.X.Min == 0 && p.X.Max > 0 && !p.X.Scale.log() && !slices.ContainsFunc(b.Layers, isUnfit)
}

// placesOfNames prefers the inside of a bar, where a name cannot be taken for that of another.
func (p *Panel) placesOfNames(category int, f frame) (isInside []bool, fits bool) {
	longest := f.X * vg.Length(f.barShare())
	for _, l := range p.Bars.Layers {
		bar := vg.Length(longest * vg.Length(amount(l.Values[category])/p.X.Max))
		name := smallStyle.Width(l.Name) + 2*labelGap
		fitsInside := name <= rounded(bar)
		fitsBehind := smallStyle.Width(l.Texts[category])+name <= rounded(f.X-bar)
		if !fitsInside && !fitsBehind {
			return nil, false
		}
		isInside = append(isInside, fitsInside)
	}
	return isInside, slices.Contains(isInside, true) // beside bars that are all short, the names would seem to be figures
}

// draw takes the bars of the group's panel.
func (g *namedGroup) draw(b *Bars, out *plot.Plot, data draw.Canvas) {
	x, y := out.Transforms(&data)
	for k, l := range b.Layers {
		low, high, _, end := b.span(g.category, k, nil)
		style := textStyle(smallSize, false, l.Color.rgba())
		at := vg.Point{X: x(end) + smallStyle.Width(l.Texts[g.category]) + labelGap, Y: (y(low) + y(high)) / 2}
		if g.isInside[k] {
			style.Color = textColour(l.Color.rgba())
			at.X = x(0) + labelGap
		}
		style.YAlign = draw.YCenter
		write(data, style, at, l.Name)
	}
}
