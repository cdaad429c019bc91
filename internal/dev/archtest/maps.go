package archtest

import (
	"fmt"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"
)

// mapHeading begins the part of a package comment that groups the package's files by their job.
const mapHeading = "\n# Files\n"

// fileInMap matches the name of a file, or a pattern such as tx_*.go.
var fileInMap = regexp.MustCompile(`[\w*]+\.go\b`)

// checkMap requires a map of a large package. Any map must name each source file, and only files that exist.
func checkMap(fset *token.FileSet, p *pkg) (found []finding) {
	var names []string
	var comment string
	var at token.Position
	for _, f := range p.files {
		if name := path.Base(f.name); name != "doc.go" {
			names = append(names, name)
			continue
		}
		comment, at = f.tree.Doc.Text(), fset.Position(f.tree.Package)
	}
	fail := func(format string, args ...any) {
		found = append(found, finding{pos: at, rule: "map", text: fmt.Sprintf(format, args...)})
	}

	_, fileMap, hasMap := strings.Cut(comment, mapHeading)
	if !hasMap {
		if len(p.files) > mostFilesWithoutMap {
			fail("%s has %d source files: group them under the heading \"# Files\" of its doc.go, as sim does", p.path, len(p.files))
		}
		return found
	}

	patterns := fileInMap.FindAllString(fileMap, -1)
	for _, name := range names {
		if !slices.ContainsFunc(patterns, func(pattern string) bool { return namesFile(pattern, name) }) {
			fail("%s belongs to no group: add it to one under \"# Files\"", name)
		}
	}
	for _, pattern := range patterns {
		if !slices.ContainsFunc(names, func(name string) bool { return namesFile(pattern, name) }) {
			fail("the package has no source file %s: correct its map", pattern)
		}
	}
	return found
}

// namesFile refuses a pattern that begins with *, because that would put unrelated files into one group.
func namesFile(pattern, name string) bool {
	matches, _ := path.Match(pattern, name) // fileInMap yields no malformed pattern
	return matches && !strings.HasPrefix(pattern, "*")
}
