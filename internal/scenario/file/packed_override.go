package file

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/policies"
	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// descendPacked applies an override whose path leads into a packed parameter of a policy, and
// reports whether it does. The parameter may be text, YAML or absent; afterwards it is YAML.
func (l *overrider) descendPacked(policy *yaml.Node, above decode.Path, steps []step) bool {
	name := decode.Child(policy, "name")
	if name == nil || len(steps) < 2 {
		return false
	}
	param := packedParam(name.Value, steps[0].Name)
	if param == nil {
		return false
	}
	l.Path = above.To(param.Name)
	defer func() { l.Path = nil }()
	old := decode.Child(policy, param.Name)
	p := l.currentValue(param, old)
	if p == nil {
		return true
	}
	e := packedEditor{l.packedReader(p), l}
	e.edit(steps[1:])
	if !e.failed() {
		l.value = l.packedNode(p, old)
		l.descendKey(policy, param.Name, reflect.TypeFor[string](), above, steps[:1])
	}
	return true
}

// currentValue reads a parameter's node, or its default if n is nil. It returns nil after an error.
func (l *overrider) currentValue(param *policies.Param, n *yaml.Node) *packed {
	if n != nil && n.Kind != yaml.ScalarNode {
		return l.readPacked(param.Packing.Form, n)
	}
	given := param.Default
	if n != nil {
		given = n.Value
	}
	p, err := unpack(param.Packing.Form, cmp.Or(given, param.Packing.Empty))
	if err != nil {
		l.Fail(n, "%v", err) // defaults are valid, so n is set
		return nil
	}
	return p
}

// packedNode writes a parameter so that errors still point to where each setting was written.
func (l *overrider) packedNode(p *packed, old *yaml.Node) *yaml.Node {
	whole := cmp.Or(old, l.value)
	place := func(n, origin *yaml.Node) {
		if _, placed := l.File.foreign[n]; !placed {
			origin = cmp.Or(origin, whole)
			n.Line, n.Column, l.File.foreign[n] = origin.Line, origin.Column, l.File.nameOf(origin)
		}
	}
	n := packedWriter{p, place}.node()
	visit(n, func(n *yaml.Node) { place(n, nil) })
	return n
}

// packedEditor stores the value of an override in a packed parameter.
type packedEditor struct {
	*packedReader
	override *overrider
}

func (e packedEditor) edit(steps []step) {
	switch {
	case e.form.IsPairs():
		e.editArgument(e.groups[0][0], steps)
	case e.form == clauses.Tiers:
		e.editTiers(steps)
	case e.form == clauses.QueueTree:
		e.editTree(steps)
	default:
		e.editEntry(0, steps[0].Name, steps[1:])
	}
}

func (e packedEditor) names(group int) []string {
	return lists.Map(e.groups[group], func(c *clauses.Clause) string { return c.Name })
}

// editTiers follows tiers[1].plugins[binpack] or, as each plugin is listed once, tiers[binpack].
func (e packedEditor) editTiers(steps []step) {
	tier, err := strconv.Atoi(steps[0].Name)
	if err != nil {
		var all []string
		for tier := range e.groups {
			if slices.Contains(e.names(tier), steps[0].Name) {
				e.editEntry(tier, steps[0].Name, steps[1:])
				return
			}
			all = append(all, e.names(tier)...)
		}
		e.override.failPath("no tier has the plugin %s: expected one of %s, or add it with tiers[%d].plugins[%s]={}%s",
			steps[0].Name, strings.Join(all, ", "), len(e.groups)-1, steps[0].Name, text.Hint(steps[0].Name, all))
		return
	}
	if tier < 0 || tier >= len(e.groups) {
		e.override.failPath("there is no tier %d: expected %s", tier, entries(make([]string, len(e.groups))))
		return
	}
	steps = steps[1:]
	if len(steps) > 0 && steps[0].Name == "plugins" {
		steps = steps[1:]
	}
	switch {
	case len(steps) > 0:
		e.editEntry(tier, steps[0].Name, steps[1:])
	case decode.IsNull(e.override.value):
		e.groups = slices.Delete(e.groups, tier, tier+1)
	default:
		e.groups[tier] = nil
		e.enter(e.override.value, func(n *yaml.Node) { e.tier(tier, n) })
	}
}

// editTree follows queues[root.lab.vision], queues[root].queues[lab].queues[vision], or the end of
// a path, as in queues[vision], if only one queue has it.
func (e packedEditor) editTree(steps []step) {
	names := e.names(0)
	name, rest := steps[0].Name, steps[1:]
	for len(rest) > 0 {
		continuesPath := !steps[0].bracket && (name == "root" && e.isScenarioQueue(rest[0].Name) ||
			slices.ContainsFunc(names, func(q string) bool { return isWithin(q, queuePath("", name+"."+rest[0].Name)) }))
		if continuesPath {
			name, rest = name+"."+rest[0].Name, rest[1:]
		} else if len(rest) > 1 && rest[0].Name == "queues" {
			name, rest = name+"."+rest[1].Name, rest[2:]
		} else {
			break
		}
	}
	full := queuePath("", name)
	matches := slices.DeleteFunc(slices.Clone(names), func(q string) bool { return !strings.HasSuffix(q, "."+name) })
	switch {
	case slices.Contains(names, full) || len(matches) == 0:
		e.editEntry(0, full, rest)
	case len(matches) == 1:
		e.editEntry(0, matches[0], rest)
	default:
		e.override.failPath("%s matches %d queues: expected one of %s", name, len(matches), strings.Join(matches, ", "))
	}
}

