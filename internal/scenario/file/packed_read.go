package file

import (
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/decode"
	"gopkg.in/yaml.v3"
)

// maxNesting bounds the depth of a packed parameter, because an alias may contain itself.
const maxNesting = 64

// packedReader reads the YAML form of a packed parameter. It stops at the first error.
type packedReader struct {
	*Decoder
	*packed
	before int // errors that the decoder had at the start
}

func (d *Decoder) packedReader(p *packed) *packedReader {
	return &packedReader{Decoder: d, packed: p, before: d.Errs.Len()}
}

func (r *packedReader) failed() bool { return r.Errs.Len() > r.before || r.Errs.Full() }

// readPacked reads a list or a mapping. It returns nil after an error.
func (d *Decoder) readPacked(form clauses.Form, n *yaml.Node) *packed {
	p, _ := unpack(form, "") // the empty text is valid in every form
	r := d.packedReader(p)
	r.enter(n, func(n *yaml.Node) {
		switch {
		case form.IsPairs():
			r.arguments(p.groups[0][0], "", n)
		case form == clauses.Tiers:
			r.tiers(n)
		case form == clauses.Names && n.Kind != yaml.SequenceNode:
			r.Fail(n, "expected a list of names, got %s", decode.Describe(n))
		default:
			r.entries(0, "", n)
		}
	})
	if r.failed() {
		return nil
	}
	return p
}

// packedField decodes a policy's parameter that is written as a list or a mapping into params. It
// reports false for any other field.
func (d *Decoder) packedField(policy, key, value *yaml.Node, params reflect.Value) bool {
	name := decode.Child(policy, "name")
	if name == nil || decode.Resolve(value).Kind == yaml.ScalarNode {
		return false
	}
	param := packedParam(name.Value, key.Value)
	if param == nil {
		return false
	}
	d.Entry(key, params, func(v reflect.Value) bool {
		p := d.readPacked(param.Packing.Form, value)
		if p != nil {
			v.SetString(p.text())
		}
		return true
	})
	return true
}

// enter calls read with the target of n, within the limits on aliases and nesting.
func (r *packedReader) enter(n *yaml.Node, read func(*yaml.Node)) {
	switch {
	case r.failed():
	case len(r.Path) > maxNesting:
		r.Fail(n, "nested too deeply: expected at most %d levels", maxNesting)
	default:
		r.Value(n, reflect.Value{}, func(n *yaml.Node, _ reflect.Value) { read(n) })
	}
}

func (r *packedReader) eachItem(list *yaml.Node, read func(*yaml.Node)) {
	for i, item := range list.Content {
		r.Step(i, func() { r.enter(item, read) })
	}
}

// word returns a scalar that the parameter's text can hold without changing its meaning.
func (r *packedReader) word(n *yaml.Node, what string) string {
	if strings.ContainsFunc(r.scalar(n, what), clauses.IsSyntax) && !r.failed() {
		r.Fail(n, "%s: expected %s without spaces, commas, semicolons, parentheses or =", decode.Quote(n.Value), what)
	}
	return n.Value
}

// entryName returns a word, or any name of a queue that has a body. Without one, a(weight=2) is a mistake and no name.
func (r *packedReader) entryName(n, body *yaml.Node) string {
	isQueue := r.form == clauses.Queues || r.form == clauses.QueueTree
	if isQueue && body != nil {
		return r.scalar(n, "a name")
	}
	return r.word(n, "a name")
}

func (r *packedReader) scalar(n *yaml.Node, what string) string {
	switch {
	case r.failed():
	case n.Kind != yaml.ScalarNode:
		r.Fail(n, "expected %s, got %s", what, decode.Describe(n))
	case decode.IsNull(n) || n.Value == "":
		r.Fail(n, "empty: expected %s, or leave it out", what)
	}
	return n.Value
}

func (r *packedReader) tiers(n *yaml.Node) {
	if n.Kind != yaml.SequenceNode {
		r.Fail(n, "expected a list of tiers, as in [{plugins: [priority, gang]}], got %s", decode.Describe(n))
		return
	}
	r.groups = nil
	r.eachItem(n, func(tier *yaml.Node) {
		r.groups = append(r.groups, nil)
		r.tier(len(r.groups)-1, tier)
	})
	if !r.failed() && len(r.settings()) == 0 {
		r.Fail(n, "no plugin is listed: expected at least one, or leave tiers out for the default")
	}
}

