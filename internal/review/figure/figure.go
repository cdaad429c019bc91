package figure

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Chart is one or more panels with a shared title and legend. The legend and the label of Y stand above the panels, a few curves
// or bars are named where they stand, and an axis of bars is extended for their texts.
type Chart struct {
	Title   string // the main finding; wrapped
	Caption string // method and omissions, below the panels; wrapped
	Panels  []Panel
	Columns int // of panels, filled row by row; 0 is one

	// FirstIsLarge gives the first panel the left of the chart, and sets the others under each other at its right. Columns is then 1.
	FirstIsLarge bool

	// Width and Height are in inches. 0 means a width of 8, and a height at which no text is cut. What does not fit a stated size is
	// drawn smaller.
	Width, Height float64

	Subtitle string // continues the title in smaller type; wrapped

	Table   *Table   // in place of the panels, or under them
	Summary *Summary // in place of the panels and the table

	// Footnotes stand above the Caption, and give both the small type of a slide's foot. Each begins a line.
	Footnotes []string

	RangeName string // of the bands of lines and the ranges of bars, for the legend; optional

	embedsFont bool     // the format in which it is being drawn
	numbered   []string // see NumberIllegibleWords
}

// Panel is one pair of axes and its data. Each distinct name gets one legend entry, so it should
// have the same colour in all panels.
type Panel struct {
	Title    string
	X, Y     Axis
	Guides   []Guide
	Uprights []Upright
	Stack    *Stack
	Bars     *Bars
	Heat     *Heat
	Lines    []Line

	// Ordered colours the lines from light to dark, for steps of one quantity such as size.
	Ordered bool

	Empty string // message drawn in place of missing data

	Callouts []Callout
}

// Callout is a large dot with a framed text, for the point that a chart is about.
type Callout struct {
	At   Point
	Text string
}

// Axis is one axis of a panel. If Min equals Max the range follows the data, and includes 0 if that
// is near. Label should name the unit. A logarithmic axis adds "log scale" to it.
type Axis struct {
	Label    string
	Min, Max float64
	Scale    Scale
	Whole    bool                   // ticks at integers only
	Format   func(v float64) string // tick labels; nil uses the fewest distinguishing digits
	Names    []string               // at 0, 1, 2 and so on, instead of numbers
	Ticks    []float64              // explicit positions, thinned to fit; nil uses round numbers
}

// Scale maps numbers to positions on an axis.
type Scale uint8

// Logarithmic scales draw 0 in a slot left of an axis break, and omit negative numbers.
const (
	Linear  Scale = iota
	Seconds       // ticks at round times
	Log
	LogSeconds // logarithmic, with ticks at round times
)

func (s Scale) log() bool  { return s == Log || s == LogSeconds }
func (s Scale) time() bool { return s == Seconds || s == LogSeconds }

// Line is a data series. Points are joined in order; Marks are rings in the same colour.
type Line struct {
	Name          string
	Points, Marks []Point
	Texts         []string // optional labels of the marks, drawn if they fit
	Band          []Range  // optional, one per point
	Steps         bool     // a point holds until the next one
	Style         int      // colour and dashes, from 1; 0: by the position in the panel
	Bold          bool     // thicker than the others, and without dashes
}

// Point is a data point. One that is not finite leaves a gap in its line.
type Point struct{ X, Y float64 }

// Range is an interval of Y, whose ends may be infinite.
type Range struct{ Low, High float64 }

// Guide is a thin line across the panel at a value of Y, with a text above it, as far left as there is room.
type Guide struct {
	Y    float64
	Text string
}

// Upright is a thin line across the panel at a value of X, with a text beside its top.
type Upright struct {
	X    float64
	Text string
}

// Color is opaque.
type Color struct{ R, G, B uint8 }

// Stack is a stacked area over intervals of X, with the first layer at the bottom.
type Stack struct {
	Edges  []float64 // of the intervals, ascending; one more than there are intervals
	Layers []Layer
}

// Layer is one amount of a stack or of bars. Negative amounts are drawn as 0.
type Layer struct {
	Name   string
	Color  Color
	Values []float64 // per interval or category
	Texts  []string  // optional bar labels, drawn if they fit
	Ranges []Range   // optional and finite, drawn as a line across the end of each grouped bar
	Colors []Color   // optional; one for each bar, in place of Color
}

// Bars are horizontal bars, stacked or grouped, with the first category on top.
type Bars struct {
	Categories []string
	Layers     []Layer
	Grouped    bool
	Sum        *Layer // optional; its Texts and Ranges stand at the end of each stack
}

// Heat is a heat map in which larger is darker. NaN is white, and crossed out unless it has a text; +Inf is dark red.
// Each Label has its own scale, and there is a colour bar only for maps of one Label that lack Texts.
type Heat struct {
	Columns, Rows []string // the first row is on top
	Values        [][]float64
	Texts         [][]string // in the cells; nil: none
	Label         string     // of the scale of colours, with the unit
	Scale         Scale      // of the colours
	Format        func(v float64) string

	Span     Range    // optional; the scale covers at least this, so that small differences look small
	Groups   []string // optional; for each row, the name of the group that begins with it, or ""
	Outlines []Outline
}

// Outline points out some cells of a heat map. Its name gets an entry in the legend.
type Outline struct {
	Name   string
	Color  Color
	Dashed bool
	Cells  []Cell
}

