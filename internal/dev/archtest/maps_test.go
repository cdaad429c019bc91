package archtest

import (
	"fmt"
	"go/token"
	"strings"
	"testing"
)

func TestLargePackagesMapTheirFiles(t *testing.T) {
	h := load(t)
	for _, p := range h.pkgs {
		report(t, checkMap(h.fset, p))
	}
}

func TestMapRule(t *testing.T) {
	const heading = "//\n// # Files\n//\n"
	for _, c := range []struct {
		name, comment string
		parts         int    // files beside doc.go and start.go
		want          string // in the only finding, or "" for none
	}{
		{"small package", "", mostFilesWithoutMap - 2, ""},
		{"large package", "", mostFilesWithoutMap - 1, "41 source files"},
		{"whole map", heading + "// Begin with start.go, and go on to part_*.go.\n", mostFilesWithoutMap, ""},
		{"file in no group", heading + "// Read part_*.go.\n", 2, "start.go belongs to no group"},
		{"file above the map", "// See start.go.\n" + heading + "// Read part_*.go.\n", 2, "start.go belongs to no group"},
		{"file that is gone", heading + "// Read start.go and restart.go.\n", 0, "no source file restart.go"},
		{"pattern without files", heading + "// Read start.go and part_*.go.\n", 0, "no source file part_*.go"},
		{"pattern for all files", heading + "// Read start.go and *.go.\n", 0, "no source file *.go"},
	} {
		fset, p := token.NewFileSet(), &pkg{path: "x"}
		p.addFile(fset, "x/doc.go", []byte("// Package x is made up.\n"+c.comment+"package x"), true)
		p.addFile(fset, "x/start.go", []byte("package x"), true)
		for i := range c.parts {
			p.addFile(fset, fmt.Sprintf("x/part_%d.go", i), []byte("package x"), true)
		}

		found := checkMap(fset, p)
		switch {
		case c.want == "" && len(found) > 0:
			t.Errorf("%s: findings = %v, want none", c.name, found)
		case c.want != "" && (len(found) != 1 || !strings.Contains(found[0].text, c.want)):
			t.Errorf("%s: findings = %v, want one with %q", c.name, found, c.want)
		}
	}
}
