package record

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// OtherStart returns the value of workload.start with which every command tests what its answer owes to the start of a log, or "" if
// it needs no test. liftsQuotas says that the answer lifts the quotas, which may be the only reason for an empty start.
//
// A log that is short against its jobs does not show what ran before it: an empty start gives too short waits, and a warm one
// rests on guessed jobs. Recorded waits leave no such doubt, since the match shows how well the start fits.
// Made-up jobs leave none either: they arrive at a steady rate, and only a warm start gives them their stated load.
func OtherStart(s *scenario.Scenario, liftsQuotas bool) (start string) {
	// 1. Find the start that is in doubt.
	switch {
	case Exists(s), s.Parsed().Workload.IsDrawn():
		return ""
	case s.Warnings.Has(notice.LateWork), liftsQuotas && !s.Config.Warm && s.Parsed().Facts.Has(notice.FactOverfilledQuotas):
		start = "warm"
	case s.Assumptions.Has(notice.WarmStartFromCycles):
		start = "empty"
	default:
		return ""
	}

	// 2. The scenario may be invalid with the other one, as when carried jobs exceed a limit, or have the same jobs.
	other, invalid := ScenarioWith(s, "workload.start", start)
	if invalid != nil || other.Config.NumJobs() == s.Config.NumJobs() {
		return ""
	}
	return start
}

// StatesStart reports whether the user has given workload.start, with a flag or in a scenario that gangplan has not written.
func StatesStart(f *file.File) bool {
	origin := f.OriginOf(decode.At("workload", "start"))
	if origin == "" {
		return f.Workload.Start != "" && len(f.Facts) == 0
	}
	return origin != setsOrigin && origin != file.Generated
}
