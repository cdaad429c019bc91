package kueuescript

import (
	"encoding/json"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A Value is the JSON of a field. The zero Value stands for an absent field.
type Value string

// Absent is the value of a field that is not set.
const Absent Value = ""

// Text returns the value of a string field. Kueue omits an empty one.
func Text(s string) Value {
	if s == "" {
		return Absent
	}
	return encode(s)
}

// Bool returns the value of a boolean field.
func Bool(b bool) Value { return encode(b) }

// Labels returns the value of a map of labels. Kueue omits an empty one.
func Labels(labels map[string]string) Value {
	if len(labels) == 0 {
		return Absent
	}
	return encode(labels)
}

// Levels returns the levels of a Topology with the given node labels.
func Levels(labels []string) Value {
	var levels []map[string]string
	for _, label := range labels {
		levels = append(levels, map[string]string{"nodeLabel": label})
	}
	return encode(levels)
}

// encode takes only the plain values of this package, which cannot fail.
func encode(v any) Value { return Value(tableprint.MustMarshal(v)) }

// MarshalJSON writes an absent value as null, which removes the field in a merge patch.
func (v Value) MarshalJSON() ([]byte, error) {
	if v == Absent {
		return []byte("null"), nil
	}
	return []byte(v), nil
}

// printed returns the value as kubectl's JSONPath prints it: a string bare, and all else as JSON.
func (v Value) printed() string {
	var text string
	if json.Unmarshal([]byte(v), &text) == nil {
		return text
	}
	return string(v)
}

// nested returns the JSON object that holds the value To of each field at its path.
func nested(fields []Field) Value {
	values, below := map[string]Value{}, map[string][]Field{}
	for _, f := range fields {
		key := f.Path[0]
		if len(f.Path) == 1 {
			values[key] = f.To
		} else {
			below[key] = append(below[key], Field{Path: f.Path[1:], To: f.To})
		}
	}
	for key, inner := range below {
		values[key] = nested(inner)
	}
	return encode(values)
}

// jsonPath returns the JSONPath expression of a field. Keys such as those of labels can hold dots.
func jsonPath(keys []string) string {
	var b strings.Builder
	for _, key := range keys {
		b.WriteString("." + strings.ReplaceAll(key, ".", `\.`))
	}
	return b.String()
}
