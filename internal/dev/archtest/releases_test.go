package archtest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// namesRelease matches the words by which code would know of an earlier gangplan.
var namesRelease = regexp.MustCompile(`(?i)gangplan/v1alpha1|\breleases? (up to |before )?0\.(1[0-5]|[1-9])\b|` +
	`\b(earlier|older|first) releases?\b|\b(stored by|runs? of|sweep of|results? of) a release\b|\b(1e7e850|b68514a|19b04c40|0ae297e0)\b`)

// knowReleases are the upgrade, and the code that deals with the releases of a scheduler or that builds an earlier gangplan.
var knowReleases = []string{
	"internal/format/upgrade", "internal/study/sweep/runner/upgrade.go", "internal/scenario/upgrade.go",
	"internal/importer/manifests", "internal/kube", "internal/model/kueueversion", "internal/model/volcanohalt", "internal/dev",
}

func TestOnlyTheUpgradeKnowsOfEarlierReleases(t *testing.T) {
	for _, p := range load(t).pkgs {
		sources, err := filepath.Glob(filepath.Join(root, p.path, "*.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, source := range sources {
			name := p.path + "/" + filepath.Base(source)
			if strings.HasSuffix(name, "_test.go") || withinAny(name, knowReleases) {
				continue
			}
			text, err := os.ReadFile(source)
			if err != nil {
				t.Fatal(err)
			}
			if words := namesRelease.Find(text); words != nil {
				t.Errorf("%s has %q: let internal/format/upgrade give the old file today's form", name, words)
			}
		}
	}
}
