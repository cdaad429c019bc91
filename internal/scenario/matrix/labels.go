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
//  2. the fields in which they differ, as "at 14d" or, in named entries, "llm=176, vision=48";
//  3. their positions on the axis, as "value 2".
func ShortLabels(labels []string) []string {
	fields := map[string][]field{}
	for _, label := range lists.Filter(labels, IsStructured) {
		if value, err := file.ParseValue("", label); err == nil {
			fields[label] = fieldsOf(field{}, value.Node)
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
		names := strings.Join(lists.Map(shown, func(f field) string { return f.entry }), "")
		if short[i] == "" || len(short[i]) > longestLabel+len(names) { // the user's own names are worth their room
			return nil, false
		}
	}
	return short, len(lists.Distinct(short)) == len(labels)
}

// A field is a scalar of a value.
type field struct {
	entry string // the name of the entry of a list that has it, or ""
	key   string // the nearest above it, or ""
	value string
}

func (f field) isName() bool { return slices.Contains([]string{"", "name", "id", "do"}, f.key) }

func (f field) words() string {
	switch {
	case f.isName():
		return f.value
	case f.entry == "":
		return f.key + " " + f.value
	case f.key == "quota": // as the flag --quotas has it
		return f.entry + "=" + f.value
	}
	return f.entry + " " + f.key + "=" + f.value
}

// fieldsOf returns the scalars of a node, which has the entry and the key of a field.
func fieldsOf(at field, n *yaml.Node) (fields []field) {
	switch n = decode.Resolve(n); n.Kind {
	case yaml.MappingNode:
		for pair := range slices.Chunk(n.Content, 2) {
			if pair[0].Value == "name" || pair[0].Value == "id" {
				at.entry = pair[1].Value
			}
		}
		for pair := range slices.Chunk(n.Content, 2) {
			inner := at
			if pair[0].Value != "gpu" || at.entry == "" { // a number of GPUs goes by its purpose, such as quota
				inner.key = pair[0].Value
			}
			fields = append(fields, fieldsOf(inner, pair[1])...)
		}
	case yaml.SequenceNode:
		for _, entry := range n.Content {
			fields = append(fields, fieldsOf(at, entry)...)
		}
	default:
		at.value = n.Value
		fields = []field{at}
	}
	return fields
}
