package file

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// unknownFieldHint returns a hint for an unknown field: its correct location, or a similar name.
func (d *Decoder) unknownFieldHint(s *Schema, key, value *yaml.Node) string {
	name := key.Value
	top := SchemaOf(reflect.TypeFor[File]())
	if _, isOfOverride := d.File.foreign[key]; isOfOverride && s == top {
		return unknownNameHint(name, top)
	}

	if place := findField(top, name); d.scenario && place != nil && (s == top || len(place) == 1) && name != "name" {
		return " here: it belongs at " + decode.Dotted(place)
	}
	if closest, _ := text.Closest(name, s.Names()); strings.HasSuffix(closest, "GBps") && !strings.Contains(name, "GB") {
		return gigabitsHint(closest, value)
	}
	return text.HintOrList(name, s.Names())
}

// gigabitsHint replaces the hint of a similar name. Links are sold in gigabits, so the right spelling alone would make one
// eight times too fast.
func gigabitsHint(field string, value *yaml.Node) string {
	const bitsPerByte, example = 8, 400
	gigabits, err := strconv.ParseFloat(decode.Resolve(value).Value, 64)
	if err != nil {
		gigabits = example
	}
	return fmt.Sprintf(": %s is in gigabytes a second, so %g Gb/s is %[1]s: %[3]g", field, gigabits, gigabits/bitsPerByte)
}

// onlyPlace names the path of a field, unless several fields have its name. The nearest of those is seldom the one that is meant.
func onlyPlace(top *Schema, name string) string {
	places := findFields(top, nil, name)
	places = lists.Filter(places, func(p decode.Path) bool { return p[0] != "reference" }) // it repeats the cluster and the fabric
	if len(places) != 1 {
		return ""
	}
	return ", such as " + decode.Dotted(places[0])
}

// findField returns the shortest path to a field with the given name, or nil.
func findField(s *Schema, name string) decode.Path {
	places := findFields(s, nil, name)
	if places == nil {
		return nil
	}
	return slices.MinFunc(places, func(a, b decode.Path) int { return len(a) - len(b) })
}

// findFields returns the paths of the fields with a name. It does not look below a mapping that has one.
func findFields(s *Schema, above decode.Path, name string) (places []decode.Path) {
	if i := s.Lookup(name); i >= 0 {
		return []decode.Path{above.To(s.Fields[i].Name)}
	}

	for _, f := range s.Fields {
		if StructUnder(f.Type) == nil {
			continue
		}
		next := f.Name
		if f.Type.Kind() == reflect.Slice {
			next += "[]"
		}
		places = append(places, findFields(SchemaOf(StructUnder(f.Type)), above.To(next), name)...)
	}
	return places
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
	IsRatio                    bool
	IsRemovable                bool // a log gives the field a default, which null declines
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
			Required: has("required"), Positive: has("positive"), Signed: has("signed"), IsRatio: has("ratio"), IsRemovable: has("removable")}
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
