package decode

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// MaxAliased bounds the values that one Walker reaches through aliases, so that a small file
// cannot expand to a huge one. Nesting needs no bound: it ends where the Go types do.
const MaxAliased = 100_000

// Walker descends YAML nodes and a Go value together. It continues after an error, so that one
// pass reports them all.
type Walker struct {
	Report func(n *yaml.Node, msg string) // receives each error while Path is at its value
	Path   Path

	aliasDepth int // aliases followed to reach the current value
	aliased    int // values reached through aliases so far
}

// Fail reports an error in the current value at the position of n.
func (w *Walker) Fail(n *yaml.Node, format string, args ...any) {
	w.Report(n, fmt.Sprintf(format, args...))
}

// Missing reports that the mapping n lacks a required field.
func (w *Walker) Missing(n *yaml.Node, field, expected string) {
	w.Step(field, func() { w.Fail(n, "missing: expected %s", expected) })
}

// Duplicate reports a key that repeats an earlier one.
func (w *Walker) Duplicate(key, first *yaml.Node) {
	w.Fail(key, "given a second time: the first is in line %d", first.Line)
}

// Step calls do with Path extended by a field name or a list index.
func (w *Walker) Step(to any, do func()) {
	w.Path = append(w.Path, to)
	do()
	w.Path = w.Path[:len(w.Path)-1]
}

// Value resolves n, allocates v if it is a pointer and n is not null, and passes both to set. Past
// MaxAliased it reports one error and skips aliased values.
func (w *Walker) Value(n *yaml.Node, v reflect.Value, set func(*yaml.Node, reflect.Value)) {
	if n.Kind == yaml.AliasNode {
		w.aliasDepth++
		defer func() { w.aliasDepth-- }()
	}
	if w.aliasDepth > 0 {
		if w.aliased++; w.aliased == MaxAliased+1 {
			w.Fail(n, "aliases expand to more than %d values", MaxAliased)
		}
		if w.aliased > MaxAliased {
			return
		}
	}
	if v.Kind() == reflect.Pointer && !IsNull(n) {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	set(Resolve(n), v)
}

// List sizes the slice v for the list n and calls set for each item.
func (w *Walker) List(n *yaml.Node, v reflect.Value, set func(*yaml.Node, reflect.Value)) {
	v.Set(reflect.MakeSlice(v.Type(), len(n.Content), len(n.Content)))
	for i := 0; i < len(n.Content) && w.aliased <= MaxAliased; i++ {
		w.Step(i, func() { set(n.Content[i], v.Index(i)) })
	}
}

// Entry adds key to the map m, unless it is a duplicate or set returns false. The key is copied so
// that it does not keep the input text alive.
func (w *Walker) Entry(key *yaml.Node, m reflect.Value, set func(reflect.Value) bool) {
	if m.IsNil() {
		m.Set(reflect.MakeMap(m.Type()))
	}
	k, v := reflect.ValueOf(strings.Clone(key.Value)), reflect.New(m.Type().Elem()).Elem()
	if m.MapIndex(k).IsValid() {
		w.Fail(key, "given a second time")
	} else if set(v) {
		m.SetMapIndex(k, v)
	}
}

// Field is a struct field with its parsed yaml tag.
type Field struct {
	reflect.StructField
	Key     string
	Options []string
}

// Fields returns the tagged fields of a struct, with those of ",inline" structs in their place.
func Fields(t reflect.Type) (fields []Field) {
	for f := range t.Fields() {
		switch tag := strings.Split(f.Tag.Get("yaml"), ","); {
		case slices.Contains(tag[1:], "inline"):
			for _, inner := range Fields(f.Type) {
				inner.Index = slices.Concat(f.Index, inner.Index)
				fields = append(fields, inner)
			}
		case f.Tag != "" && tag[0] != "-":
			fields = append(fields, Field{f, tag[0], tag[1:]})
		}
	}
	return fields
}

// Indirect returns the type that t points to, or t.
func Indirect(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// KindFor returns the kind of node that holds a value of type t.
func KindFor(t reflect.Type) yaml.Kind {
	switch t.Kind() {
	case reflect.Struct, reflect.Map:
		return yaml.MappingNode
	case reflect.Slice:
		return yaml.SequenceNode
	}
	return yaml.ScalarNode
}

// Expected names the YAML form of a type, for messages.
func Expected(t reflect.Type) string {
	switch Indirect(t).Kind() {
	case reflect.Struct, reflect.Map:
		return "a mapping"
	case reflect.Slice:
		return "a list"
	case reflect.String, reflect.Interface:
		return "a string"
	case reflect.Bool:
		return "true or false"
	case reflect.Float64:
		return "a number such as 0.9"
	}
	return "a whole number"
}
