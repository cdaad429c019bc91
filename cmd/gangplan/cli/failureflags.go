package cli

import (
	"errors"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// moveIncompleteFailures takes the arguments of --set and --vary. If only an axis completes the rate of failures that --set
// begins, no cluster has had that rate, so each such setting becomes an axis with one value.
func moveIncompleteFailures(set, vary []string) (kept, axes []string) {
	isComplete := setsAny(set, "failures", "failures.trace") || setsAny(set, uptimePath) && setsAny(set, repairPath)
	if isComplete || !setsAny(vary, uptimePath, repairPath, "mtbf", "mttr") {
		return set, vary
	}

	axes = slices.Clone(vary)
	for _, change := range set {
		if strings.HasPrefix(change, "failures.") {
			axes = append(axes, change)
		} else {
			kept = append(kept, change)
		}
	}
	return kept, axes
}

const uptimePath, repairPath = "failures.meanUptime", "failures.meanRepair"

// setsAny reports whether one of some arguments PATH=VALUE has one of the paths.
func setsAny(changes []string, paths ...string) bool {
	return slices.ContainsFunc(changes, func(change string) bool {
		path, _, _ := strings.Cut(change, "=")
		return slices.Contains(paths, path)
	})
}

// checkRepairTime refuses an mttr that would change nothing, since no node fails. The value none asks for no change.
func checkRepairTime(f *file.File, set, axes []string) error {
	hasRate := f.MTBF != 0 || file.Or(f.Failures, file.Failures{}).MeanUptime != 0 || setsAny(axes, "mtbf", "failures", uptimePath)
	statesTime := func(change string) bool {
		path, values, _ := strings.Cut(change, "=")
		return path == "mttr" && values != "null"
	}
	if slices.ContainsFunc(slices.Concat(set, axes), statesTime) && !hasRate {
		return errors.New("mttr: no node fails at a rate: expected mtbf beside it, as in --set mtbf=200d")
	}
	return nil
}
