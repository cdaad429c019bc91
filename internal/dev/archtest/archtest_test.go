package archtest

import (
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
)

// root is the folder of go.mod, three above this package.
var root = filepath.Join("..", "..", "..")

// loaded lists and checks the module once for all tests.
var loaded = sync.OnceValues(func() (loadedModule, error) {
	fset := token.NewFileSet()
	pkgs, err := loadModule(root, fset)
	return loadedModule{fset: fset, pkgs: pkgs}, err
})

// A loadedModule is what the rules look at.
type loadedModule struct {
	fset *token.FileSet
	std  types.Importer
	pkgs []*pkg
}

func load(t *testing.T) loadedModule {
	t.Helper()
	h, err := loaded()
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// report fails the test with the findings in a fixed order.
func report(t *testing.T, found []finding) {
	t.Helper()
	lines := make([]string, 0, len(found))
	for _, f := range found {
		lines = append(lines, f.String())
	}
	slices.Sort(lines)
	for _, line := range slices.Compact(lines) {
		t.Error(line)
	}
}

func TestImports(t *testing.T)   { report(t, checkLayers(load(t).pkgs)) }
func TestLibraries(t *testing.T) { report(t, checkLibraries(load(t).pkgs)) }

func TestPure(t *testing.T) {
	h := load(t)
	report(t, checkPure(h.fset, h.pkgs))
}

func TestTheResultOfASweepStartsNoSimulation(t *testing.T) {
	h := load(t)
	report(t, checkRunless(h.fset, h.pkgs))
}

func TestSameEveryRun(t *testing.T) {
	h := load(t)
	for _, p := range h.pkgs {
		found := append(checkDeterminism(h.fset, p), checkFused(h.fset, p)...)
		report(t, applyWaivers(h.fset, p, found))
	}
}

// The rules above pass on an empty list; this one says that the list was not empty.
func TestSomethingWasLoaded(t *testing.T) {
	h := load(t)
	i := slices.IndexFunc(h.pkgs, func(p *pkg) bool { return p.path == "internal/dev/archtest" })
	if i < 0 || len(h.pkgs[i].files) < 5 || !slices.Contains(h.pkgs[i].imports, "go/ast") {
		t.Fatalf("archtest did not find itself among %d packages", len(h.pkgs))
	}
}

func TestEveryPackageHasADocFile(t *testing.T) {
	for _, p := range load(t).pkgs {
		if _, err := os.Stat(filepath.Join(root, p.path, "doc.go")); err != nil {
			t.Error(err)
		}
	}
}

// Without a fixed seed, a property test can fail on a commit that did not cause the failure.
func TestPropertyTestsAreSeeded(t *testing.T) {
	const seeded = module + "/internal/dev/seeded"
	for _, p := range load(t).pkgs {
		usesRapid := slices.Contains(p.testImports, "pgregory.net/rapid")
		if usesRapid && !slices.Contains(p.testImports, seeded) {
			t.Errorf("the tests of %s use rapid: import _ %q in one of them", p.path, seeded)
		}
	}
}
