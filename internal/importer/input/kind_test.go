package input

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestTheLogOfAFolderLacksOnlyTheSettingsOfSlurm(t *testing.T) {
	const sacct = "JobID|Submit|Start|End|State|AllocTRES\n1|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|COMPLETED|gres/gpu=8\n"
	dir := t.TempDir()
	for name, text := range map[string]string{"slurm.conf": "NodeName=n[1-4] CPUs=64 Gres=gpu:8\n", "topology.txt": "", "sacct.txt": sacct, "unknown.txt": "a,b\n1,2\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	files, err := LogFiles([]string{dir})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := lists.Map(files, filepath.Base), []string{"sacct.txt", "unknown.txt"}; !slices.Equal(got, want) {
		t.Errorf("files = %q, want %q", got, want)
	}
}
