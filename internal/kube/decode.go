package kube

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// decoder applies the Kubernetes schema rules in the struct tags (see schema.go) to one object.
type decoder struct {
	decode.Walker
	dump   *Dump
	o      *Object
	root   reflect.Type
	strict bool // fields that belong elsewhere in the object are errors
	served bool // an API server accepted the object, so unknown fields are from a newer version
}

// decode fills a struct from an object and returns all errors. Fields that exist but are not
// modelled are recorded for NotModelled.
func (d *Dump) decode(o *Object, into any) (errs Errors) {
	w := &decoder{dump: d, o: o, served: o.served, root: reflect.TypeOf(into)}
	w.strict = !w.served && strings.HasSuffix(o.group(), kueueGroup)
	w.Report = func(n *yaml.Node, msg string) {
		errs = append(errs, decode.Errorf(o.File, n.Line, n.Column, o.fieldName(w.Path), "%s", msg))
	}
	w.value(o.node, reflect.ValueOf(into).Elem(), &field{})
	return errs
}

// Decode fills a struct with the tags of this package's types from an object that Add did not
// decode. The error is an Errors.
func (d *Dump) Decode(o *Object, into any) error {
	if errs := d.decode(o, into); len(errs) > 0 {
		return errs
	}
	return nil
}

// hasField reports whether a type has a field of the name at any depth.
func hasField(t reflect.Type, name string) bool {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	return t.Kind() == reflect.Struct && slices.ContainsFunc(schemaOf(t).fields, func(f field) bool {
		return f.name == name || hasField(t.FieldByIndex(f.index).Type, name)
	})
}

// value sets v from n. Null counts as absent.
func (d *decoder) value(n *yaml.Node, v reflect.Value, f *field) {
	d.Value(n, v, func(n *yaml.Node, v reflect.Value) {
		switch {
		case decode.IsNull(n) || v.Kind() == reflect.Interface:
		case n.Kind != decode.KindFor(v.Type()):
			d.Fail(n, "expected %s, got %s", f.expected(v.Type()), decode.Describe(n))
		case v.Kind() == reflect.Struct:
			d.structure(n, v)
		case v.Kind() == reflect.Slice:
			d.list(n, v, f)
		case v.Kind() == reflect.Map:
			d.table(n, v, f)
		default:
			d.scalar(n, v, f)
		}
	})
}

func (d *decoder) structure(n *yaml.Node, v reflect.Value) {
	s := schemaOf(v.Type())
	seen, suggested := map[string]*yaml.Node{}, []string(nil)
	for _, m := range decode.Members(n) {
		name := m.Key.Value
		if first := seen[name]; first != nil {
			d.Step(name, func() { d.Duplicate(m.Key, first) })
			continue
		}
		seen[name] = m.Key
		f := s.field(name)
		d.Step(name, func() {
			switch {
			case f == nil:
				suggested = append(suggested, d.unknownField(s, m))
			case !f.existsIn(d.o.version()):
				d.Fail(m.Key, "unknown field in %s%s", d.o.version(), f.versionHint())
			default:
				d.value(m.Value, v.FieldByIndex(f.index), f)
				if f.whole {
					d.note(m.Value)
				}
			}
		})
	}
	for i := range s.fields {
		if f := &s.fields[i]; f.required && f.existsIn(d.o.version()) && decode.IsNull(decode.Child(n, f.name)) && !slices.Contains(suggested, f.name) {
			d.Missing(n, f.name, f.expected(v.FieldByIndex(f.index).Type()))
		}
	}
}

// unknownField records an unmodelled field, or rejects a nonexistent one and returns the closest
// known name.
func (d *decoder) unknownField(s *schema, m decode.Member) (suggested string) {
	name := m.Key.Value
	switch {
	case slices.Contains(s.quiet, name), slices.Contains(s.quiet, "*"):
	case slices.Contains(s.also, name) || d.served:
		d.note(m.Value)
	case d.strict && !s.core && hasField(d.root, name), isTypo(name, s.names()):
		d.Fail(m.Key, "unknown field%s", fieldHint(name, s.names()))
		suggested, _ = text.Closest(name, s.names())
	default:
		d.note(m.Value)
	}
	return suggested
}

// note records the current field as not modelled, unless it is empty.
func (d *decoder) note(n *yaml.Node) {
	if empty(decode.Resolve(n)) {
		return
	}
	text := d.o.Kind
	for _, step := range d.Path {
		if name, ok := step.(string); ok {
			text += "." + decode.Printable(name)
		}
	}
	d.dump.unknown.add(text)
}

// empty reports whether n is null, false, or an empty list, mapping or string.
func empty(n *yaml.Node) bool {
	return n.Kind == yaml.ScalarNode && (decode.IsNull(n) || n.Value == "" || n.Value == "false") ||
		n.Kind != yaml.ScalarNode && len(n.Content) == 0
}

