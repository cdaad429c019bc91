package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// Each day, two jobs take half a node each for ten hours. If they are spread, a job of a whole node then waits nine hours.
func TestAChangeMustBeatTheLogIfTodaysReplayWaitsTooLong(t *testing.T) {
	for name, c := range map[string]struct {
		recordedHours int
		fields        string
		want          []string
	}{
		"a site that packs":       {0, "", nil},
		"a site that spreads":     {9, "", []string{levers.Packing}},
		"more demand if it packs": {0, "scale: {demand: 1.1}", nil},
		"and if it spreads":       {9, "scale: {demand: 1.1}", []string{levers.Packing}},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 40 {
			log += fmt.Sprintf("%d,10,4,0\n%[1]d,10,4,0\n%d,1,8,%d\n", 24*day, 24*day+1, c.recordedHours)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		f := parse(t, "cluster: {synthetic: {hosts: 2, gpus: 8}}\nworkload: {trace: log.csv, start: empty}\n"+c.fields)
		r := choiceOn(t, ask(f, dir, "per-pod")).Recommendation
		if !slices.Equal(r.Changes, c.want) || r.MendsOnlyReplay() != (c.want == nil) {
			t.Errorf("%s: changes = %q and declined = %+v, want %q, or else the reason %s", name, r.Changes, r.Declined, c.want, metrics.LogIsAsGood)
		}
	}
}
