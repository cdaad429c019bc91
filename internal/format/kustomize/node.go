package kustomize

import (
	"errors"
	"io"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// A Node is a mapping in a YAML document. Its edits keep the comments and the order of the rest. A value that is
// given as YAML must be valid.
type Node struct{ n *yaml.Node }

// Parse reports whether a text is one mapping that can be edited. With anchors, an edit could change other places.
func Parse(text string) (Node, bool) {
	var document yaml.Node
	d := yaml.NewDecoder(strings.NewReader(text))
	if d.Decode(&document) != nil || !errors.Is(d.Decode(new(yaml.Node)), io.EOF) {
		return Node{}, false
	}
	root := document.Content[0]
	root.HeadComment = document.HeadComment
	return Node{root}, root.Kind == yaml.MappingNode && !hasAnchor(root) && !strings.Contains(text, Redacted)
}

func hasAnchor(n *yaml.Node) bool { return n.Anchor != "" || slices.ContainsFunc(n.Content, hasAnchor) }

func mustParse(value string) Node {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(value), &document); err != nil {
		panic(err)
	}
	restyle(&document)
	return Node{document.Content[0]}
}

// restyle turns JSON into the block style of manifests.
func restyle(n *yaml.Node) {
	n.Style = 0
	if n.Kind == yaml.ScalarNode && n.Tag == "!!str" {
		*n = *textNode(n.Value)
	}
	for _, child := range n.Content {
		restyle(child)
	}
}

// textNode also quotes words such as "no", which Kubernetes would read as booleans.
func textNode(text string) *yaml.Node {
	n := &yaml.Node{}
	n.SetString(text)
	if slices.Contains([]string{"y", "n", "yes", "no", "on", "off"}, strings.ToLower(text)) {
		n.Style = yaml.DoubleQuotedStyle
	}
	return n
}

// String returns the node as YAML.
func (m Node) String() string {
	var b strings.Builder
	e := yaml.NewEncoder(&b)
	e.SetIndent(2)
	if err := errors.Join(e.Encode(m.n), e.Close()); err != nil {
		panic(err) // the decoder made the nodes
	}
	return b.String()
}

// find returns the position of a key's value, or -1.
func (m Node) find(key string) int {
	for i := 0; i+1 < len(m.n.Content); i += 2 {
		if m.n.Content[i].Value == key {
			return i + 1
		}
	}
	return -1
}

func (m Node) get(key string) *yaml.Node {
	if at := m.find(key); at >= 0 && m.n.Content[at].Tag != "!!null" {
		return m.n.Content[at]
	}
	return &yaml.Node{}
}

func (m Node) put(key string, value *yaml.Node) {
	if at := m.find(key); at >= 0 {
		m.n.Content[at] = value
	} else {
		m.n.Content = append(m.n.Content, textNode(key), value)
	}
}

// Text returns a scalar, or "".
func (m Node) Text(key string) string { return m.get(key).Value }

// Set gives a key a value in YAML.
func (m Node) Set(key, value string) { m.put(key, mustParse(value).n) }

// SetText gives a key a string.
func (m Node) SetText(key, text string) { m.put(key, textNode(text)) }

// Delete removes a key, if it is there.
func (m Node) Delete(key string) {
	if at := m.find(key); at >= 0 {
		m.n.Content = slices.Delete(m.n.Content, at-1, at+1)
	}
}

// At returns the mapping that some keys lead to, and creates it if need be.
func (m Node) At(keys ...string) Node {
	for _, key := range keys {
		if m.get(key).Kind != yaml.MappingNode {
			m.Set(key, "{}")
		}
		m = Node{m.get(key)}
	}
	return m
}

// Items returns the mappings of a list.
func (m Node) Items(key string) (items []Node) {
	for _, n := range m.get(key).Content {
		if n.Kind == yaml.MappingNode {
			items = append(items, Node{n})
		}
	}
	return items
}

// Append adds a value in YAML to a list, which it creates if need be.
func (m Node) Append(key, value string) Node {
	if m.get(key).Kind != yaml.SequenceNode {
		m.Set(key, "[]")
	}
	list, item := m.get(key), mustParse(value)
	list.Content = append(list.Content, item.n)
	return item
}

// Named returns the item of a list that has a name, in any case, and whether there is one.
func (m Node) Named(key, name string) (Node, bool) {
	for _, item := range m.Items(key) {
		if strings.EqualFold(item.Text("name"), name) {
			return item, true
		}
	}
	return Node{}, false
}
