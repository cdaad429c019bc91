package kubernetes

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// The dump has eight nodes of 8 GPUs. The RayCluster serving/chat holds the last three, outside Kueue.
func TestALogReplacesTheEndOfADumpAndKeepsItsServices(t *testing.T) {
	whole, withoutLast := slices.Repeat([]int{8}, 8), []int{8, 8, 8, 8, 8, 0, 0, 0}
	const week = file.Duration(7 * 24 * time.Hour)
	for _, c := range []struct {
		name, loggedJob string
		set             [2]string // an edit of the stored scenario
		wantUntil       file.Duration
		wantGPUs        []int
	}{
		{"the jobs of a queue", "train/a", [2]string{"name", "same"}, 0, withoutLast},
		{"an import without its services", "train/a", [2]string{"workload.services", "null"}, 0, []int{0, 0, 0, 8, 8, 8, 8, 8}},
		{"the user's own end", "train/a", [2]string{"until", "7d"}, week, withoutLast},
		{"the service is in the log", "serving/chat#2", [2]string{"name", "same"}, 0, whole},
		{"one of its pods is", "serving/chat-gpu-1", [2]string{"name", "same"}, 0, whole},
		{"a similar name", "serving/chat-eval", [2]string{"name", "same"}, 0, withoutLast},
	} {
		t.Run(c.name, func(t *testing.T) {
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			dir := t.TempDir()
			dump, err := Read("testdata/service.json")
			check(err)
			imported, err := New(dump, "imported")
			check(err)
			_, err = imported.Save(dir)
			check(err)
			if imported.File.Until == 0 || imported.File.Workload.Facts == nil {
				t.Errorf("the import has until = %s and workload.facts = %q, want both", imported.File.Until, imported.File.Workload.Facts)
			}
			check(os.WriteFile(filepath.Join(dir, "log.csv"), []byte("id,submit_seconds,duration_seconds,gpus\n"+c.loggedJob+",0,60,8\n"), 0o600))
			f, err := file.Load(filepath.Join(dir, ScenarioFile))
			check(err)
			edit, err := file.Set("--set", c.set[0], c.set[1])
			check(err)
			f, err = f.With(edit)
			check(err)

			f, err = ForLog(f, &file.File{Workload: file.Workload{Trace: &file.Trace{File: "log.csv"}}}, dir, nil)
			check(err)
			gpus := lists.Map(f.Cluster.Nodes, func(n file.Node) int { return n.GPUs })
			if f.Until != c.wantUntil || !slices.Equal(gpus, c.wantGPUs) {
				t.Errorf("until = %s and GPUs = %v, want %s and %v", f.Until, gpus, c.wantUntil, c.wantGPUs)
			}
		})
	}
}
