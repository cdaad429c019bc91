package decode

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
)

// outline writes every node of a text with its position, and counts the nodes and the packed ones.
func outline(text string, keys []string, pieceSize int) (lines string, nodes, packed int) {
	var b strings.Builder
	var write func(n *yaml.Node)
	write = func(n *yaml.Node) {
		if IsPacked(n) {
			packed++
			n = Resolve(n)
		}
		nodes++
		fmt.Fprintln(&b, n.Line, n.Column, n.Kind, n.Style, n.Tag, n.Anchor, len(n.Content), Quote(n.Value))
		if n.Alias != nil {
			fmt.Fprintln(&b, "of", n.Alias.Line, n.Alias.Column)
		}
		for _, child := range n.Content {
			write(child)
		}
	}
	for doc, err := range documents("f", text, keys, pieceSize) {
		if err != nil {
			fmt.Fprintln(&b, err)
			break
		}
		write(doc.Content[0])
	}
	return b.String(), nodes, packed
}

var listTexts = map[string]struct {
	text   string
	packed int // with the smallest pieces
}{
	"block":              {"a: 1\nitems:\n  - {x: 1}\n  - y: [2]\n    z: é\n\n  # c\n  -\n    - 3\nb: 2\n", 3},
	"not indented":       {"o:\n  items:\n  - x: 1\n  - x:\n    - 2\n  kind: List\n", 2},
	"Windows":            {"items:\r\n- x: 1\r\n- x: 2\r\n", 2},
	"flow":               {"{\"é\": 1, \"items\": [{\"é\": \"a, \\\"b\"}, [1, 2], {y: it's}], \"z\": [3]}", 3},
	"flow on lines":      {"items: [ # a, b\n  {x: 1}, {x: 2},\n  {x: 'a,\n ''b'},\n]\nz: 1\n", 3},
	"document is a list": {"- x: 1\n- x: 2\n--- [{x: 3}, {x: 4}]\n---\n- x: 5\n- x: 6\n", 6},
	"two lists":          {"{items: [{a: 1}, {a: 2}], b: {items: [{a: 3}, {a: 4}]}}", 4},
	"documents":          {"a: 1\n---\nitems:\n- x: 1\n- x: 2\n---\n# c\nitems:\n- x: 3\n- x: 4\n...\n", 4},
	"block scalars":      {"items:\n- x: |+\n    - 'a: {\n\n- >-\n  \"b\n- x: c\n    'd\n- x: 1\n", 3},
	"dash in quotes":     {"items:\n- x: \"a\n- b\"\n- x: 1\n", 2},
	"list in a block":    {"a: |\n  items:\n  - x: 1\n  - x: 2\n", 0},
	"list in quotes":     {"a: '\nitems:\n- x: 1\n- x: 2\n'\n", 0},
	// The tokenizer takes this string for indented lines.
	"list in a document's string": {"a: 1\n--- |\n items:\n - x: 1\n - x: 2\n--- \"\nitems:\n- x: 1\n- x: 2\n\"\n", 0},
	"anchors":                     {"a: &n 1\nitems:\n- x: 1\n- x: &n 2\n- x: *n\n- x: 3\nb: *n\n", 2},
	"alias from outside":          {"a: &n 1\nitems:\n- x: 1\n- x: *n\n- x: 3\n", 2},
	"other line breaks":           {"items:\n- x: \"a\u2028b\"\n- x: 2\nb: 1\n", 0},
	"directive":                   {"%YAML 1.1\n---\nitems:\n- x: 1\n- x: 2\n", 0},
	"later directive":             {"a: 1\n...\n%YAML 1.1\n---\nitems:\n- x: 1\n- x: 2\n", 0},
	"another key":                 {"other:\n- x: 1\n- x: 2\n", 0},
	"error in an item":            {"items:\n- x: 1\n- x: 2\n- x: a: b\n- x: 4\n", 0},
	"error after the list":        {"items:\n- x: 1\n- x: 2\nb: [\n", 0},
	"tab":                         {"items:\n- x: 1\n- x: 2\n\t- x: 3\n- x: 4\n", 0},
	"missing comma":               {"items: [{x: 1},\n {x: 2},\n {x: 3} {x: 4},\n {x: 5}]\n", 0},
}

