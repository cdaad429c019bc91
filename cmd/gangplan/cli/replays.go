package cli

import (
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/spf13/pflag"
)

// replaysVar adds --replays. The value stays 0 without the flag.
func replaysVar(flags *pflag.FlagSet, to *int) {
	countVar(flags, to, "replays", 0, 1, "runs of each policy, all but the first with jittered submissions; default from the scenario, or 1")
}

// withReplays applies --replays to a scenario file.
func withReplays(file *scenario.File, replays int) (*scenario.File, error) {
	if replays == 0 {
		return file, nil
	}
	override, err := scenario.Set("--replays", "replays", strconv.Itoa(replays))
	if err != nil {
		return nil, err
	}
	return file.With(override)
}
