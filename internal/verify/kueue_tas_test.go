package verify

import (
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/testdata"
)

// Every recorded topology assignment must match exactly.
func TestKueueTASExact(t *testing.T) {
	for _, name := range []string{"kueue-tas", "kueue-tas-sequences"} {
		s, ok := Lookup(name)
		if !ok {
			t.Fatalf("no suite %s", name)
		}
		r, err := s.Check(Options{})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		t.Logf("%s: %d cases, %d exact", name, r.Cases, r.Exact)
		if r.Outside > 0 || r.Skipped > 0 || r.Within > 0 || r.Cases < 50 {
			t.Errorf("%s: %d outside, %d skipped, %d within of %d", name, r.Outside, r.Skipped, r.Within, r.Cases)
		}
		shown := 0
		for _, o := range r.Results {
			if o.Verdict == Outside && shown < 3 {
				shown++
				t.Errorf("%s: %s", o.ID, o.Reason)
			}
		}
	}
}

// explain quotes the message of a failed search, which has the words of Kueue 0.17.0. The suites compare no messages.
func TestKueueTASMessages(t *testing.T) {
	err := eachLine("", testdata.KueueTAS, decoding(func(c *tasCase) error {
		w, err := newTASWorld(&c.tasCluster)
		if err != nil || c.Expected.Fits || c.Assigned != nil {
			return err
		}
		got, err := w.place(c.Requests)
		if err == nil && got.Reason != c.Expected.Reason {
			t.Errorf("%s: got %q, want %q", c.ID, got.Reason, c.Expected.Reason)
		}
		return err
	}))
	if err != nil {
		t.Fatal(err)
	}
}

// Recordings of Kueue 0.17.0 and 0.19.2 cover leaders, balanced placement, taints, selectors, node
// affinity, slice layers and node replacement.
func TestKueueTASVersions(t *testing.T) {
	r, err := kueueTAS.Check(Options{Cases: filepath.Join("..", "..", "testdata", "conformance", "kueue_tas_versions.jsonl.gz")})
	if err != nil {
		t.Fatal(err)
	}
	if r.Exact != 1400 || r.Cases != 1400 {
		t.Errorf("%d exact of %d, want 1400 of 1400: %+v", r.Exact, r.Cases, r.Mismatches[:min(3, len(r.Mismatches))])
	}
}

// Recordings of Kueue 0.17.0 with other gates cover slices with leaders, slice layers and BestFit.
func TestKueueTASGates(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	path := filepath.Join("..", "..", "testdata", "conformance", "kueue_tas_gates.jsonl.gz")
	r, err := kueueTAS.Check(Options{Cases: path})
	if err != nil {
		t.Fatal(err)
	}
	if r.Exact != 1000 || r.Cases != 1000 {
		t.Errorf("%d exact of %d, want 1000 of 1000: %+v", r.Exact, r.Cases, r.Mismatches[:min(3, len(r.Mismatches))])
	}
	base, _ := tas.Version("0.17.0")
	flat, layered := base, base
	flat.Mixed, layered.MultiLayer = false, true
	for gates, want := range map[string]tas.Preset{
		"default":                    base,
		"TASProfileMixed=false":      flat,
		"TASMultiLayerTopology=true": layered,
	} {
		if got := (&tasCluster{Gates: gates}).preset(); got != want {
			t.Errorf("%s: %+v, want %+v", gates, got, want)
		}
	}
}