// Cell is a position in a heat map, from 0.
type Cell struct{ Row, Column int }

// Formats returns the formats of Write, which are also the file extensions.
func Formats() []string { return []string{"svg", "png", "pdf"} }

// Write draws the chart.
func (c *Chart) Write(w io.Writer, format string) error {
	if !slices.Contains(Formats(), format) {
		return fmt.Errorf("unknown format %q of figures, expected one of %s", format, strings.Join(Formats(), ", "))
	}
	if format == "pdf" {
		return WritePDF(w, c)
	}
	if err := c.check(); err != nil {
		return fmt.Errorf("figure %q: %w", c.Title, err)
	}
	if format == "png" {
		return writePNG(w, c.withEmbeddedFont())
	}
	width, height := c.size()
	return writeSVG(w, c, width, height)
}

// WritePDF draws each chart as a page of its own size. It writes nothing if one of them is inconsistent.
func WritePDF(w io.Writer, first *Chart, further ...*Chart) error {
	pages := lists.Map(append([]*Chart{first}, further...), (*Chart).withEmbeddedFont)
	for _, c := range pages {
		if err := c.check(); err != nil {
			return fmt.Errorf("figure %q: %w", c.Title, err)
		}
	}

	canvas := newPDF(pages[0].size())
	for _, c := range pages {
		canvas.beginPage(c.size())
		c.drawOn(canvas)
		canvas.endPage()
	}
	_, err := canvas.WriteTo(w)
	return err
}

// Chart dimensions, in inches.
const (
	usualWidth                   = 8
	minWidth, minHeight, maxSize = 2, 1.5, 100
)

// size returns the size in points.
func (c *Chart) size() (width, height vg.Length) {
	width = vg.Length(cmp.Or(c.Width, usualWidth)) * vg.Inch
	if c.Height != 0 {
		return width, vg.Length(c.Height) * vg.Inch
	}
	scale := dpiFor(width) / dpi
	return width, roundedTo(scale*c.fittedHeight(width/scale), 1)
}

func (c *Chart) columns() int { return max(1, min(c.Columns, len(c.Panels))) }

func (c *Chart) rows() int { return max(1, (len(c.Panels)+c.columns()-1)/c.columns()) }

func (c *Chart) check() error {
	for _, size := range []struct{ is, least float64 }{{c.Width, minWidth}, {c.Height, minHeight}} {
		if size.is != 0 && !(size.is >= size.least && size.is <= maxSize) {
			return fmt.Errorf("a size of %g x %g inches: expected %g x %g to %d x %d", c.Width, c.Height, float64(minWidth), minHeight, maxSize, maxSize)
		}
	}
	if t := c.Table; t != nil && slices.ContainsFunc(t.Rows, func(row []string) bool { return len(row) > len(t.Header) }) {
		return fmt.Errorf("table: a row has more than the %d cells of the header", len(t.Header))
	}
	for i := range c.Panels {
		if err := c.Panels[i].check(); err != nil {
			return fmt.Errorf("panel %d %q: %w", i+1, c.Panels[i].Title, err)
		}
	}
	return nil
}

func (p *Panel) check() error {
	for _, l := range p.Lines {
		for _, r := range l.Band {
			if math.IsNaN(r.Low) || math.IsNaN(r.High) {
				return fmt.Errorf("line %q: a range without an end", l.Name)
			}
		}
		if l.Band != nil && len(l.Band) != len(l.Points) || l.Texts != nil && len(l.Texts) != len(l.Marks) {
			return fmt.Errorf("line %q: %d ranges for %d points, %d texts for %d marks", l.Name, len(l.Band), len(l.Points), len(l.Texts), len(l.Marks))
		}
	}
	if s := p.Stack; s != nil {
		return checkLayers(s.Layers, len(s.Edges)-1)
	}
	if b := p.Bars; b != nil {
		return checkLayers(b.withSum(), len(b.Categories))
	}
	if h := p.Heat; h != nil {
		return h.check()
	}
	return nil
}

func checkLayers(layers []Layer, n int) error {
	for _, l := range layers {
		if l.Ranges != nil && len(l.Ranges) != n {
			return fmt.Errorf("layer %q: %d ranges, expected %d", l.Name, len(l.Ranges), n)
		}
		if l.Colors != nil && len(l.Colors) != n {
			return fmt.Errorf("layer %q: %d colors, expected %d", l.Name, len(l.Colors), n)
		}
		if len(l.Values) != n || l.Texts != nil && len(l.Texts) != n {
			return fmt.Errorf("layer %q: %d values and %d texts, expected %d", l.Name, len(l.Values), len(l.Texts), n)
		}
	}
	return nil
}

func (h *Heat) check() error {
	fits := len(h.Values) == len(h.Rows) && (h.Texts == nil || len(h.Texts) == len(h.Rows))
	for i := range h.Values {
		fits = fits && len(h.Values[i]) == len(h.Columns) && (h.Texts == nil || len(h.Texts[i]) == len(h.Columns))
	}
	if !fits {
		return fmt.Errorf("heat map: values or texts are not %d rows of %d", len(h.Rows), len(h.Columns))
	}
	if h.Groups != nil && len(h.Groups) != len(h.Rows) {
		return fmt.Errorf("heat map: %d groups for %d rows", len(h.Groups), len(h.Rows))
	}
	return nil
}

func isFinite(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }
