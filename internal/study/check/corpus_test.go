package check

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/policies"
)

const own = "../../../testdata/corpus"

// The project's corpus passes and covers every policy. `make golden` accepts intended changes.
func TestOwnCorpus(t *testing.T) {
	c, err := open(own, &Options{})
	if err != nil {
		t.Fatal(err)
	}
	if len(c.entries) < 8 || len(c.orphans) > 0 {
		t.Errorf("%d scenarios, orphans %v", len(c.entries), c.orphans)
	}
	var covered []string
	jobs := 0
	for _, e := range c.entries {
		if e.baseline == nil {
			t.Errorf("%s has no baseline", e.name)
			continue
		}
		if problem := e.recordProblem(); problem != "" {
			t.Errorf("the record of %s is %s", e.name, problem)
		}
		for _, p := range e.baseline.Policies {
			covered = append(covered, p.Policy)
		}
		jobs = max(jobs, e.scenario.Config.NumJobs())
		if text := get(t, own, e.name+scenarioSuffix); !strings.HasPrefix(text, "# Covers ") {
			t.Errorf("%s does not say what it guards", e.name)
		}
	}
	for _, name := range policies.Names() {
		if !slices.Contains(covered, name) {
			t.Errorf("the policy %s is in no baseline of the corpus: `make golden` measures it", name)
		}
	}
	if jobs < 2000 {
		t.Errorf("the largest scenario has %d jobs", jobs)
	}
	if testing.Short() {
		return
	}
	if g := run(t, own, Options{}); !g.Passed {
		t.Errorf("to accept intended changes, run `go run ./cmd/gangplan check testdata/corpus --update`, and the commit says why:\n%s", render(t, g, own))
	}
}

// Each behaviour change adds baselines to the Git history, so their size is bounded.
func TestOwnCorpusIsSmall(t *testing.T) {
	var total int64
	err := filepath.WalkDir(own, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil && info.Size() > 256<<10 {
			t.Errorf("%s has %d bytes", path, info.Size())
		}
		total += info.Size()
		return err
	})
	if err != nil || total > 1300<<10 {
		t.Errorf("%d bytes in all, %v", total, err)
	}
}
