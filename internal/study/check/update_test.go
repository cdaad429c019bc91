package check

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/format/staging"
)

// An update removes a killed update's leftovers. With mismatched files, the baseline decides.
func TestUpdateAfterAKill(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing, "b.yaml": randomScenario})
	before := contents(t, dir)
	edit(t, dir, "a.yaml", "strategy: StrictFIFO, ", "")
	run(t, dir, Options{Update: true})
	after := contents(t, dir)
	put(t, dir, "a.baseline.yaml", before["a.baseline.yaml"])
	if err := os.Mkdir(filepath.Join(dir, staging.Prefix+"0000000a-1234"), 0o777); err != nil {
		t.Fatal(err)
	}
	put(t, filepath.Join(dir, staging.Prefix+"0000000a-1234"), "a.baseline.yaml", "half a bas")
	old := time.Now().Add(-48 * time.Hour)
	for _, path := range []string{"a.baseline.yaml", ""} {
		if err := os.Chtimes(filepath.Join(dir, staging.Prefix+"0000000a-1234", path), old, old); err != nil {
			t.Fatal(err)
		}
	}
	g := run(t, dir, Options{})
	wantReport(t, g, dir, false, "a.transitions.gz: the file is out of date with the baseline", "✗ a · gang:")
	if g.Scenarios[0].Policies[0].Parting != nil {
		t.Error("a divergence was derived from outdated transitions")
	}
	run(t, dir, Options{Update: true})
	if !maps.Equal(contents(t, dir), after) {
		t.Errorf("the update after is another: %v", contents(t, dir))
	}
}

// A file that cannot be replaced is an error that names it; no other is replaced,
// and nothing is left behind.
func TestUpdateThatCannotReplace(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": queueing, "b.yaml": randomScenario})
	for _, name := range []string{"a.yaml", "b.yaml"} {
		edit(t, dir, name, "kind: Scenario", "kind: Scenario\nuntil: 1h")
	}
	blocked := filepath.Join(dir, "b.transitions.gz")
	if err := errors.Join(os.Remove(blocked), os.MkdirAll(filepath.Join(blocked, "full"), 0o777)); err != nil {
		t.Fatal(err)
	}
	_, err := Run(t.Context(), dir, Options{Update: true})
	if err == nil || !strings.Contains(err.Error(), "b.transitions.gz") {
		t.Errorf("error %v", err)
	}
	for name := range contents(t, dir) {
		if strings.HasPrefix(name, ".") {
			t.Errorf("%s is left behind", name)
		}
	}
	wantReport(t, run(t, dir, Options{Scenarios: []string{"a"}}), dir, false)
}

// An unwritable folder is detected before any run.
func TestUpdateOfAnUnwritableFolder(t *testing.T) {
	dir := folder(t, map[string]string{"a.yaml": queueing})
	if err := os.Chmod(dir, 0o555); err != nil {
		t.Fatal(err)
	}
	defer os.Chmod(dir, 0o755)
	if f, err := os.Create(filepath.Join(dir, "probe")); err == nil {
		f.Close()
		os.Remove(f.Name())
		t.Skip("this user may write everywhere")
	}
	if _, err := Run(t.Context(), dir, Options{Update: true}); !errors.Is(err, fs.ErrPermission) {
		t.Errorf("error %v", err)
	}
}
