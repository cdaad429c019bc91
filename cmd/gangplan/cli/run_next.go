package cli

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// needsOfDecision says what a command will ask for before it decides on a scenario, although run has answered.
func needsOfDecision(command string, s *scenario.Scenario) []string {
	if doubts := record.LoadNotes(s); doubts != nil && (command == "advise" || command == "plan") {
		return []string{"The next command needs --accept-load, because " + doubts[0].Text + "."}
	}
	if limits, _ := record.LimitsOf(s); limits == record.LimitsUnknown && command == "plan" {
		return []string{"All queues share one pool here. Add --quotas NAME=GPUS or --quotas none to the next command."}
	}
	return nil
}

// next returns the command that a planner needs after this one.
func (f *runFlags) next(cmd *cobra.Command, s *scenario.Scenario, d *report.Document) []string {
	compared := ranking.StepsIn(d.Finding)
	_, notStored := rundir.Find(f.start.file)
	switch {
	case f.out != "" && f.report == "":
		return nextCommand("report", f.out, "-o", "report.html")
	case cmd.Name() == "demo":
		return planOwnLog()
	case f.start.file != "" && notStored == nil:
		return nextCommand("report", f.start.file, "-o", "report.html")
	case f.vary != nil: // the commands below cannot run a cell, and would answer for another cluster
		return nil
	}

	var policy []string // of which the headline has spoken
	named, _ := namedPolicy(cmd)
	switch {
	case compared != nil:
		policy = []string{"--policy", cmp.Or(named, compared.All[0].Label())}
	case len(s.Policies) == 1 && cmd.Flags().Changed("policy"):
		policy = []string{"--policy", s.Policies[0].Label}
	}
	statesNetwork := slices.ContainsFunc(f.start.set, ofNetwork.MatchString)
	if compared == nil {
		if record.CanBacktest(s) && !f.isWhatIf {
			return nextOnSameInput(cmd, "backtest", policy...)
		}
		return nextOnSameInput(cmd, "advise", policy...)
	}

	// advise and plan check the recorded waits too, so they need no backtest unless they would distrust the scenario.
	asksForSize := s.TraceFormat != "" && (compared.NeedsNodes() || compared.LittleIsAtStake() && compared.OtherStart() == nil)
	isTrusted := !notice.List(d.Findings).Has(notice.PoorMatch) && record.Doubts(s) == nil
	hasDecision := compared.Proposed() != compared.All[0] || asksForSize
	hasOpenStart := f.start.isLogAlone() && !slices.ContainsFunc(f.start.set, statesStart.MatchString)
	switch other := compared.OtherStart(); {
	case record.CanBacktest(s) && !f.isWhatIf && !(isTrusted && hasDecision):
		return nextOnSameInput(cmd, "backtest", policy...)
	case compared.WaitsForTimeLimits(): // any other command would decide without them
		return nil
	case asksForSize: // a plan includes the search of advise
		return nextOnSameInput(cmd, "plan", policy...)
	case compared.NeedsChange() && compared.RestsOnGuess() && !statesNetwork: // advise leaves guessed models out, and so would not find the gain
		return sweepOfUplinks(cmd, s, policy)
	case hasOpenStart && other != nil && (other.IsHarmed || !other.NeedsChange && !compared.NeedsChange()): // only a longer log can tell more
		return nil
	case hasOpenStart && (other != nil || s.Warnings.Has(notice.LateWork)): // without a doubt about it, a later size would trust that start
		return nextOnSameInput(cmd, "advise", slices.Concat(startWithChange(s, compared), policy)...)
	}
	return nextOnSameInput(cmd, "advise", policy...)
}

// startWithChange returns the flags for the start with which the headline needs a change, the table's first. Left to
// itself, advise would give a short log a warm start.
func startWithChange(s *scenario.Scenario, compared *ranking.Steps) []string {
	isWarm := s.Config.Warm
	if other := compared.OtherStart(); other != nil && other.NeedsChange && !compared.NeedsChange() {
		isWarm = !isWarm
	}
	if isWarm {
		return []string{"--set", "workload.start=warm"}
	}
	return []string{"--set", "workload.start=empty"}
}

// sweepOfUplinks returns the command that shows the steps for each usual ratio of guessed uplinks, or nil.
func sweepOfUplinks(cmd *cobra.Command, s *scenario.Scenario, policy []string) []string {
	if !s.Racks.IsGuessed {
		return nil
	}
	axis := []string{"--steps", "--vary", s.Racks.Field() + "=1,2,4,8", "--out", unusedName("uplinks")}
	if !s.Today().IsKnown() { // the sweep must not state a scheduler that the headline has only supposed
		policy = nil
	}
	return nextOnSameInput(cmd, "sweep", slices.Concat(policy, axis)...)
}
