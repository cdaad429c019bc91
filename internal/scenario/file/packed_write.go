package file

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/decode"
	"gopkg.in/yaml.v3"
)

// packedWriter writes a packed parameter as YAML in the layout of its scheduler.
type packedWriter struct {
	*packed
	// place, if set, receives each name and value, and the node that it was read from or nil.
	place func(n, origin *yaml.Node)
}

// encodePacked replaces the text of packed parameters in the mapping of a policy by YAML. It
// reports whether there was any. A text that is empty or malformed stays as it is.
func encodePacked(policy *yaml.Node) (changed bool) {
	name := decode.Child(policy, "name").Value
	for i := 0; i < len(policy.Content); i += 2 {
		param := packedParam(name, policy.Content[i].Value)
		if param == nil {
			continue
		}
		p, err := unpack(param.Packing.Form, policy.Content[i+1].Value)
		if err == nil && strings.Trim(p.text(), "; ") != "" {
			policy.Content[i+1], changed = packedWriter{packed: p}.node(), true
		}
	}
	return changed
}

func (w packedWriter) node() *yaml.Node {
	list := &yaml.Node{Kind: yaml.SequenceNode}
	switch w.form {
	case clauses.Pairs, clauses.SpacedPairs:
		return w.addArguments(&yaml.Node{Kind: yaml.MappingNode}, w.groups[0][0])
	case clauses.Names:
		for _, c := range w.groups[0] {
			list.Content = append(list.Content, w.placed(nameNode(c.Name), setting{c, ""}))
		}
		return flow(list)
	case clauses.Tiers:
		for _, plugins := range w.groups {
			tier := &yaml.Node{Kind: yaml.MappingNode}
			w.addEntries(childOf(tier, "plugins", yaml.SequenceNode), plugins)
			list.Content = append(list.Content, tier)
		}
	case clauses.QueueTree:
		w.addTree(list, "", w.groups[0])
	default:
		w.addEntries(list, w.groups[0])
	}
	return list
}

func (w packedWriter) placed(n *yaml.Node, s setting) *yaml.Node {
	if w.place != nil {
		w.place(n, w.origins[s])
	}
	return n
}

func (w packedWriter) addEntries(list *yaml.Node, entries []*clauses.Clause) {
	for _, c := range entries {
		list.Content = append(list.Content, w.entry(c, c.Name))
	}
}

// addTree adds the leading children of parent to a list, and returns the other queues. It nests a
// queue only directly after its parent's subtree began, because the order of queues breaks ties.
// The top level takes any queue, by its whole path.
func (w packedWriter) addTree(list *yaml.Node, parent string, queues []*clauses.Clause) []*clauses.Clause {
	for len(queues) > 0 {
		c, name := queues[0], queues[0].Name
		if parent != "" {
			var below bool
			name, below = strings.CutPrefix(name, parent+".")
			if !below || name == "" || strings.Contains(name, ".") {
				break
			}
		}
		entry, children := w.entry(c, name), &yaml.Node{Kind: yaml.SequenceNode}
		queues = w.addTree(children, c.Name, queues[1:])
		if len(children.Content) > 0 {
			entry.Style = 0
			entry.Content = append(entry.Content, nameNode("queues"), children)
		}
		list.Content = append(list.Content, entry)
	}
	return queues
}

func (w packedWriter) entry(c *clauses.Clause, name string) *yaml.Node {
	fields := []*yaml.Node{nameNode("name"), w.placed(nameNode(name), setting{c, ""})}
	return w.addArguments(&yaml.Node{Kind: yaml.MappingNode, Content: fields}, c)
}

func (w packedWriter) addArguments(entry *yaml.Node, c *clauses.Clause) *yaml.Node {
	for _, key := range c.Keys() {
		keys, into := nestedKeys(w.form, key), entry
		for _, section := range keys[:len(keys)-1] {
			into = flow(childOf(into, section, yaml.MappingNode))
		}
		value := w.placed(&yaml.Node{Kind: yaml.ScalarNode, Value: c.Text(key)}, setting{c, key})
		into.Content = append(into.Content, nameNode(keys[len(keys)-1]), value)
	}
	return flow(entry)
}

// childOf returns the list or mapping under a key, and adds an empty one if there is none.
func childOf(mapping *yaml.Node, key string, kind yaml.Kind) *yaml.Node {
	for pair := range slices.Chunk(mapping.Content, 2) {
		if pair[0].Value == key && pair[1].Kind == kind {
			return pair[1]
		}
	}
	child := &yaml.Node{Kind: kind}
	mapping.Content = append(mapping.Content, nameNode(key), child)
	return child
}
