package verify

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/testdata"
)

// Every recorded decision is reproduced, and none is skipped.
func TestKueueExact(t *testing.T) {
	exactly(t, "kueue-quota", Options{})
	exactly(t, "kueue-cycle", Options{})
}

// Random cases recorded from Kueue v0.17.0 cover rare settings: nested lending limits, cohort
// quota, zero and fractional weights, many flavors, priority thresholds and partial admission.
func TestKueueCorners(t *testing.T) {
	exactly(t, "kueue-quota", Options{Cases: "../../testdata/conformance/kueue_quota_corners.jsonl.gz"})
	exactly(t, "kueue-cycle", Options{Cases: "../../testdata/conformance/kueue_cycle_corners.jsonl.gz"})
}

// In these recordings, status events make a head try the same flavors twice in a row, which is no loop.
func TestKueueStatusEvents(t *testing.T) {
	exactly(t, "kueue-cycle", Options{Cases: "../../testdata/conformance/kueue_cycle_status.jsonl.gz"})
}

// editedCase writes the first shipped case that has a text into a file, with that text replaced.
func editedCase(t *testing.T, shipped []byte, old, new string) Options {
	t.Helper()
	edited := ""
	err := eachLine("", shipped, func(line []byte) error {
		if edited == "" && strings.Contains(string(line), old) {
			edited = strings.ReplaceAll(string(line), old, new)
		}
		return nil
	})
	if err != nil || edited == "" {
		t.Fatalf("no case has %s: %v", old, err)
	}
	path := filepath.Join(t.TempDir(), "cases.jsonl")
	if err := os.WriteFile(path, []byte(edited), 0o600); err != nil {
		t.Fatal(err)
	}
	return Options{Cases: path}
}

func TestKueueSuitesRefuseUnknownReleases(t *testing.T) {
	for _, c := range []struct {
		suite   Suite
		shipped []byte
	}{
		{kueueQuota, testdata.Kueue021Quota}, {kueueCycle, testdata.Kueue021Cycle},
		{kueueTAS, testdata.Kueue021TAS}, {kueueTASSequences, testdata.Kueue021TASSequences},
	} {
		for _, release := range []string{"v0.99.0", "v0.21.99", "v0.18.3", "latest"} {
			if _, err := c.suite.Check(editedCase(t, c.shipped, "v0.21.2", release)); !errors.Is(err, errUnknownRelease) {
				t.Errorf("%s, %s: got the error %v, want a refusal", c.suite.Name, release, err)
			}
		}
	}
}

func TestKueueSuitesCompareReasonsAndNoMessages(t *testing.T) {
	for _, c := range []struct {
		suite    Suite
		shipped  []byte
		old, new string
		want     Verdict
	}{
		{kueueQuota, testdata.Kueue021Quota, "insufficient", "too little", Equal},
		{kueueQuota, testdata.Kueue021Quota, `"InClusterQueue"`, `"InCohortReclamation"`, Outside},
		{kueueCycle, testdata.Kueue021Cycle, "insufficient", "too little", Equal},
		{kueueCycle, testdata.Kueue021Cycle, `"PreemptionNoCandidates"`, `"NoFit"`, Outside},
		{kueueTAS, testdata.Kueue021TAS, "allows to fit", "fits", Equal},
		{kueueTAS, testdata.Kueue021TAS, `"fail_podset":"`, `"fail_podset":"other-`, Outside},
	} {
		r, err := c.suite.Check(editedCase(t, c.shipped, c.old, c.new))
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Results[0].Verdict; got != c.want {
			t.Errorf("%s with %s in place of %s: got %s, want %s", c.suite.Name, c.new, c.old, got, c.want)
		}
	}
}

func exactly(t *testing.T, name string, o Options) {
	t.Helper()
	s, ok := Lookup(name)
	if !ok {
		t.Fatalf("no suite %s", name)
	}
	r, err := s.Check(o)
	if err != nil {
		t.Fatal(err)
	}
	if r.Exact != r.Cases || r.Outside != 0 || r.Skipped != 0 || r.Cases == 0 {
		t.Errorf("%s: %d cases, %d exact, %d outside, %d skipped", name, r.Cases, r.Exact, r.Outside, r.Skipped)
	}
	for i, m := range r.Mismatches {
		if i == 5 {
			break
		}
		want, _ := json.Marshal(m.Want)
		got, _ := json.Marshal(m.Got)
		t.Errorf("%s\nwant %s\ngot  %s", m.ID, want, got)
	}
}
