package file

import (
	"os"
	"path/filepath"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology/fabric"
)

// NamesFabricFile reports whether the value that a flag gives a field is the name of a file with a fabric.
// A profile wins over a file of the same name. A folder is no such file, so that ethernet stays the name of a profile beside a sweep of that name.
func NamesFabricFile(path, value string) bool {
	if path != "fabric" || slices.Contains(append(fabric.Names(), CustomProfile, "null"), value) {
		return false
	}

	info, absent := os.Stat(value)
	return absent == nil && !info.IsDir() || slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(value))
}

// SetFabricFrom returns an override for each value under the field fabric of a YAML file, with that file's lines. A
// calibration has only what was measured, so a whole fabric would drop the ratio of the uplinks, be it stated or
// guessed. The error is a decode.Errors.
func SetFabricFrom(name string) ([]Override, error) {
	const expected = "the output of gangplan fabric calibrate"

	data, err := ReadFile(name)
	if err != nil {
		return nil, decode.Errors{{File: name, Msg: "cannot be read: " + Cause(err).Error()}}
	}
	root, err := document(name, data, expected)
	if err != nil {
		return nil, err
	}
	value := decode.Find(root, decode.At("fabric"))
	if value == decode.Resolve(root) {
		return nil, decode.Errors{{File: name, Msg: "no field fabric: expected " + expected}}
	}

	// The comments have the tables of the fit, which do not belong into a saved scenario.
	visit(value, func(n *yaml.Node) { n.HeadComment, n.LineComment, n.FootComment = "", "", "" })
	return fabricOverrides(decode.At("fabric"), Value{name, value}), nil
}

// fabricOverrides divides the fabric, its levels and each level into their fields. A latency stays whole, because its
// terms were fitted together.
func fabricOverrides(path decode.Path, v Value) (overrides []Override) {
	n := decode.Resolve(v.Node)
	fields := decode.Members(n)
	keys := lists.Map(fields, func(field decode.Member) string { return field.Key.Value })

	isDivided := len(path) == 1 || path[1] == "levels" && len(path) <= 3
	repeatsKey := len(lists.Distinct(keys)) < len(fields) // which the decoder reports of a whole mapping
	if !isDivided || repeatsKey || n.Kind != yaml.MappingNode {
		return []Override{{Value{v.Origin, WithText(n, path.String())}, v}}
	}

	for _, field := range fields {
		overrides = append(overrides, fabricOverrides(path.To(field.Key.Value), Value{v.Origin, field.Value})...)
	}
	return overrides
}
