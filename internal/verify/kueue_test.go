package verify

import (
	"encoding/json"
	"testing"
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
