package upgrade

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
)

// unversioned stands for the apiVersion of a summary or an answer, which had none.
const unversioned = ""

// result applies a step to a stored result that has a former apiVersion. It returns any other text as it is, also an invalid one,
// whose reader knows what to expect. The error is that of RefuseLater.
func result(data []byte, former string, step func(*object)) ([]byte, error) {
	var header struct {
		APIVersion string `json:"apiVersion"`
	}
	if invalid := json.Unmarshal(data, &header); invalid != nil {
		return data, nil
	}
	if header.APIVersion != former {
		return data, RefuseLater(header.APIVersion)
	}

	root, isObject := parse(data).(*object)
	if !isObject {
		return data, nil
	}
	step(root)
	root.set("apiVersion", Current)
	return appendValue(nil, root), nil
}

// An object is a JSON object that keeps the order of its keys, as the metrics of a run need. Its numbers are json.Number, so that
// no stored figure changes. A nil object can be read, and has no keys. A value of an unexpected type reads as absent.
type object struct {
	keys   []string
	values map[string]any
}

// objectOf takes pairs of a key and its value.
func objectOf(pairs ...any) *object {
	o := &object{values: map[string]any{}}
	for pair := range slices.Chunk(pairs, 2) {
		o.set(pair[0].(string), pair[1])
	}
	return o
}

func (o *object) clone() *object { return &object{slices.Clone(o.keys), maps.Clone(o.values)} }

func (o *object) set(key string, value any) {
	if _, isKnown := o.values[key]; !isKnown {
		o.keys = append(o.keys, key)
	}
	o.values[key] = value
}

// rename keeps the place of a key, if the object has it.
func (o *object) rename(from, to string) {
	if at := slices.Index(o.keys, from); at >= 0 && from != to {
		o.keys[at], o.values[to] = to, o.values[from]
		delete(o.values, from)
	}
}

// fill sets a key that is absent or null, unless the value is so too.
func (o *object) fill(key string, value any) {
	if !o.has(key) && value != nil {
		o.set(key, value)
	}
}

func (o *object) get(key string) any {
	if o == nil {
		return nil
	}
	return o.values[key]
}

func (o *object) has(key string) bool { return o.get(key) != nil }

func (o *object) isTrue(key string) bool { return o.get(key) == true }

func (o *object) child(key string) *object {
	child, _ := o.get(key).(*object)
	return child
}

func (o *object) text(key string) string {
	text, _ := o.get(key).(string)
	return text
}

func (o *object) number(key string) float64 {
	written, _ := o.get(key).(json.Number)
	number, _ := written.Float64()
	return number
}

func (o *object) texts(key string) []string { return entries[string](o.get(key)) }

func (o *object) children(key string) []*object { return entries[*object](o.get(key)) }

// entries returns those of a list that have a type.
func entries[T any](value any) (typed []T) {
	list, _ := value.([]any)
	for _, entry := range list {
		if own, isOfType := entry.(T); isOfType {
			typed = append(typed, own)
		}
	}
	return typed
}

// listOf returns a JSON list, which is never null.
func listOf[T any](typed ...T) []any {
	list := make([]any, len(typed))
	for i := range typed {
		list[i] = typed[i]
	}
	return list
}

// walk applies some steps to each object in a value, the inner ones first.
func walk(value any, steps ...func(*object)) {
	switch value := value.(type) {
	case []any:
		for _, entry := range value {
			walk(entry, steps...)
		}
	case *object:
		for _, key := range value.keys {
			walk(value.values[key], steps...)
		}
		for _, step := range steps {
			step(value)
		}
	}
}

// parse reads a text that is known to be valid.
func parse(data []byte) any {
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	return readValue(d)
}

func readValue(d *json.Decoder) any {
	token, _ := d.Token()
	switch token {
	case json.Delim('['):
		list := []any{}
		for d.More() {
			list = append(list, readValue(d))
		}
		d.Token()
		return list
	case json.Delim('{'):
		o := objectOf()
		for d.More() {
			key := readValue(d).(string)
			o.set(key, readValue(d))
		}
		d.Token()
		return o
	}
	return token
}

func appendValue(b []byte, value any) []byte {
	switch value := value.(type) {
	case []any:
		b = append(b, '[')
		for _, entry := range value {
			b = append(appendValue(b, entry), ',')
		}
		return append(bytes.TrimSuffix(b, []byte(",")), ']')
	case *object:
		b = append(b, '{')
		for _, key := range value.keys {
			b = append(appendValue(b, key), ':')
			b = append(appendValue(b, value.values[key]), ',')
		}
		return append(bytes.TrimSuffix(b, []byte(",")), '}')
	}
	scalar, invalid := json.Marshal(value)
	if invalid != nil { // a sum of absurd figures is infinite
		return append(b, "null"...)
	}
	return append(b, scalar...)
}
