package size

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// When the log begins, one job runs on all eight nodes, and four more of some hours each wait for them.
func TestALargerClusterHasLessOfALargeBacklog(t *testing.T) {
	for _, c := range []struct {
		hours        int
		logged       string
		nodes, wants int // jobs
	}{{6, "logged: {}", 8, 6}, {6, "logged: {}", 9, 4}, {6, "logged: {}", 10, 2}, {6, "logged: {}", 7, 6}, {2, "logged: {}", 10, 6}, {6, "start: empty", 10, 6}} {
		dir := t.TempDir()
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n0,20,64,0\n"
		for i := range 4 {
			log += fmt.Sprintf("1,%d,64,%d\n", c.hours, 19+i*c.hours)
		}
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log+"100,1,8,0\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		on := func(nodes int) *scenario.Scenario {
			f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, policies: [backfill],
  cluster: {synthetic: {hosts: 8, gpus: 8}}, scale: {cluster: %v}, workload: {trace: log.csv, completeFrom: 10h, %s}}`, float64(nodes)/8, c.logged))
			if err != nil {
				t.Fatal(err)
			}
			s, err := scenario.Resolve(f, dir)
			if err != nil {
				t.Fatal(err)
			}
			return s
		}

		q := &Question{given: on(8)}
		if got := q.withOwnBacklog(on(c.nodes)).Config.NumJobs(); got != c.wants {
			t.Errorf("%+v: %d jobs", c, got)
		}
		isLarge := c.hours == 6 && c.logged != "start: empty"
		if note := strings.Join(BacklogNotes(q.given).Strings(), ""); strings.Contains(note, "a backlog of 24h") != isLarge {
			t.Errorf("%+v: the note is %q", c, note)
		}
	}
}
