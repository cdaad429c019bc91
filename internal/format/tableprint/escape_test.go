package tableprint

import (
	"strings"
	"testing"
)

func TestCSVKeepsTextAndNumbersApart(t *testing.T) {
	g := Grid{Words: 1, Header: []string{"@axis", "value"}, Rows: [][]string{
		{"=1+1", "-1.5e-07"}, {"+2 hosts", "+Inf"}, {"+2", "+2"}, {"-3", "-1+A1"}, {" =A1", "a=b"},
	}}
	const want = "'@axis,value\n'=1+1,-1.5e-07\n'+2 hosts,+Inf\n'+2,+2\n-3,'-1+A1\n' =A1,a=b\n"
	var b strings.Builder
	if err := g.Write(&b, "csv"); err != nil || b.String() != want {
		t.Errorf("%v, got\n%swant\n%s", err, &b, want)
	}
}

func TestMarkdownKeepsUserText(t *testing.T) {
	for text, want := range map[string]string{
		"[l](x) *b*": `\[l\](x) \*b\*`, "_a_ gpu_hours": `\_a\_ gpu_hours`, `a\|b`: `a\\\|b`,
		"<b>&amp;": `&lt;b>\&amp;`, "~a~ $x$": `\~a\~ \$x\$`, "a\r# b": `a \# b`,
		"    > a": `\> a`, "- a": `\- a`, "12. a": `12\. a`, "1.5 hosts": "1.5 hosts",
	} {
		if got := MarkdownText(text); got != want {
			t.Errorf("%q is written %q, want %q", text, got, want)
		}
	}
}