// Wherever a list is cut, its nodes, positions and errors are those of the whole text.
func TestLongListsParseLikeTheWholeText(t *testing.T) {
	keys := []string{"items", ""}
	for name, c := range listTexts {
		want, _, _ := outline(c.text, nil, 1)
		for size := 1; size < len(c.text); size++ {
			got, _, packed := outline(c.text, keys, size)
			if got != want {
				t.Fatalf("%s in pieces of %d:\n%s\nwant:\n%s", name, size, got, want)
			}
			if size == 1 && packed != c.packed {
				t.Errorf("%s: %d packed items, want %d", name, packed, c.packed)
			}
		}
	}
}

// The same holds after any one byte is lost, and the bound on the nodes stays a lower one.
func TestDamagedListsParseLikeTheWholeText(t *testing.T) {
	for _, c := range listTexts {
		for i := range c.text {
			text := c.text[:i] + c.text[i+1:]
			want, nodes, _ := outline(text, nil, 1)
			got, _, _ := outline(text, []string{"items", ""}, 1)
			isInvalid := strings.Contains(want, "not valid YAML")
			if isInvalid && strings.Contains(got, "not valid YAML") {
				continue // of several faults, another may be reported
			}
			if got != want {
				t.Errorf("%q:\n%s\nwant:\n%s", text, got, want)
			}
			if least := leastNodes(text); least > int64(nodes) {
				t.Errorf("%q has %d nodes, not at least %d", text, nodes, least)
			}
		}
	}
}

func TestLeastNodesCountsNoText(t *testing.T) {
	for text, want := range map[string]int64{
		"- {a: 1, b: [2, 3]}\n- c: 4\n":        10,
		"a: \"b: c, d: e\"\nf: 'g: [h, i]'\n":  4,
		"# a: b, c: d\ne: f # g: h\n":          2,
		"a: |\n  b: c\n  - [d, e]\nf: g, h\n":  4,
		"a: b\n  - c\n  'd\ne: http://f:1/g\n": 4,
		"a: 1\n---\n[1, 2]\n---\nb: 2\n":       3,
	} {
		if got := leastNodes(text); got != want {
			t.Errorf("%q: %d nodes, want %d", text, got, want)
		}
	}
}

func TestPackingKeepsComments(t *testing.T) {
	const text = "# head\na: [1, \"\"] # line\nb:\n    # inner\n    - !t {}\n"
	var doc yaml.Node
	if err := yaml.Unmarshal([]byte(text), &doc); err != nil {
		t.Fatal(err)
	}
	packed := new(Packer).Pack(doc.Content[0])
	got, err := yaml.Marshal(Resolve(packed))
	if !IsPacked(packed) || err != nil || string(got) != text {
		t.Errorf("got %v:\n%s", err, got)
	}
}

func TestALongListKeepsTheCommentAboveIt(t *testing.T) {
	const text = "items:\n    # first\n    - x: 1\n    - x: 2\n"
	for doc, err := range documents("f", text, []string{"items"}, 1) {
		if err != nil {
			t.Fatal(err)
		}
		first := Items(Child(doc.Content[0], "items"))[0]
		if got := Resolve(first).HeadComment; !IsPacked(first) || got != "# first" {
			t.Errorf("the comment is %q", got)
		}
	}
}

func TestOnlyATextWhoseNodesCannotFitIsRefused(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	memory.Watch(ended, nil) // measures, but starts no watching
	entries := strings.Repeat("  - {a: 1, b: 2, padding: "+strings.Repeat("x", 10)+"}\n", 20_000)
	var loaded runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&loaded)
	limits.Memory.Set(int64(loaded.HeapAlloc)*5/4 + 10<<20) // the nodes take twice as much, and packed half
	defer limits.Memory.Set(0)
	for head, wantRefused := range map[string]bool{"other:\n": true, "items:\n": false, "other: |\n": false} {
		for _, err := range documents("f", head+entries, []string{"items"}, 10_000) {
			if refused := err != nil && strings.HasPrefix(err.Error(), "f: out of memory: parsing it needs about"); refused != wantRefused {
				t.Errorf("under %q: %v", head, err)
			}
		}
	}
}
