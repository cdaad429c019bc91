package kubernetes

import (
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func TestEachPassageOfADumpTakesAtMostFourLines(t *testing.T) {
	glob := func(pattern string) []string {
		paths, err := filepath.Glob(pattern)
		check(t, err)
		return paths
	}
	dumps := append(glob("../../../testdata/compat/*/inputs/stuck"), "../../../docs/examples/stuck")
	dumps = append(dumps, glob("testdata/waits/*.yaml")...)
	for _, path := range glob("testdata/dumps/*.txtar") {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		files := map[string]string{}
		for _, f := range archive.Files {
			files[f.Name] = string(f.Data)
		}
		dumps = append(dumps, glob(filepath.Join(folder(t, files), "dump"))...)
	}

	var shortened int
	for _, path := range dumps {
		im, err := importFolder(path)
		check(t, err)
		im.ExplainWaits()
		for _, passage := range im.Present.Sentences() {
			if lines := tableprint.Hang("> ", "> ", passage, 80); len(lines) > 4 {
				t.Errorf("%s: %d lines: %s", path, len(lines), passage)
			}
		}
		for _, note := range im.Present.Notes() {
			if note.Short != "" {
				shortened++
			}
		}
	}
	if shortened == 0 {
		t.Error("no dump has a passage that must be shortened")
	}
}
