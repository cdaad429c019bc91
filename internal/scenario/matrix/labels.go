package matrix

import (
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// longestLabel is the number of characters that a table or a legend can spare for one value.
const longestLabel = 24

// IsStructured reports whether the label of a point is the YAML of a list or a mapping.
func IsStructured(label string) bool {
	return strings.HasPrefix(label, "[") || strings.HasPrefix(label, "{")
}

// ShortLabels returns distinct words for the labels of an axis, in which no list or mapping is left. It takes the first
// of these that is short and tells the values apart:
//
//  1. the names of their entries, as "maintenance";
//  2. the fields in which they differ, as "at 14d";
//  3. their positions on the axis, as "value 2".
func ShortLabels(labels []string) []string {
	fields := map[string][]field{}
	for _, label := range lists.Filter(labels, IsStructured) {
		if value, err := file.ParseValue("", label); err == nil {
			fields[label] = fieldsOf("", value.Node)
		}
	}

	differs := func(f field) bool {
		for _, other := range fields {
			if !slices.Contains(other, f) {
				return true
			}
		}
		return len(fields) == 1
	}
	for _, isShown := range []func(field) bool{field.isName, differs} {
		if short, isUsable := labelsOf(labels, fields, isShown); isUsable {
			return short
		}
	}

	numbered := slices.Clone(labels)
	for i, label := range labels {
		if IsStructured(label) {
			numbered[i] = "value " + strconv.Itoa(i+1)
		}
	}
	return numbered
}

var emptyLabels = map[string]string{"[]": "none", "{}": "defaults"}

// labelsOf words each structured label by some of its fields.
func labelsOf(labels []string, fields map[string][]field, isShown func(field) bool) (short []string, isUsable bool) {
	short = slices.Clone(labels)
	for i, label := range labels {
		if !IsStructured(label) {
			continue
		}

		shown := lists.Distinct(lists.Filter(fields[label], isShown))
		short[i] = emptyLabels[label] + strings.Join(lists.Map(shown, field.words), ", ")
		if short[i] == "" || len(short[i]) > longestLabel {
			return nil, false
		}
	}
	return short, len(lists.Distinct(short)) == len(labels)
}

// A field is a scalar with the nearest key above it, or "".
type field struct{ key, value string }

func (f field) isName() bool { return slices.Contains([]string{"", "name", "id", "do"}, f.key) }

func (f field) words() string {
	if f.isName() {
		return f.value
	}
	return f.key + " " + f.value
}

func fieldsOf(key string, n *yaml.Node) (fields []field) {
	switch n = decode.Resolve(n); n.Kind {
	case yaml.MappingNode:
		for pair := range slices.Chunk(n.Content, 2) {
			fields = append(fields, fieldsOf(pair[0].Value, pair[1])...)
		}
	case yaml.SequenceNode:
		for _, entry := range n.Content {
			fields = append(fields, fieldsOf(key, entry)...)
		}
	default:
		fields = []field{{key, n.Value}}
	}
	return fields
}
