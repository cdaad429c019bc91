package file

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// unknownFieldHint returns a hint for an unknown field: its correct location, or a similar name.
func (d *Decoder) unknownFieldHint(s *Schema, name string) string {
	top := SchemaOf(reflect.TypeFor[File]())
	if place := findField(top, nil, name); d.scenario && place != nil && (s == top || len(place) == 1) && name != "name" {
		return " here: it belongs at " + decode.Dotted(place)
	}
	return text.HintOrList(name, s.Names())
}

// findField returns the shortest path to a field with the given name, or nil.
func findField(s *Schema, above decode.Path, name string) decode.Path {
	if i := s.Lookup(name); i >= 0 {
		return above.To(s.Fields[i].Name)
	}
	var nearest decode.Path
	for i := range s.Fields {
		f := &s.Fields[i]
		if StructUnder(f.Type) == nil {
			continue
		}
		next := f.Name
		if f.Type.Kind() == reflect.Slice {
			next += "[]"
		}
		p := findField(SchemaOf(StructUnder(f.Type)), above.To(next), name)
		if p != nil && (nearest == nil || len(p) < len(nearest)) {
			nearest = p
		}
	}
	return nearest
}

// Schema holds the parsed tags of a struct.
type Schema struct {
	Fields      []Field
	Rest, Short *Field
}

// Field is a field of the format, with the options of its tag.
type Field struct {
	Name, Alias                string
	Index                      []int
	Required, Positive, Signed bool
	Type                       reflect.Type
}

// Names lists the keys of the fields in order.
func (s *Schema) Names() []string {
	return lists.Map(s.Fields, func(f Field) string { return f.Name })
}

// Lookup returns the index of the field with a key or alias, or -1.
func (s *Schema) Lookup(name string) int {
	return slices.IndexFunc(s.Fields, func(f Field) bool { return f.Name == name || f.Alias == name && name != "" })
}

var schemas sync.Map // reflect.Type to *shape

// SchemaOf returns the schema of a struct type. Callers share it, and must not change it.
func SchemaOf(t reflect.Type) *Schema {
	if s, ok := schemas.Load(t); ok {
		return s.(*Schema)
	}
	s := &Schema{}
	for _, tagged := range decode.Fields(t) {
		has := func(option string) bool { return slices.Contains(tagged.Options, option) }
		f := Field{Name: tagged.Key, Index: tagged.Index, Type: tagged.Type,
			Required: has("required"), Positive: has("positive"), Signed: has("signed")}
		for _, o := range tagged.Options {
			if other, ok := strings.CutPrefix(o, "or="); ok {
				f.Alias = other
			}
		}
		if has("short") {
			s.Short = &f
		}
		if has("rest") {
			s.Rest = &f
		} else if f.Name != "" {
			s.Fields = append(s.Fields, f)
		}
	}
	schemas.Store(t, s)
	return s
}

// StructUnder returns the struct that a type is, points to or lists, or nil.
func StructUnder(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return nil
	}
	return t
}