// tier reads {plugins: LIST}, or the list alone.
func (r *packedReader) tier(group int, n *yaml.Node) {
	plugins := decode.Child(n, "plugins")
	switch {
	case n.Kind == yaml.SequenceNode:
		r.entries(group, "", n)
	case plugins != nil && len(n.Content) == 2:
		r.Step("plugins", func() { r.enter(n.Content[1], func(n *yaml.Node) { r.entries(group, "", n) }) })
	default:
		r.Fail(n, "expected a tier with the one field plugins, as in {plugins: [priority, gang]}")
	}
}

// entries reads a list of names or of mappings with a name, or a mapping from names to settings.
// parent is the path of the enclosing queue in a tree, or empty.
func (r *packedReader) entries(group int, parent string, n *yaml.Node) {
	switch n.Kind {
	case yaml.MappingNode:
		r.EachField(n, func(name, body *yaml.Node) {
			r.enter(body, func(body *yaml.Node) { r.entry(group, parent, name, body) })
		})
	case yaml.SequenceNode:
		r.eachItem(n, func(item *yaml.Node) {
			name := decode.Child(item, "name")
			switch {
			case item.Kind != yaml.MappingNode || r.form == clauses.Names:
				r.entry(group, parent, item, nil)
			case name == nil:
				r.Missing(item, "name", "a name, as in {name: NAME, KEY: VALUE}")
			default:
				r.entry(group, parent, name, item)
			}
		})
	default:
		r.Fail(n, "expected a list, got %s", decode.Describe(n))
	}
}

// entry appends a clause, followed by those of its child queues. body may be nil.
func (r *packedReader) entry(group int, parent string, name, body *yaml.Node) {
	c := &clauses.Clause{Name: r.entryName(name, body)}
	if r.form == clauses.QueueTree && !r.failed() {
		if parent != "" && strings.Contains(c.Name, ".") {
			r.Fail(name, "%s: expected a name without dots below %s: nest the queues, "+
				"or list the whole path at the top", decode.Quote(c.Name), parent)
		}
		c.Name = queuePath(parent, c.Name)
	}
	r.groups[group] = append(r.groups[group], c)
	r.origins[setting{c, ""}] = name
	// File.Source writes a missing value in a flow mapping as an empty string.
	isEmpty := decode.IsNull(body) || body.Kind == yaml.ScalarNode && body.Value == ""
	if r.failed() || isEmpty {
		return
	}
	if body.Kind != yaml.MappingNode {
		r.Fail(body, "expected a mapping with the settings of %s, got %s", c.Name, decode.Describe(body))
		return
	}
	hasChildren := r.form == clauses.QueueTree && decode.Child(body, "queues") != nil
	r.EachField(body, func(key, value *yaml.Node) {
		r.enter(value, func(value *yaml.Node) {
			switch {
			case key.Value == "name" && value.Value != name.Value:
				r.Fail(value, "the entry is named %s already: remove this name", decode.Quote(name.Value))
			case key.Value == "name":
			case hasChildren && key.Value == "queues":
				r.entries(group, c.Name, value)
			case hasChildren && key.Value == "parent" && value.Value == "true": // implied by the children
			default:
				r.argument(c, r.word(key, "a key"), value)
			}
		})
	})
}

// queuePath returns the full path of a queue. As in YuniKorn, root may be left out at the top.
func queuePath(parent, name string) string {
	switch {
	case parent != "":
		return parent + "." + name
	case name == "root" || strings.HasPrefix(name, "root."):
		return name
	}
	return "root." + name
}

// arguments reads the fields of a mapping, whose keys continue the dotted key above.
func (r *packedReader) arguments(c *clauses.Clause, above string, n *yaml.Node) {
	if n.Kind != yaml.MappingNode {
		r.Fail(n, "expected a mapping of keys and values, got %s", decode.Describe(n))
		return
	}
	r.EachField(n, func(key, value *yaml.Node) {
		dotted := strings.TrimPrefix(above+"."+r.word(key, "a key"), ".")
		r.enter(value, func(value *yaml.Node) { r.argument(c, dotted, value) })
	})
}

// argument reads one value, or a mapping of them, under a dotted key.
func (r *packedReader) argument(c *clauses.Clause, dotted string, n *yaml.Node) {
	key := flatKey(r.form, dotted)
	isGroup := key == "" || slices.Contains(limitKeys, key)
	if isGroup || n.Kind == yaml.MappingNode && !r.form.IsPairs() {
		r.arguments(c, dotted, n)
		return
	}
	value := r.word(n, "a value")
	if c.Text(key) != "" && !r.failed() {
		r.Fail(n, "%s is given a second time: remove one", key)
	}
	c.Set(key, value)
	r.origins[setting{c, key}] = n
}
