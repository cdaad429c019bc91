package scenario

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// unknownFieldHint returns a hint for an unknown field: its correct location, or a similar name.
func (d *decoder) unknownFieldHint(s *structSchema, name string) string {
	top := schemaOf(reflect.TypeFor[File]())
	if place := findField(top, nil, name); d.scenario && place != nil && (s == top || len(place) == 1) && name != "name" {
		return " here: it belongs at " + decode.Dotted(place)
	}
	return text.HintOrList(name, s.names())
}

// findField returns the shortest path to a field with the given name, or nil.
func findField(s *structSchema, above path, name string) path {
	if i := s.lookup(name); i >= 0 {
		return above.To(s.fields[i].name)
	}
	var nearest path
	for i := range s.fields {
		f := &s.fields[i]
		if structUnder(f.typ) == nil {
			continue
		}
		next := f.name
		if f.typ.Kind() == reflect.Slice {
			next += "[]"
		}
		p := findField(schemaOf(structUnder(f.typ)), above.To(next), name)
		if p != nil && (nearest == nil || len(p) < len(nearest)) {
			nearest = p
		}
	}
	return nearest
}

// structSchema holds the parsed tags of a struct.
type structSchema struct {
	fields      []field
	rest, short *field
}

type field struct {
	name, alias                string
	index                      []int
	required, positive, signed bool
	typ                        reflect.Type
}

func (s *structSchema) names() []string {
	names := make([]string, len(s.fields))
	for i := range s.fields {
		names[i] = s.fields[i].name
	}
	return names
}

func (s *structSchema) lookup(name string) int {
	return slices.IndexFunc(s.fields, func(f field) bool { return f.name == name || f.alias == name && name != "" })
}

var schemas sync.Map // reflect.Type to *shape

func schemaOf(t reflect.Type) *structSchema {
	if s, ok := schemas.Load(t); ok {
		return s.(*structSchema)
	}
	s := &structSchema{}
	for _, tagged := range decode.Fields(t) {
		has := func(option string) bool { return slices.Contains(tagged.Options, option) }
		f := field{name: tagged.Key, index: tagged.Index, typ: tagged.Type,
			required: has("required"), positive: has("positive"), signed: has("signed")}
		for _, o := range tagged.Options {
			if other, ok := strings.CutPrefix(o, "or="); ok {
				f.alias = other
			}
		}
		if has("short") {
			s.short = &f
		}
		if has("rest") {
			s.rest = &f
		} else if f.name != "" {
			s.fields = append(s.fields, f)
		}
	}
	schemas.Store(t, s)
	return s
}

// structUnder returns the struct that a type is, points to or lists, or nil.
func structUnder(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return nil
	}
	return t
}
