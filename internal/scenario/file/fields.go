package file

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"gopkg.in/yaml.v3"
)

// EachField visits every scalar of a parsed file in order, with the path that an override takes.
func (f *File) EachField(visit func(path, value string)) { eachScalar("", f.root, visit) }

func eachScalar(path string, n *yaml.Node, visit func(path, value string)) {
	if decode.IsPacked(n) {
		n = decode.Resolve(n)
	}
	switch n.Kind {
	case yaml.DocumentNode:
		eachScalar(path, n.Content[0], visit)
	case yaml.MappingNode:
		for pair := range slices.Chunk(n.Content, 2) {
			eachScalar(strings.TrimPrefix(path+"."+pair[0].Value, "."), pair[1], visit)
		}
	case yaml.SequenceNode:
		for i, item := range n.Content {
			eachScalar(fmt.Sprintf("%s[%d]", path, i), item, visit)
		}
	case yaml.ScalarNode:
		visit(path, n.Value)
	}
}
