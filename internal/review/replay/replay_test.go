package replay

import (
	"errors"
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/rundir"
)

// testdata/busy-fabric is a run of the last release with 200 contending jobs, without its tables.
func TestAnOldRunOnAVeryBusyFabricRepeats(t *testing.T) {
	runs, err := rundir.OpenAll("testdata/busy-fabric")
	if err != nil {
		t.Fatal(err)
	}
	s, err := Load(runs, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Run(t.Context(), s, 0, runs[0], nil); err != nil {
		t.Error(err)
	}

	today := *s.Config
	hardware.Of(&today).HasEagerFabric = false
	s.Config = &today
	if _, err := Run(t.Context(), s, 0, runs[0], nil); !errors.Is(err, ErrDiffers) {
		t.Errorf("with collected changes, error = %v, want %v", err, ErrDiffers)
	}
}
