package svgtext

import "testing"

func TestClashes(t *testing.T) {
	const first = `<text x="10" y="-10" style="font-size:10px">first</text>`
	for name, c := range map[string]struct {
		second string
		want   int
	}{
		"beside it":         {`<text x="30" y="-10" style="font-size:10px">second</text>`, 0},
		"ends in it":        {`<text text-anchor="end" x="45" y="-10" style="font-size:10px">second</text>`, 1},
		"scaled off":        {`<g transform="scale(3,3)"><text x="30" y="-10" style="font-size:10px">second</text></g>`, 1},
		"turned through it": {`<g transform="rotate(90)"><text x="5" y="20" style="font-size:10px">second</text></g>`, 1},
	} {
		p, err := Read(`<svg viewBox="0 0 100 100">` + first + c.second + `</svg>`)
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Clashes(); len(got) != c.want {
			t.Errorf("%s: clashes = %q, want %d", name, got, c.want)
		}
	}
}
