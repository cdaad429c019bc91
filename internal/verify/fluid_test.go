package verify

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/testdata"
)

func TestFluid(t *testing.T) {
	if r := checkShipped(t, "fluid", 30); r.Fitted != 24 || r.Independent != 6 {
		t.Errorf("%d cases are fitted and %d independent, want 24 and 6", r.Fitted, r.Independent)
	}
}

func TestPinnedCasesFailIfTheirMedianIsTooHigh(t *testing.T) {
	var lines []byte
	err := eachLine("", testdata.SimGridJobs, decoding(func(c *fluidCase) error {
		if !c.Network.pinsFlows() {
			return nil
		}
		c.Network.NIC /= 100
		line, err := json.Marshal(c)
		lines = append(append(lines, line...), '\n')
		return err
	}))
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "slow.jsonl")
	if err := os.WriteFile(path, lines, 0o600); err != nil {
		t.Fatal(err)
	}

	r, err := fluid.Check(Options{Cases: path})
	if err != nil {
		t.Fatal(err)
	}
	if r.Outside != 24 || r.Independent != 24 || r.Results[0].Error <= fluidTolerance {
		t.Errorf("%d cases are outside and %d independent, want 24 of each for their errors; the first is %+v", r.Outside, r.Independent, r.Results[0])
	}
}
