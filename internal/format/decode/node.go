package decode

import (
	"slices"

	"gopkg.in/yaml.v3"
)

// Resolve returns the target of an alias, the content of a packed node, and any other node, including
// nil, unchanged.
func Resolve(n *yaml.Node) *yaml.Node {
	for n != nil && n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	if IsPacked(n) {
		return unpack(n)
	}
	return n
}

// IsNull reports whether n is null, an alias of null, or nil.
func IsNull(n *yaml.Node) bool {
	if IsPacked(n) {
		return false
	}
	n = Resolve(n)
	return n == nil || n.Kind == yaml.ScalarNode && n.ShortTag() == "!!null"
}

// Describe names the content of n, for messages of the form "expected X, got Y".
func Describe(n *yaml.Node) string {
	switch {
	case n.Kind == yaml.MappingNode:
		return "a mapping"
	case n.Kind == yaml.SequenceNode:
		return "a list"
	case n.Kind == yaml.ScalarNode && n.ShortTag() == "!!str" && n.Style != 0:
		return "the string " + Quote(n.Value)
	}
	return Quote(n.Value)
}

// Member is one entry of a mapping.
type Member struct{ Key, Value *yaml.Node }

// Members returns the entries of a mapping, followed by the entries of its merge keys (<<) that it
// does not override. It returns nil if n is nil or not a mapping.
func Members(n *yaml.Node) []Member {
	if n == nil || n.Kind != yaml.MappingNode {
		return nil
	}
	const maxMergeDepth = 4
	out := make([]Member, 0, len(n.Content)/2)
	var merged []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].ShortTag() == "!!merge" {
			merged = append(merged, n.Content[i+1])
		} else {
			out = append(out, Member{n.Content[i], n.Content[i+1]})
		}
	}
	for _, from := range merged {
		out = merge(out, from, maxMergeDepth)
	}
	return out
}

func merge(out []Member, from *yaml.Node, depth int) []Member {
	switch from = Resolve(from); {
	case depth == 0:
	case from.Kind == yaml.SequenceNode:
		for _, c := range from.Content {
			out = merge(out, c, depth-1)
		}
	case from.Kind == yaml.MappingNode:
		for i := 0; i+1 < len(from.Content); i += 2 {
			key := from.Content[i]
			if key.ShortTag() == "!!merge" {
				out = merge(out, from.Content[i+1], depth-1)
			} else if !slices.ContainsFunc(out, func(m Member) bool { return m.Key.Value == key.Value }) {
				out = append(out, Member{key, from.Content[i+1]})
			}
		}
	}
	return out
}

// Child returns the value under a sequence of nested keys, with aliases resolved, or nil.
func Child(n *yaml.Node, keys ...string) *yaml.Node {
	for _, key := range keys {
		n = lookup(n, key)
	}
	return Resolve(n)
}

func lookup(n *yaml.Node, key string) *yaml.Node {
	if n = Resolve(n); n == nil || n.Kind != yaml.MappingNode {
		return nil
	}
	merges := false
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			return n.Content[i+1]
		}
		merges = merges || n.Content[i].ShortTag() == "!!merge"
	}
	if merges {
		for _, m := range Members(n) {
			if m.Key.Value == key {
				return m.Value
			}
		}
	}
	return nil
}

// Items returns the items of a list, or nil if n is nil or not a list.
func Items(n *yaml.Node) []*yaml.Node {
	if n = Resolve(n); n == nil || n.Kind != yaml.SequenceNode {
		return nil
	}
	return n.Content
}

// Find returns the node at p, which may be an alias, or else its nearest existing ancestor. The
// result is nil only if n is.
func Find(n *yaml.Node, p Path) *yaml.Node {
	for _, step := range p {
		var next *yaml.Node
		if key, ok := step.(string); ok {
			next = lookup(n, key)
		} else if i, ok := step.(int); ok && i < len(Items(n)) {
			next = Items(n)[i]
		}
		if next == nil {
			return Resolve(n)
		}
		n = next
	}
	return n
}
