package manifests

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A difference is one field, item or object in which two versions differ.
type difference struct {
	key           objectKey
	path          path // empty for a whole object
	before, after any  // nil where it is absent
}

// A path leads from an object to a value. Each step is a field's name, an itemName or a position in a list.
type path []any

// itemName selects an item of a list by nameOfItem.
type itemName string

func (p path) to(step any) path { return append(slices.Clip(p), step) }

// last returns nil for the path of a whole object.
func (p path) last() any {
	if len(p) == 0 {
		return nil
	}
	return p[len(p)-1]
}

// holder returns the field whose mapping has the last step as a key, or "".
func (p path) holder() string {
	_, isKey := p.last().(string)
	if !isKey {
		return ""
	}
	field, _ := p[:len(p)-1].last().(string)
	return field
}

func (p path) withoutItems() path {
	return lists.Filter(p, func(step any) bool {
		_, isField := step.(string)
		return isField
	})
}

// in returns the value to which a path of fields and named items leads, or nil.
func (p path) in(v any) any {
	for _, step := range p {
		if listAt(v) != nil {
			_, v = byName(listAt(v))
		}
		v = valueAt(v, fmt.Sprint(step))
	}
	return v
}

// String writes a path as spec.flavors[a100].name.
func (p path) String() string {
	var b strings.Builder
	for _, step := range p {
		if field, isField := step.(string); isField {
			b.WriteString("." + field)
		} else {
			fmt.Fprintf(&b, "[%v]", step)
		}
	}
	return strings.TrimPrefix(b.String(), ".")
}

func differences(before, after *Set) (all []difference) {
	either := lists.Merged(before.objects, after.objects)
	for _, key := range sortedKeys(either) {
		switch a, b := before.objects[key], after.objects[key]; {
		case a == nil:
			all = append(all, difference{key: key, after: b.body})
		case b == nil:
			all = append(all, difference{key: key, before: a.body})
		default:
			all = append(all, difference{key: key, before: a.body, after: b.body}.split()...)
		}
	}
	return all
}

// presenceMatters matches the fields that mean something even if they are empty.
var presenceMatters = regexp.MustCompile(`([nN]amespaceSelector|labelSelector|podSelector|labelMatch|filtering\.bypassNamespaces|` +
	`waitForPodsReady|admissionFairSharing|(^|yaml\.)fairSharing)$`)

// split returns the smallest differences within two values, and none if they mean the same.
func (d difference) split() []difference {
	field := d.path.String()
	if value, has := defaults[d.key.kind+"."+field]; has {
		d.before, d.after = orDefault(d.before, value), orDefault(d.after, value)
	}
	isOneSided := d.before == nil || d.after == nil
	listBefore, wasList := orDefault(d.before, []any{}).([]any)
	listAfter, isList := orDefault(d.after, []any{}).([]any)
	mapBefore, mapAfter := mappingOf(orDefault(d.before, fields{})), mappingOf(orDefault(d.after, fields{}))
	_, isDocument := orDefault(d.before, d.after).(embedded)
	switch {
	case field == "metadata.uid", field == "metadata.namespace": // the key has the namespace
		return nil
	case isOneSided && (isDocument || presenceMatters.MatchString(field) || strings.HasSuffix(field, "]")):
		return []difference{d}
	case mapBefore != nil && mapAfter != nil:
		return d.splitMappings(mapBefore, mapAfter)
	case wasList && isList:
		return d.splitLists(listBefore, listAfter)
	case sameValue(d.path, d.before, d.after):
		return nil
	}
	return []difference{d}
}

func orDefault(v, otherwise any) any {
	if v == nil {
		return otherwise
	}
	return v
}

func (d difference) at(step, before, after any) []difference {
	if before == nil && after == nil {
		return nil
	}
	return difference{d.key, d.path.to(step), before, after}.split()
}

func (d difference) splitMappings(before, after fields) (parts []difference) {
	either := lists.Merged(before, after)
	for _, name := range slices.Sorted(maps.Keys(either)) {
		parts = append(parts, d.at(name, before[name], after[name])...)
	}
	return parts
}

// splitLists pairs the items by name if they have names and keep their order, and else by position.
func (d difference) splitLists(before, after []any) (parts []difference) {
	namesBefore, itemsBefore := byName(before)
	namesAfter, itemsAfter := byName(after)
	areNamed := len(itemsBefore) == len(before) && len(itemsAfter) == len(after)
	inBoth := func(name string) bool { return itemsBefore[name] != nil && itemsAfter[name] != nil }
	switch {
	case areNamed && slices.Equal(lists.Filter(namesBefore, inBoth), lists.Filter(namesAfter, inBoth)):
		for _, name := range lists.Distinct(slices.Concat(namesBefore, namesAfter)) {
			parts = append(parts, d.at(itemName(name), itemsBefore[name], itemsAfter[name])...)
		}
	case !areNamed && len(before) == len(after):
		for i := range before {
			parts = append(parts, d.at(i, before[i], after[i])...)
		}
	default:
		parts = []difference{d}
	}
	return parts
}

func byName(list []any) (names []string, items fields) {
	items = fields{}
	for _, item := range list {
		if name := nameOfItem(item); name != "" {
			names, items[name] = append(names, name), item
		}
	}
	return names, items
}

// with returns the objects after some differences. It shares all that stays the same.
func (s *Set) with(changes []difference) map[objectKey]*object {
	objects := maps.Clone(s.objects)
	for _, d := range changes {
		value := d.after
		if len(d.path) > 0 {
			value = replaced(objects[d.key].body, d.path, value)
		}
		objects[d.key] = &object{body: mappingOf(value)}
		if value == nil {
			delete(objects, d.key)
		}
	}
	return objects
}

// cloned returns a copy of a value that shares nothing with it.
func cloned(v any) any {
	switch v := v.(type) {
	case []any:
		return append([]any{}, lists.Map(v, cloned)...)
	case embedded:
		return embedded(mappingOf(cloned(fields(v))))
	case fields:
		out := make(fields, len(v))
		for key, value := range v {
			out[key] = cloned(value)
		}
		return out
	}
	return v
}

// replaced returns a copy of v with a value at a path. A nil value removes what is there.
func replaced(v any, p path, value any) any {
	if len(p) == 0 {
		return value
	}
	if field, isField := p[0].(string); isField {
		out := fields{}
		maps.Copy(out, mappingOf(v))
		out[field] = replaced(out[field], p[1:], value)
		if out[field] == nil {
			delete(out, field)
		}
		if _, isEmbedded := v.(embedded); isEmbedded {
			return embedded(out)
		}
		return out
	}
	list, _ := v.([]any)
	at, isPosition := p[0].(int)
	if !isPosition {
		at = slices.IndexFunc(list, func(item any) bool { return itemName(nameOfItem(item)) == p[0] })
	}
	list = slices.Clone(list)
	if at < 0 {
		at, list = len(list), append(list, nil)
	}
	list[at] = replaced(list[at], p[1:], value)
	return slices.DeleteFunc(list, func(item any) bool { return item == nil })
}
