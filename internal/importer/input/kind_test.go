package input

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestTheLogOfADumpOfSlurmIsItsOutputOfSacct(t *testing.T) {
	const sacct = "JobID|Submit|Start|End|State|AllocTRES\n1|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|COMPLETED|gres/gpu=8\n"
	dir := t.TempDir()
	for name, text := range map[string]string{"slurm.conf": "NodeName=n[1-4] CPUs=64 Gres=gpu:8\n", "topology.txt": "", "sacct.txt": sacct, "unknown.txt": "a,b\n1,2\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	check := func(wantLogs, wantPassedOver []string) {
		t.Helper()
		files, err := LogFiles([]string{dir})
		logs, passedOver := lists.Map(files, filepath.Base), PassedOver([]string{dir})
		if err != nil || !slices.Equal(logs, wantLogs) || !slices.Equal(passedOver, wantPassedOver) {
			t.Errorf("logs = %q and passed over = %q, want %q and %q; error: %v", logs, passedOver, wantLogs, wantPassedOver, err)
		}
	}
	check([]string{"sacct.txt"}, []string{"unknown.txt"})

	// Without sacct's output, any table beside the settings may be the log.
	if err := os.Remove(filepath.Join(dir, "sacct.txt")); err != nil {
		t.Fatal(err)
	}
	check([]string{"unknown.txt"}, nil)
}
