package plots

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func listing(t *testing.T, dir string) string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	var list []string
	for _, e := range entries {
		list = append(list, e.Name())
	}
	return strings.Join(list, " ")
}

// Default plots follow the sweep's axes. Stale plots and staging directories are removed.
func TestWriteDefaults(t *testing.T) {
	dir := t.TempDir()
	left, old := filepath.Join(dir, staging.Prefix+"0000000a-1"), time.Now().Add(-48*time.Hour)
	if err := errors.Join(os.Mkdir(left, 0o777), os.Chtimes(left, old, old)); err != nil {
		t.Fatal(err)
	}
	wait := func(at []int) float64 { return float64(60 * (1 + at[0])) }
	two := sweepOf("wait.p95_seconds", wait, numbers("racks", "", 2, 4), numbers("load", "", 1, 2), words("policy", "gang"))
	one := falling()
	none := sweepOf("wait.p95_seconds", wait, words("policy", "gang", "per-pod"), numbers("seed", "", 1, 2))
	for _, c := range []struct {
		in    *Input
		plots string
	}{{two, "wait.p95_seconds-curve.svg wait.p95_seconds-heat.svg"}, {one, "wait.p95_seconds-curve.svg wait.p95_seconds-heat.svg"}, {none, ""}} {
		if err := WriteDefaults(dir, c.in.Sweep); err != nil {
			t.Fatal(err)
		}
		if c.plots == "" {
			wantText(t, "what is left", listing(t, dir), "")
			continue
		}
		wantText(t, "the folder", listing(t, dir), sweep.PlotsDir)
		wantText(t, "the plots", listing(t, filepath.Join(dir, sweep.PlotsDir)), c.plots)
	}
}
