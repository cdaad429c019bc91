package file

import (
	"os"
	"path/filepath"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology/fabric"
)

// NamesFabricFile reports whether the value that a flag gives a field is the name of a file with a fabric.
// A profile wins over a file of the same name.
func NamesFabricFile(path, value string) bool {
	takesFabric := path == "fabric" || path == "reference.fabric"
	if !takesFabric || slices.Contains(append(fabric.Names(), CustomProfile, "null"), value) {
		return false
	}

	_, absent := os.Stat(value)
	return absent == nil || slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(value))
}

// SetFabricFrom returns an override whose value is the field fabric of a YAML file, so that its errors have that file's
// lines. origin is the source of the path. The error is a decode.Errors.
func SetFabricFrom(origin, path, name string) (Override, error) {
	const expected = "the output of gangplan fabric calibrate"
	o, _ := Set(origin, path, "null")

	data, err := ReadFile(name)
	if err != nil {
		return o, decode.Errors{{File: name, Msg: "cannot be read: " + Cause(err).Error()}}
	}
	root, err := document(name, data, expected)
	if err != nil {
		return o, err
	}
	value := decode.Find(root, decode.At("fabric"))
	if value == decode.Resolve(root) {
		return o, decode.Errors{{File: name, Msg: "no field fabric: expected " + expected}}
	}

	// The comments have the tables of the fit, which do not belong into a saved scenario.
	visit(value, func(n *yaml.Node) { n.HeadComment, n.LineComment, n.FootComment = "", "", "" })
	o.Value = Value{name, value}
	return o, nil
}
