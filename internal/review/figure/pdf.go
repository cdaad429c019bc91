package figure

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"io"
	"math"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"codeberg.org/go-pdf/fpdf"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// pdfCanvas draws a PDF with font subsets. The plotting library's canvas embeds only one
// complete font and assumes Windows-1252.
type pdfCanvas struct {
	doc           *fpdf.Fpdf
	width, height vg.Length
	fonts         map[bool]bool // the weights already embedded
}

func newPDF(width, height vg.Length) *pdfCanvas {
	doc := fpdf.NewCustom(&fpdf.InitType{UnitStr: "pt", Size: fpdf.SizeType{Wd: width.Points(), Ht: height.Points()}})
	doc.SetCatalogSort(true) // otherwise fonts are in map order
	doc.SetCreationDate(time.Unix(0, 0).UTC())
	doc.SetModificationDate(time.Unix(0, 0).UTC())
	doc.SetMargins(0, 0, 0)
	return &pdfCanvas{doc: doc, fonts: map[bool]bool{}}
}

func (c *pdfCanvas) beginPage(width, height vg.Length) {
	c.width, c.height = width, height
	c.doc.AddPageFormat("P", fpdf.SizeType{Wd: width.Points(), Ht: height.Points()})
	c.Push()
	vg.Initialize(c)
}

func (c *pdfCanvas) endPage() { c.Pop() }

// pdfDate matches the library's timestamps, which would make output irreproducible.
var pdfDate = regexp.MustCompile(`(?m)^/(CreationDate|ModDate) \(D:\d+\)$`)

// WriteTo ends the document.
func (c *pdfCanvas) WriteTo(w io.Writer) (int64, error) {
	var b bytes.Buffer
	if err := c.doc.Output(&b); err != nil {
		return 0, err
	}
	blank := func(date []byte) []byte { return bytes.Repeat([]byte{' '}, len(date)) } // preserves the file's byte offsets
	n, err := w.Write(pdfDate.ReplaceAllFunc(b.Bytes(), blank))
	return int64(n), err
}

func (c *pdfCanvas) Size() (w, h vg.Length)   { return c.width, c.height }
func (c *pdfCanvas) SetLineWidth(w vg.Length) { c.doc.SetLineWidth(w.Points()) }
func (c *pdfCanvas) Push()                    { c.doc.TransformBegin() }
func (c *pdfCanvas) Pop()                     { c.doc.TransformEnd() }

func (c *pdfCanvas) SetLineDash(pattern []vg.Length, offset vg.Length) {
	c.doc.SetDashPattern(lists.Map(pattern, vg.Length.Points), offset.Points())
}

func (c *pdfCanvas) SetColor(of color.Color) {
	if of == nil {
		of = color.Black
	}
	n := color.NRGBAModel.Convert(of).(color.NRGBA)
	r, g, b := int(n.R), int(n.G), int(n.B)
	c.doc.SetFillColor(r, g, b)
	c.doc.SetDrawColor(r, g, b)
	c.doc.SetTextColor(r, g, b)
	c.doc.SetAlpha(float64(n.A)/255, "Normal")
}

func (c *pdfCanvas) Rotate(float64) { panic("figure: rotation is not supported") }

func (c *pdfCanvas) Translate(by vg.Point) {
	c.doc.Transform(fpdf.TransformMatrix{A: 1, D: 1, E: by.X.Points(), F: by.Y.Points()})
}

func (c *pdfCanvas) Scale(x, y float64) {
	c.doc.Transform(fpdf.TransformMatrix{A: x, D: y})
}

func (c *pdfCanvas) Stroke(path vg.Path) { c.draw(path, "D") }
func (c *pdfCanvas) Fill(path vg.Path)   { c.draw(path, "F") }

// at converts a point to the library's top-down coordinates.
func (c *pdfCanvas) at(p vg.Point) (x, y float64) {
	return p.X.Points(), (c.height - p.Y).Points()
}

// draw draws a path of lines, or a circle.
func (c *pdfCanvas) draw(path vg.Path, how string) {
	for _, part := range path {
		x, y := c.at(part.Pos)
		switch part.Type {
		case vg.MoveComp:
			c.doc.MoveTo(x, y)
		case vg.LineComp:
			c.doc.LineTo(x, y)
		case vg.CloseComp:
			c.doc.ClosePath()
		case vg.ArcComp:
			if math.Abs(part.Angle) < 2*math.Pi {
				panic("figure: an arc that is no circle")
			}
			c.doc.Circle(x, y, part.Radius.Points(), how)
			return
		default:
			panic(fmt.Sprintf("figure: a path with a part of kind %d", part.Type))
		}
	}
	c.doc.DrawPath(how)
}

func (c *pdfCanvas) FillString(face font.Face, at vg.Point, text string) {
	bold, style := face.Font.Weight != 0, ""
	if bold {
		style = "B"
	}
	if !c.fonts[bold] {
		c.fonts[bold] = true
		var b bytes.Buffer
		if _, err := face.Face.WriteSourceTo(nil, &b); err != nil {
			c.doc.SetError(err)
			return
		}
		c.doc.AddUTF8FontFromBytes("sans", style, b.Bytes())
	}
	c.doc.SetFont("sans", style, face.Font.Size.Points())
	x, y := c.at(at)
	c.doc.Text(x, y, basic(text))
}

// basic replaces characters beyond the Basic Multilingual Plane, which library and font lack.
func basic(text string) string {
	return strings.Map(func(r rune) rune {
		if r > 0xffff || r == utf8.RuneError {
			return '?'
		}
		return r
	}, text)
}

func (c *pdfCanvas) DrawImage(vg.Rectangle, image.Image) { panic("figure: images are not supported") }
