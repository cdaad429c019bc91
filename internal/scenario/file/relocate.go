package file

import (
	"path/filepath"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/staging"
)

// fileKeys are the keys whose value, in a long or a short form, can be the name of a file.
var fileKeys = []string{"file", "trace", "from", "objects"}

// Relocated returns the text of a file for another folder. The relative names of its inputs, which are
// those of its Scenario, lead from there to the same files.
func (f *File) Relocated(inputs []Input, from, to string) ([]byte, error) {
	moved, err := f.With(f.liftOneAttempt()...)
	if err != nil {
		return nil, err
	}
	var names []*yaml.Node
	visit(moved.root, func(n *yaml.Node) {
		for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
			key, value := n.Content[i], n.Content[i+1]
			isInput := slices.ContainsFunc(inputs, func(in Input) bool { return in.Name == value.Value })
			if value.Kind == yaml.ScalarNode && isInput && slices.Contains(fileKeys, key.Value) {
				names = append(names, value)
			}
		}
	})
	for _, name := range names {
		if !filepath.IsAbs(name.Value) {
			name.SetString(RelativePath(filepath.Join(from, name.Value), to))
		}
	}
	moved, err = moved.With() // decodes the changed names
	if err != nil {
		return nil, err
	}
	return moved.Source()
}

// RequeueLimitPath is the field by which a command gives each job one attempt.
const RequeueLimitPath = "waitForPodsReady.requeuingStrategy.backoffLimitCount"

// liftOneAttempt takes back that limit and its fact. In a file that users edit, they would outlast the timeout that caused them.
func (f *File) liftOneAttempt() []Override {
	others := f.Facts.Without(notice.FactHopelessTimeout, notice.FactOneAttempt)
	if len(others) == len(f.Facts) {
		return nil
	}
	limit, _ := Set(Generated, RequeueLimitPath, "null") // generated YAML is valid
	facts, _ := Set(Generated, "facts", BlockOrNull(others))
	return []Override{limit, facts}
}

// RelativePath returns the name by which a scenario in the folder dir refers to a file. A
// relative path starts at the working directory, and an absolute one stays as it is.
func RelativePath(path, dir string) string {
	if path == "-" || filepath.IsAbs(path) {
		return filepath.ToSlash(path)
	}
	return filepath.ToSlash(staging.PathFrom(dir, path))
}

// PathIn is the inverse of RelativePath: it returns the path of a file that a document in the folder dir names.
func PathIn(dir, name string) string {
	if filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(dir, name)
}

// Input is a file that a scenario reads, with its name as written there.
type Input struct {
	Name, SHA256 string
}
