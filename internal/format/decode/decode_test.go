package decode

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"
)

func parse(text string) (root *yaml.Node, err *Error) {
	for doc, err := range Documents("f", text) {
		if err != nil {
			return nil, err
		}
		root = doc.Content[0]
	}
	return root, nil
}

func TestSyntaxErrors(t *testing.T) {
	for text, want := range map[string]string{
		"a: 1\n---\nb: c: d": "f:3: not valid YAML: mapping values",
		"a:\n \tb: 1":        "f:2:2: not valid YAML: a tab",
		"a: 1\nb: *x":        "f: not valid YAML: unknown anchor",
	} {
		if _, err := parse(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func TestFormatting(t *testing.T) {
	long, p := strings.Repeat("x", maxQuoted), Path{"a", 3, "b.c", "d"}
	for _, c := range [][2]string{
		{Quote(long), `"` + long + `"`},
		{Quote(long + "y"), `"` + long + `"...`},
		{Printable("a b"), "a b"},
		{Printable("a\n\xff"), `"a\n\xff"`},
		{p.String(), "a[3][b.c].d"},
		{Dotted(p), "a[3].b.c.d"},
		{Errors{{"f", 1, 2, "a", "m"}, {Field: "b", Msg: "n"}}.Error(), "f:1:2: a: m\nb: n"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %s, want %s", c[0], c[1])
		}
	}
}

func TestFindFollowsAliasesAndMerges(t *testing.T) {
	root, _ := parse("a: &a {x: 1, y: 2}\nb: {<<: *a, y: 3}\nc: [*a]")
	for _, c := range []struct {
		path         Path
		line, column int
	}{
		{Path{"b", "x"}, 1, 11}, {Path{"b", "y"}, 2, 16},
		{Path{"c", 0}, 3, 5}, {Path{"c", 0, "y"}, 1, 17}, {Path{"c", 1, "y"}, 3, 4},
	} {
		if n := Find(root, c.path); n.Line != c.line || n.Column != c.column {
			t.Errorf("%s is at %d:%d, want %d:%d", c.path, n.Line, n.Column, c.line, c.column)
		}
	}
	if Find(nil, Path{0, "a"}) != nil || Child(root, "z", "x") != nil {
		t.Error("found a node that does not exist")
	}
}

func TestWalkerBoundsAliasExpansion(t *testing.T) {
	root, _ := parse("[&a [" + strings.Repeat("1,", 999) + "]" + strings.Repeat(", *a", 200) + "]")
	var w Walker
	var got []string
	w.Report = func(_ *yaml.Node, msg string) { got = append(got, w.Path.String()+": "+msg) }
	var walk func(*yaml.Node, reflect.Value)
	walk = func(n *yaml.Node, v reflect.Value) {
		w.Value(n, v, func(n *yaml.Node, v reflect.Value) {
			if v.Kind() == reflect.Slice {
				w.List(n, v, walk)
			}
		})
	}
	walk(root, reflect.ValueOf(new([][]int)).Elem())
	if want := []string{"[101]: aliases expand to more than 100000 values"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
