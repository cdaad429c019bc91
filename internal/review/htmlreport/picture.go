package htmlreport

import (
	"cmp"
	"encoding/base64"
	"html/template"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// A picture is a chart as a page has it.
type picture struct {
	Wide  template.HTML
	Phone template.HTML
	File  template.URL // holds the whole SVG, so that a download needs neither a network nor a script
	Name  string       // of the file
}

// pictureOf draws a chart as it is shown, as a phone shows it, and as it is downloaded, which is alone.
func pictureOf(shown *plots.Chart, alone *figure.Chart) (*picture, error) {
	p, err := fileOf(alone, shown.Title)
	if err != nil {
		return nil, err
	}
	wide, wideErr := svgOf(&shown.Chart)
	phone, phoneErr := svgOf(plots.ForPhone(shown))
	if err := cmp.Or(wideErr, phoneErr); err != nil {
		return nil, err
	}
	p.Wide, p.Phone = inline(wide), inline(phone)
	return p, nil
}

// fileOf returns a picture that can only be downloaded.
func fileOf(c *figure.Chart, title string) (*picture, error) {
	svg, err := svgOf(c)
	file := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg))
	return &picture{File: template.URL(file), Name: fileName(title)}, err
}

func svgOf(c *figure.Chart) (string, error) {
	var b strings.Builder
	err := c.Write(&b, "svg")
	return b.String(), err
}

var namespaces = regexp.MustCompile(`\s+xmlns(:xlink)?="http://www.w3.org/[^"]*"`)

// inline trusts package figure to have escaped all text.
func inline(svg string) template.HTML {
	root, rest, _ := strings.Cut(svg[strings.Index(svg, "<svg"):], ">")
	return template.HTML(namespaces.ReplaceAllString(root, "") + ">" + rest)
}

var plainWord = regexp.MustCompile(`[a-z0-9]+`)

func fileName(title string) string {
	const mostWords = 7
	subject, _, _ := strings.Cut(strings.ToLower(title), ":")
	return cmp.Or(strings.Join(plainWord.FindAllString(subject, mostWords), "-"), "chart") + ".svg"
}

// draw adds a chart, or only its finding if it has no data.
func (s *section) draw(slide plots.Slide) error {
	if !slide.Chart.HasData() {
		s.say(slide.Chart.Finding())
		return nil
	}
	p, err := pictureOf(slide.Chart, slide.Alone())
	s.Figures = append(s.Figures, p)
	return err
}
