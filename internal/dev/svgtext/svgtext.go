package svgtext

import (
	"encoding/xml"
	"fmt"
	"slices"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
	"gonum.org/v1/plot/vg"
)

// A Page has the texts of one picture. Its lengths are in points, from the lower left corner.
type Page struct {
	Width, Height float64
	Texts         []Text
}

// A Text is one line. Its box reaches from the baseline to the height of a capital.
type Text struct {
	Words                    string
	Points                   float64 // the size of its font
	Left, Right, Bottom, Top float64
}

// A group is an element that can scale its contents, or turn them to the left by a right angle.
type group struct {
	ViewBox   string    `xml:"viewBox,attr"`
	Transform string    `xml:"transform,attr"`
	Groups    []group   `xml:"g"`
	Texts     []element `xml:"text"`
}

type element struct {
	X      float64 `xml:"x,attr"`
	Y      float64 `xml:"y,attr"`
	Anchor string  `xml:"text-anchor,attr"`
	Style  string  `xml:"style,attr"`
	Words  string  `xml:",chardata"`
}

// Read measures the texts in Liberation Sans. It fails for a transformation that package figure does not use.
func Read(svg string) (*Page, error) {
	var root group
	if err := xml.Unmarshal([]byte(svg), &root); err != nil {
		return nil, err
	}

	p := &Page{}
	if _, err := fmt.Sscanf(root.ViewBox, "0 0 %g %g", &p.Width, &p.Height); err != nil {
		return nil, fmt.Errorf("viewBox %q: %w", root.ViewBox, err)
	}
	return p, p.add(root, 1, false)
}

func (p *Page) add(g group, scale float64, isTurned bool) error {
	var factor float64
	switch _, err := fmt.Sscanf(g.Transform, "scale(%g,", &factor); {
	case g.Transform == "":
	case err == nil:
		scale *= factor
	case g.Transform == "rotate(90)":
		isTurned = true
	default:
		return fmt.Errorf("unknown transformation %q", g.Transform)
	}

	for _, e := range g.Texts {
		if strings.TrimSpace(e.Words) == "" {
			continue
		}
		t, err := e.measure(scale)
		if err != nil {
			return err
		}
		if isTurned {
			t.Left, t.Right, t.Bottom, t.Top = -t.Top, -t.Bottom, t.Left, t.Right
		}
		p.Texts = append(p.Texts, t)
	}

	for _, inner := range g.Groups {
		if err := p.add(inner, scale, isTurned); err != nil {
			return err
		}
	}
	return nil
}

var fonts = font.NewCache(liberation.Collection())

// shareLeftOfAnchor is the part of a text that stands before its position.
var shareLeftOfAnchor = map[string]float64{"middle": 0.5, "end": 1}

func (e element) measure(scale float64) (Text, error) {
	const capitalHeight, boldWeight = 0.72, 3

	var size float64
	_, after, _ := strings.Cut(e.Style, "font-size:")
	if _, err := fmt.Sscan(strings.Split(after, "px")[0], &size); err != nil {
		return Text{}, fmt.Errorf("%q has no font size: %w", e.Words, err)
	}
	f := font.Font{Typeface: "Liberation", Variant: "Sans"}
	if strings.Contains(e.Style, "font-weight:bold") {
		f.Weight = boldWeight
	}

	t := Text{Words: e.Words, Points: size * scale, Bottom: -e.Y * scale}
	face := fonts.Lookup(f, vg.Points(t.Points))
	width := face.Width(e.Words).Points()
	t.Left = e.X*scale - shareLeftOfAnchor[e.Anchor]*width
	t.Right = t.Left + width
	t.Top = t.Bottom + float64(capitalHeight*t.Points)
	return t, nil
}

// Clashes describes the texts that overlap or leave the page.
func (p *Page) Clashes() (found []string) {
	for i, a := range p.Texts {
		if a.Left < 0 || a.Bottom < 0 || a.Right > p.Width || a.Top > p.Height {
			found = append(found, fmt.Sprintf("%q leaves the page: %v", a.Words, a))
		}
		for _, b := range p.Texts[:i] {
			if a.Left < b.Right && b.Left < a.Right && a.Bottom < b.Top && b.Bottom < a.Top {
				found = append(found, fmt.Sprintf("%q and %q overlap: %v %v", a.Words, b.Words, a, b))
			}
		}
	}
	return found
}

// Has reports whether some text is exactly these words.
func (p *Page) Has(words string) bool {
	return slices.ContainsFunc(p.Texts, func(t Text) bool { return t.Words == words })
}
