package scenario

import (
	"strings"
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Each value of the examples is made invalid in turn, and the error must point to it.
func TestErrorPositions(t *testing.T) {
	replaced := 0
	for _, example := range examples(t) {
		var doc yaml.Node
		if err := yaml.Unmarshal([]byte(example), &doc); err != nil {
			t.Fatal(err)
		}
		for _, n := range values(doc.Content[0], nil) {
			replaced++
			wrong := replaceAt(example, n)
			_, err := file.Parse("s.yaml", []byte(wrong))
			errs, ok := err.(decode.Errors)
			if !ok || errs[0].Line != n.Line || errs[0].Column != n.Column || errs[0].Field == "" {
				t.Errorf("%q in line %d, column %d: got %v", n.Value, n.Line, n.Column, err)
			}
		}
	}
	if replaced < 200 {
		t.Errorf("only %d values were replaced", replaced)
	}
}

// values returns the scalar values below a node.
func values(n *yaml.Node, found []*yaml.Node) []*yaml.Node {
	for i, c := range n.Content {
		switch {
		case n.Kind == yaml.MappingNode && i%2 == 1 && n.Content[i-1].Value == "fields": // those of workload.logged are any YAML
		case c.Kind != yaml.ScalarNode:
			found = values(c, found)
		case n.Kind == yaml.SequenceNode || i%2 == 1:
			found = append(found, c)
		}
	}
	return found
}

// replaceAt replaces a value in a text by a list of lists, which nothing accepts.
func replaceAt(text string, n *yaml.Node) string {
	lines := strings.Split(text, "\n")
	line := lines[n.Line-1]
	lines[n.Line-1] = line[:n.Column-1] + "[[]]" + strings.TrimPrefix(line[n.Column-1:], n.Value)
	return strings.Join(lines, "\n")
}

// A missing value gets the position of its nearest ancestor.
func TestFind(t *testing.T) {
	f, err := file.Parse("s.yaml", []byte(withHeader("queues:\n- {name: a, quota: {gpu: 8}}\n- &b\n  name: b\n  quota: {gpu: 8}\npolicies: [gang]")))
	if err != nil {
		t.Fatal(err)
	}
	tests := []struct {
		path         decode.Path
		line, column int
	}{
		{decode.At("queues"), 2, 1},
		{decode.At("queues", 0, "name"), 2, 10},
		{decode.At("queues", 0, "quota", "gpu"), 2, 26},
		{decode.At("queues", 0, "quota", "cpu"), 2, 20},
		{decode.At("queues", 1, "name"), 4, 9},
		{decode.At("queues", 7, "name"), 2, 1},
		{decode.At("policies", 0, "name"), 6, 12},
		{decode.At("nowhere", 3), 1, 1},
		{nil, 1, 1},
	}
	for _, tt := range tests {
		if n := f.Node(tt.path); n.Line != tt.line || n.Column != tt.column {
			t.Errorf("%s is at %d:%d, want %d:%d", tt.path, n.Line, n.Column, tt.line, tt.column)
		}
	}
}