// isTypo reports whether name is within two edits of a known name.
func isTypo(name string, known []string) bool {
	const typos = 2
	word, ok := text.Closest(name, known)
	return ok && len(word)-len(name) <= typos && len(name)-len(word) <= typos
}

// fieldHint suggests the closest name, or lists the names if they are few.
func fieldHint(name string, known []string) string {
	const maxNames = 12
	if len(known) > maxNames {
		return text.Hint(name, known)
	}
	return text.HintOrList(name, known)
}

func (d *decoder) list(n *yaml.Node, v reflect.Value, f *field) {
	d.size(n, len(n.Content), f)
	item := f.item()
	d.List(n, v, func(n *yaml.Node, v reflect.Value) {
		if d.value(n, v, item); decode.IsNull(n) {
			d.Fail(n, "empty: expected %s", item.expected(v.Type()))
		}
	})
}

func (d *decoder) size(n *yaml.Node, have int, f *field) {
	if f.least != nil && int64(have) < *f.least || f.most != nil && int64(have) > *f.most {
		d.Fail(n, "%d entries: expected %s", have, f.bounds())
	}
}

func (d *decoder) table(n *yaml.Node, v reflect.Value, f *field) {
	list, item := decode.Members(n), f.item()
	d.size(n, len(list), f)
	v.Set(reflect.MakeMapWithSize(v.Type(), len(list)))
	for _, m := range list {
		d.Step(m.Key.Value, func() {
			d.Entry(m.Key, v, func(value reflect.Value) bool {
				if f.keys != nil {
					d.check(m.Key, f.keys)
				}
				d.value(m.Value, value, item)
				return value.Kind() == reflect.String || !decode.IsNull(m.Value)
			})
		})
	}
}

func (d *decoder) check(n *yaml.Node, f *stringFormat) {
	if !d.dump.valid.matches(f, n.Value) {
		d.Fail(n, "%s: expected %s", decode.Quote(n.Value), f.description)
	}
}

func (d *decoder) scalar(n *yaml.Node, v reflect.Value, f *field) {
	switch {
	case v.Kind() == reflect.String:
		d.text(n, v, f)
	case !setScalar(n, v):
		d.Fail(n, "expected %s, got %s%s", f.expected(v.Type()), decode.Describe(n), rangeHint(n, v))
	case v.CanInt() && f.least != nil && v.Int() < *f.least, v.CanInt() && f.most != nil && v.Int() > *f.most:
		d.Fail(n, "%d: expected %s", v.Int(), f.bounds())
	}
}

func (d *decoder) text(n *yaml.Node, v reflect.Value, f *field) {
	v.SetString(strings.Clone(n.Value))
	switch {
	case n.Value == "" && !f.required:
	case len(f.enum) > 0:
		if words := f.allowed(d.o.version()); !slices.Contains(words, n.Value) && d.served {
			d.note(n) // a value of a newer version: the default stands in
			v.SetString("")
		} else if !slices.Contains(words, n.Value) {
			d.Fail(n, "%s: expected %s%s", decode.Quote(n.Value), text.Alternatives(words), text.Hint(n.Value, words))
		}
	case f.format != nil:
		d.check(n, f.format)
	}
}

// setScalar sets a number or boolean and reports whether n has that type.
func setScalar(n *yaml.Node, v reflect.Value) bool {
	switch tag := n.ShortTag(); {
	case v.Kind() == reflect.Bool:
		return tag == "!!bool" && n.Decode(v.Addr().Interface()) == nil
	case v.Kind() == reflect.Float64:
		x, err := strconv.ParseFloat(n.Value, 64)
		v.SetFloat(x)
		return err == nil && (tag == "!!int" || tag == "!!float")
	case tag != "!!int":
		return false
	}
	x, err := strconv.ParseInt(n.Value, 10, v.Type().Bits())
	v.SetInt(x)
	return err == nil
}

// rangeHint gives the upper bound if n is an integer that overflows v.
func rangeHint(n *yaml.Node, v reflect.Value) string {
	if n.ShortTag() == "!!int" && v.CanInt() && strings.Trim(n.Value, "-0123456789") == "" {
		return fmt.Sprintf(": at most %d", int64(1)<<(v.Type().Bits()-1)-1)
	}
	return ""
}

// fieldSet is a set of names, kept in the order they were found.
type fieldSet struct {
	list []string
	have map[string]bool
}

func (s *fieldSet) add(name string) {
	if s.have == nil {
		s.have = map[string]bool{}
	}
	if !s.have[name] {
		s.have[name] = true
		s.list = append(s.list, strings.Map(withoutControl, name))
	}
}

func withoutControl(r rune) rune {
	if unicode.IsControl(r) {
		return unicode.ReplacementChar
	}
	return r
}
