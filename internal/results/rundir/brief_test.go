package rundir

import (
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestABriefStandsForItsOwnerAloneOrForAllRunsOfItsCommand(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, dir, recordOf(t, "a", "per-pod"), recordOf(t, "b", "per-pod"), recordOf(t, "c", "per-pod"), recordOf(t, "later", "per-pod"))
	if err := WriteBrief(dir, []string{"b", "a", "c"}, []Record{recordOf(t, "briefed", "per-pod")}); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		labels    []string
		isBriefed bool
	}{
		{[]string{"a", "b", "c"}, true},
		{[]string{"b"}, true},
		{[]string{"a"}, false},
		{[]string{"a", "b"}, false},
		{[]string{"a", "b", "later"}, false},
		{[]string{"a", "b", "c", "later"}, false},
	} {
		stored := lists.Map(c.labels, func(label string) *Run { return mustOpen(t, filepath.Join(dir, label)) })
		runs, err := AsInBrief(stored)
		if err != nil {
			t.Fatal(err)
		}
		if got := runs[0].Manifest.Label == "briefed"; got != c.isBriefed {
			t.Errorf("%q: has the runs of the brief = %t, want %t", c.labels, got, c.isBriefed)
		}
	}
}