// isWithin reports whether a dotted path is another or lies below it.
func isWithin(path, ancestor string) bool { return strings.HasPrefix(path+".", ancestor+".") }

// editEntry changes the entry with a name or, outside a tree, a position. An override of a whole
// entry may add it.
func (e packedEditor) editEntry(group int, name string, steps []step) {
	names := e.names(group)
	i := slices.Index(names, name)
	position, err := strconv.Atoi(name)
	isPosition := i < 0 && err == nil && !e.isScenarioQueue(name)
	if isPosition && position >= 0 && position < len(names) {
		i = position
	}
	adds := len(steps) == 0 && !isPosition && !decode.IsNull(e.override.value) && e.form != clauses.Names
	switch {
	case e.form == clauses.Names && len(steps) > 0:
		e.override.failPath("%s is a list of names: there is nothing below %s", e.Path, name)
	case i >= 0 && len(steps) > 0:
		e.editArgument(e.groups[group][i], steps)
	case i >= 0:
		e.replaceEntry(group, i)
	case adds:
		e.groups[group] = append(e.groups[group], &clauses.Clause{Name: name})
		e.replaceEntry(group, len(names))
	case len(steps) > 0 && e.isScenarioQueue(name):
		// The queue's settings were derived from its quota. All but the overridden one must stay so.
		c := &clauses.Clause{Name: name}
		c.Set(clauses.FromQuota, true)
		e.groups[group] = append(e.groups[group], c)
		e.editArgument(c, steps)
	default:
		e.failNoEntry(name, names)
	}
}

func (e packedEditor) failNoEntry(name string, names []string) {
	for _, q := range e.scenarioQueues() {
		listed := slices.ContainsFunc(names, func(n string) bool { return strings.HasSuffix("."+n, "."+q) })
		if !listed {
			names = append(names, q)
		}
	}
	remedy := ", or add it as a whole, as in " + Entry(name) + "={}"
	if e.form == clauses.Names {
		remedy = ", or set the whole list"
	}
	e.override.failPath("%s has no entry %s: expected one of %s%s%s", e.Path, name,
		strings.Join(names, ", "), remedy, text.Hint(name, names))
}

// scenarioQueues returns the names of the scenario's queues if the parameter lists queues.
func (e packedEditor) scenarioQueues() (names []string) {
	if e.form != clauses.Queues && e.form != clauses.QueueTree {
		return nil
	}
	for _, q := range decode.Items(decode.Child(e.File.root, "queues")) {
		names = append(names, EntryName(q))
	}
	if names == nil {
		return []string{DefaultQueue}
	}
	return names
}

func (e packedEditor) isScenarioQueue(name string) bool {
	if e.form == clauses.QueueTree {
		name = strings.TrimPrefix(name, "root.")
	}
	return slices.Contains(e.scenarioQueues(), name)
}

// replaceEntry replaces an entry by the override's value, or removes it. As in YAML, the children
// of a queue in a tree are part of it.
func (e packedEditor) replaceEntry(group, i int) {
	list, value := e.groups[group], decode.Resolve(e.override.value)
	name := list[i].Name
	isChild := func(c *clauses.Clause) bool { return e.form == clauses.QueueTree && isWithin(c.Name, name) }
	after := slices.DeleteFunc(slices.Clone(list[i+1:]), isChild)
	e.groups[group] = slices.DeleteFunc(list[:i], isChild)
	switch {
	case decode.IsNull(value):
	case value.Kind == yaml.ScalarNode && (e.form == clauses.Names || e.form == clauses.Tiers):
		e.entry(group, "", value, nil)
	case e.form == clauses.Names:
		e.Fail(value, "expected a name, got %s", decode.Describe(value))
	default:
		own := decode.Child(value, "name")
		if own == nil || e.form == clauses.QueueTree && strings.HasSuffix(name, "."+own.Value) {
			e.namedEntry(group, name, value)
		} else {
			e.entry(group, "", own, value)
		}
	}
	e.groups[group] = append(e.groups[group], after...)
}

// namedEntry appends an entry whose name comes from the override's path.
func (e packedEditor) namedEntry(group int, name string, body *yaml.Node) {
	parent := ""
	if cut := strings.LastIndex(name, "."); cut > 0 && e.form == clauses.QueueTree {
		parent, name = name[:cut], name[cut+1:]
	}
	e.entry(group, parent, e.override.newNode(yaml.ScalarNode, "!!str", name), body)
}

// editArgument sets or removes one argument, or all those below a key such as capability.
func (e packedEditor) editArgument(c *clauses.Clause, steps []step) {
	var keys []string
	for _, s := range steps {
		keys = append(keys, s.Name)
	}
	dotted := e.word(e.override.newNode(yaml.ScalarNode, "!!str", strings.Join(keys, ".")), "a key")
	key, value := flatKey(e.form, dotted), decode.Resolve(e.override.value)
	if !e.form.IsPairs() && (key == "name" || isWithin(key, "queues")) {
		e.override.failPath("%s is no setting of %s: set the whole entry instead", key, c.Name)
		return
	}
	// The key binpack.resources has a value of its own, and other keys continue it.
	replacesGroup := c.Text(key) == "" && (decode.IsNull(value) || value.Kind == yaml.MappingNode)
	for _, other := range c.Keys() {
		inGroup := isWithin(other, key) || dotted == "spec" || nestedKeys(e.form, other)[0] == dotted
		if other == key || replacesGroup && inGroup && other != clauses.FromQuota {
			c.Delete(other)
		}
	}
	if !decode.IsNull(value) {
		e.enter(e.override.value, func(n *yaml.Node) { e.argument(c, dotted, n) })
	}
}
