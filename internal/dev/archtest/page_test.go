package archtest

import (
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// sectionOfPage returns the text under one heading of ARCHITECTURE.md.
func sectionOfPage(t *testing.T, heading string) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root, "ARCHITECTURE.md"))
	if err != nil {
		t.Fatal(err)
	}

	_, rest, found := strings.Cut(string(page), "\n## "+heading+"\n")
	if !found {
		t.Fatalf("ARCHITECTURE.md has no section %s", heading)
	}
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

// treeEntry matches the indent and the names of a line. One that is indented further has only a description.
var treeEntry = regexp.MustCompile(`(?m)^( {0,6})([\w./]+(?:, \w+)*)`)

// packagesInTree returns the paths in a tree with two spaces for each level. A name that ends in a slash is only a folder.
func packagesInTree(tree string) []string {
	var paths, parents []string
	for _, entry := range treeEntry.FindAllStringSubmatch(tree, -1) {
		depth := len(entry[1]) / 2
		for name := range strings.SplitSeq(entry[2], ", ") {
			parents = append(parents[:depth], name)
			if !strings.HasSuffix(name, "/") {
				paths = append(paths, path.Join(parents...))
			}
		}
	}
	return paths
}

func TestThePageListsExactlyThePackages(t *testing.T) {
	_, tree, _ := strings.Cut(sectionOfPage(t, "Packages"), "```")
	listed := packagesInTree(tree)

	for _, p := range load(t).pkgs {
		if !slices.Contains(listed, p.path) {
			t.Errorf("ARCHITECTURE.md lacks the package %s", p.path)
		}
	}
	for _, folder := range listed {
		if files, _ := filepath.Glob(filepath.Join(root, folder, "*.go")); len(files) == 0 {
			t.Errorf("ARCHITECTURE.md lists %s, which is no package", folder)
		}
	}
}

func TestNoImportGoesUpTheLayersOfThePage(t *testing.T) {
	layers := map[string]int{}
	item := regexp.MustCompile("(?m)^\\d+\\. `(.*)`$")
	for i, match := range item.FindAllStringSubmatch(sectionOfPage(t, "Layers"), -1) {
		for folder := range strings.SplitSeq(match[1], "`, `") {
			layers[folder] = i + 1
		}
	}

	layerOf := func(name string) int {
		folder := name
		for layers[folder] == 0 {
			folder = path.Dir(folder)
			if folder == "." {
				t.Fatalf("ARCHITECTURE.md gives %s no layer", name)
			}
		}
		return layers[folder]
	}

	for _, p := range load(t).pkgs {
		own := layerOf(p.path)
		for _, imported := range p.imports {
			if strings.HasPrefix(imported, module) && layerOf(relative(imported)) > own {
				t.Errorf("%s imports %s, which ARCHITECTURE.md has in a higher layer", p.path, relative(imported))
			}
		}
	}
}
