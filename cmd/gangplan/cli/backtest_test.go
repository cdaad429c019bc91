package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/backtest"
)

func TestValidationPageHasTheBacktests(t *testing.T) {
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" || testing.Short() {
		t.Skip("needs GANGPLAN_SHARED, and takes some seconds")
	}
	page, err := os.ReadFile("../../../docs/validation.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ log, nodes string }{
		{"thetagpu/jobs.csv.gz", "24x1"}, {"theta/jobs.csv.gz", "549x8"}, {"kth-sp2/jobs.swf.gz", "100x1"}, {"ctc-sp2/jobs.swf.gz", "338x1"},
	} {
		out, _ := gangplan(t, exitOK, "backtest", "--trace", filepath.Join(shared, "traces", c.log), "--nodes", c.nodes, "-o", "json")
		var report backtest.Report
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			t.Fatal(err)
		}
		e := report.Error
		row := fmt.Sprintf("| `%s` | %.2f | %.2f | %.2f |", c.nodes, e.Raw, e.Corrected, e.Naive)
		if !strings.Contains(string(page), row) {
			t.Errorf("%s: docs/validation.md lacks %s", c.log, row)
		}
	}
}
