package record

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// OtherStart returns the scenario with which every command tests what its answer owes to the start of a log, or nil if it needs
// no test. isStated says that the user has given the start.
//
// A log that is short against its jobs does not show what ran before it: an empty start gives too short waits, and a warm one
// rests on guessed jobs. Recorded waits leave no such doubt, since the match shows how well the start fits.
// Made-up jobs leave none either: they arrive at a steady rate, and only a warm start gives them their stated load.
func OtherStart(s *scenario.Scenario, isStated bool) *scenario.Scenario {
	// 1. Find the start that is in doubt.
	var start string
	switch {
	case Exists(s), s.Parsed().Workload.IsDrawn():
		return nil
	case s.Warnings.Has(notice.LateWork):
		start = "warm"
	case s.Assumptions.Has(workload.WarmStartFromCycles) && !isStated:
		start = "empty"
	default:
		return nil
	}

	// 2. The scenario may be invalid with the other one, as when carried jobs exceed a limit, or have the same jobs.
	other, invalid := ScenarioWith(s, "workload.start", start)
	if invalid != nil || other.Config.NumJobs() == s.Config.NumJobs() {
		return nil
	}
	return other
}
