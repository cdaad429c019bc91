package kube

import (
	"fmt"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"
	"pgregory.net/rapid"

	_ "github.com/gangplan/gangplan/internal/dev/seeded"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// treeOf formats a tree with positions. Columns count runes, as in yaml.v3.
func treeOf(n *yaml.Node) string {
	text := fmt.Sprintf("%d:%d %d %s %q", n.Line, n.Column, n.Kind, n.ShortTag(), n.Value)
	for _, c := range n.Content {
		text += "\n" + treeOf(c)
	}
	return text
}

// The JSON and YAML readers produce the same values and positions.
func TestJSONIsReadAsYAML(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := drawObject(t, 3)
		if bad := checkJSON("t", text); bad != nil {
			t.Fatalf("%v in %s", bad, text)
		}
		var ours, theirs []string
		if err := readJSON("t", text, func(n *yaml.Node) error { ours = append(ours, treeOf(n)); return nil }); err != nil {
			t.Fatal(err)
		}
		if err := readYAML("t", text, func(n *yaml.Node) error { theirs = append(theirs, treeOf(n)); return nil }); err != nil {
			t.Fatal(err)
		}
		if strings.Join(ours, "\n") != strings.Join(theirs, "\n") {
			t.Fatalf("%s\nours\n%s\ntheirs\n%s", text, ours, theirs)
		}
	})
}

// drawObject draws an object of JSON, spread over lines at random.
func drawObject(t *rapid.T, depth int) string {
	space := rapid.SampledFrom([]string{"", " ", "\n", "\n  ", "\r\n"})
	var b strings.Builder
	b.WriteString("{" + space.Draw(t, "space"))
	for i := range rapid.IntRange(0, 3).Draw(t, "fields") {
		if i > 0 {
			b.WriteString("," + space.Draw(t, "space"))
		}
		fmt.Fprintf(&b, "%q:%s%s%s", fmt.Sprint("k", i), " ", drawValue(t, depth), space.Draw(t, "space"))
	}
	return b.String() + "}"
}

func drawValue(t *rapid.T, depth int) string {
	plain := []string{"1", "-7", "0.5", "1e3", "true", "false", "null", `""`, `"a"`, `"a\nb\"c\\"`, `"caf\u00e9"`, `"1"`, `"# no comment"`}
	if depth == 0 || rapid.Bool().Draw(t, "plain") {
		return rapid.SampledFrom(plain).Draw(t, "value")
	}
	if rapid.Bool().Draw(t, "object") {
		return drawObject(t, depth-1)
	}
	var items []string
	for range rapid.IntRange(0, 3).Draw(t, "items") {
		items = append(items, drawValue(t, depth-1))
	}
	return "[" + strings.Join(items, ", ") + "]"
}

// Syntax errors have a position.
func TestBadJSON(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{` {"a": 1`, `t:1:2: not JSON: the object that begins here does not end`},
		{"{\n  \"a\": }", `t:2:8: not JSON: `},
		{"{\"a\": 1,\n\"b\": 01}", `t:2:7: not JSON: `},
		{"{\"a\": \"x\ny\"}", `t:1:9: not JSON: `},
		{`{"a": 1} {"b": nul}`, `t:1:19: not JSON: `},
		{"{}\n---\n{} {\"a\": [1 2]}", `t:3:13: not JSON: `},
		{strings.Repeat(`{"a":`, 20000), `t:1:50001: not JSON: `},
	} {
		if err := checkJSON("t", c.text); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%.40s: %v, want %s", c.text, err, c.want)
		}
	}
	for _, text := range []string{"{}", "{}{}", "{}\n---\n{}", "[{}]\n", "", " \n", `{"a":-0.5E+7}`} {
		if err := checkJSON("t", text); err != nil {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// List items are emitted as they are read, and unused fields are skipped.
func TestJSONList(t *testing.T) {
	const text = `{"apiVersion": "v1", "items": [
	{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "a", "managedFields": [{"x": ["]"]}]}},
	{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "b", "labels": {"images": "x"}}, "status": {"images": [{"names": ["}"]}]}}
], "kind": "NodeList"}`
	var listed []string
	err := read("t", text, func(o *Object) error {
		listed = append(listed, fmt.Sprint(o, " ", o.Line, ":", o.Column, " ", decode.Child(decode.Child(o.node, "metadata"), "managedFields") == nil, decode.Child(decode.Child(o.node, "status"), "images") == nil))
		return nil
	})
	if want := "[Node/a 2:2 true true Node/b 3:2 true true]"; err != nil || fmt.Sprint(listed) != want {
		t.Errorf("%v %v, want %s", listed, err, want)
	}
}

func FuzzJSON(f *testing.F) {
	f.Add("{\"images\":[[1],\"]\\\\\"]}\n---\n7\"a\"[-1]true{}")
	f.Add(`{"apiVersion":"v1","kind":"List","items":[{"a":[1,2.5e-3,"\u00e9",null,true]}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		if checkJSON("t", text) != nil {
			return
		}
		if err := readJSON("t", text, func(*yaml.Node) error { return nil }); err != nil {
			t.Errorf("%q: JSON at the first look, and not at the second: %v", text, err)
		}
	})
}
