package cli

import (
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// fairnessFlags keep chance and unequal defaults from deciding a comparison. Each sets the scenario
// field of its name.
type fairnessFlags struct {
	replays int // 0 without the flag
	packing bool

	packingFlag *pflag.Flag // nil for a command without it
}

func (f *fairnessFlags) add(flags *pflag.FlagSet) {
	f.addReplays(flags)
	f.addPacking(flags)
}

func (f *fairnessFlags) addReplays(flags *pflag.FlagSet) {
	countVar(flags, &f.replays, "replays", 0, 1, "runs of each policy, all but the first with jittered submissions; default from the scenario, or up to 5 for a log, or 1")
}

func (f *fairnessFlags) addPacking(flags *pflag.FlagSet) {
	flags.BoolVar(&f.packing, "packing", false, "make every policy pack pods onto few nodes; --packing=false says that your scheduler spreads them")
	f.packingFlag = flags.Lookup("packing")
}

// statedPacking returns nil without that flag.
func (f *fairnessFlags) statedPacking() *bool {
	if f.packingFlag == nil || !f.packingFlag.Changed {
		return nil
	}
	return &f.packing
}

// applyTo changes a loaded scenario.
func (f *fairnessFlags) applyTo(s *scenario.Scenario) {
	if f.replays > 0 {
		s.SetReplays(f.replays)
	}
	if f.packing {
		s.SetPacking()
	} else if f.statedPacking() != nil {
		s.KeepPlacements()
	}
}

// override returns a scenario file with the flags.
func (f *fairnessFlags) override(parsed *file.File) (*file.File, error) {
	return quickstart.WithFairness(parsed, f.replays, f.statedPacking())
}
