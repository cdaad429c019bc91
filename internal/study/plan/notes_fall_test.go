package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
)

// Jobs of a day arrive twice a day for 15 days, and a short one on day 30. On an overloaded cluster they start once a day.
func TestDemandHasNotFallenWhileJobsKeepStarting(t *testing.T) {
	for _, isOverloaded := range []bool{false, true} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for i := range 30 {
			wait := 0
			if isOverloaded {
				wait = 12 * i
			}
			log += fmt.Sprintf("%d,24,8,%d\n", 12*i, wait)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log+"720,1,1,0\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		today, err := scenario.Resolve(siteFile(t, ""), dir)
		if err != nil {
			t.Fatal(err)
		}

		if notes := (&steps{today: today}).fallNotes(); (notes == nil) != isOverloaded {
			t.Errorf("overloaded %v: %v", isOverloaded, notes)
		}
	}
}
