package upgrade

import (
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// This file edits YAML. A new node takes the position of the one that it stands for, so that errors point into the user's file.

// mappingAt returns the mapping at a path of keys, or nil.
func mappingAt(n *yaml.Node, keys ...string) *yaml.Node {
	n = decode.Child(n, keys...)
	if n == nil || decode.Resolve(n).Kind != yaml.MappingNode {
		return nil
	}
	return decode.Resolve(n)
}

// take removes the field at a path of keys, and returns its value or nil.
func take(n *yaml.Node, keys ...string) *yaml.Node {
	last := len(keys) - 1
	parent := mappingAt(n, keys[:last]...)
	if parent == nil {
		return nil
	}
	for i := 0; i+1 < len(parent.Content); i += 2 {
		if parent.Content[i].Value == keys[last] {
			value := parent.Content[i+1]
			parent.Content = slices.Delete(slices.Clone(parent.Content), i, i+2)
			return value
		}
	}
	return nil
}

// put adds a field to a mapping.
func put(mapping *yaml.Node, key string, value *yaml.Node) {
	mapping.Content = append(slices.Clip(mapping.Content), scalar(value, key), value)
}

// appendTo adds a flat mapping to the list under a key of another, unless the list has it. It makes that list if need be.
func appendTo(mapping *yaml.Node, key string, entry *yaml.Node) {
	list := decode.Child(mapping, key)
	if list == nil {
		list = &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq", Line: entry.Line, Column: entry.Column}
		put(mapping, key, list)
	}
	isListed := func(other *yaml.Node) bool { return slices.EqualFunc(other.Content, entry.Content, hasSameValue) }
	if !slices.ContainsFunc(list.Content, isListed) {
		list.Content = append(slices.Clip(list.Content), entry)
	}
}

func hasSameValue(a, b *yaml.Node) bool { return a.Value == b.Value }

func scalar(at *yaml.Node, text string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text, Line: at.Line, Column: at.Column}
}

// mappingOf returns a mapping on one line, with those pairs of a key and a value whose value is not empty.
func mappingOf(at *yaml.Node, pairs ...string) *yaml.Node {
	n := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Style: yaml.FlowStyle, Line: at.Line, Column: at.Column}
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			put(n, pair[0], scalar(at, pair[1]))
		}
	}
	return n
}

// moveTo gives a node and all below it the position of another.
func moveTo(n, at *yaml.Node) {
	n.Line, n.Column = at.Line, at.Column
	for _, child := range n.Content {
		moveTo(child, at)
	}
}
