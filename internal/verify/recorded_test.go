package verify

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

func TestRecordedSchedulersAreExact(t *testing.T) {
	for _, c := range []struct {
		suite Suite
		cases int
	}{{volcanoSuite, 300}, {yunikornSuite, 200}} {
		r, err := c.suite.Check(Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range r.Results {
			if o.Verdict != Equal {
				t.Errorf("%s: %s", o.ID, o.Reason)
			}
		}
		if r.Exact != c.cases {
			t.Errorf("%s: %d exact cases, want %d", r.Suite, r.Exact, c.cases)
		}
	}
}

// The sessions take the size of a gang from the job, as simulations do.
func TestVolcanoSessionsFailWithoutGangs(t *testing.T) {
	withoutGangs := func(c *volcanoCase) (Outcome, error) {
		return c.checkEdited(func(cfg *sim.Config) {
			for i := range cfg.Jobs {
				cfg.Jobs[i].MinMember = 1
			}
		})
	}
	r, err := Suite{Run: recordedSuite(testdata.Volcano, withoutGangs)}.Check(Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Outside < r.Cases/2 {
		t.Errorf("only %d of %d sessions differ without gangs", r.Outside, r.Cases)
	}
}

func TestChangedRecordingsFail(t *testing.T) {
	for _, c := range []struct {
		suite    Suite
		shipped  []byte
		old, new string
	}{
		{volcanoSuite, testdata.Volcano, `"held_count":0`, `"held_count":1`},
		{volcanoSuite, testdata.Volcano, `"evicted":{}`, `"evicted":{"a":"preempt"}`},
		{yunikornSuite, testdata.YuniKorn, `"reserved":[]`, `"reserved":["n00"]`},
		{yunikornSuite, testdata.YuniKorn, `"Running"`, `"Accepted"`},
	} {
		path := filepath.Join(t.TempDir(), "cases.jsonl")
		err := eachLine("", c.shipped, func(line []byte) error {
			return cmp.Or(os.WriteFile(path, bytes.Replace(line, []byte(c.old), []byte(c.new), 1), 0o600), io.EOF)
		})
		if !errors.Is(err, io.EOF) {
			t.Fatal(err)
		}
		if r, err := c.suite.Check(Options{Cases: path}); err != nil || r.Outside != 1 {
			t.Errorf("%s with %s: %+v, %v", c.suite.Name, c.new, r, err)
		}
	}
}
