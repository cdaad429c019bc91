package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// withoutRefusal replaces a next command that would refuse the scenario's load, although run has answered, with the reason.
func withoutRefusal(a *answer.Answer, s *scenario.Scenario) {
	b := a.Brief
	doubts := record.LoadNotes(s)
	if doubts == nil || len(b.Next) < 2 || b.Next[1] != "advise" && b.Next[1] != "plan" {
		return
	}
	a.Findings = append(a.Findings, notice.Doubt(notice.DoubtfulLoad, "Check the log next, because %s.", doubts[0].Text).
		WithRemedy(". ", "If the log is right, run %s with --accept-load", b.Next[1]))
	b.Next = nil
}

// next returns the command that a planner needs after this one.
func (f *runFlags) next(cmd *cobra.Command, r *runResult) nextStep {
	s, d := r.scenario, r.document
	compared := ranking.StepsIn(d.Finding)
	_, notStored := rundir.Find(f.start.file)
	switch {
	case r.folder != "" && f.report == "":
		return nextStep{toSeeCharts, nextCommand("report", f.out, "-o", "report.html")}
	case cmd.Name() == "demo":
		return planOwnLog()
	case f.changes != nil && f.report == "": // the folder has the runs without them
		return nextStep{toSeeCharts, again(cmd, "--report", "report.html")}
	case f.changes != nil:
		return nextStep{}
	case f.start.file != "" && notStored == nil:
		return nextStep{toSeeCharts, nextCommand("report", f.start.file, "-o", "report.html")}
	case f.vary != nil: // the commands below cannot run a cell, and would answer for another cluster
		return nextStep{}
	case s.Assumptions.Has(notice.HopelessTimeout): // the headline has the remedy
		return nextStep{}
	}

	if withRules := f.withSlurmRules(cmd, s); withRules != nil {
		return nextStep{"to simulate Slurm's partitions and limits too", withRules}
	}

	var policy []string // of which the headline has spoken
	named := namedPolicy(cmd)
	switch {
	case compared != nil:
		policy = []string{"--policy", cmp.Or(named, compared.All[0].Label())}
	case len(s.Policies) == 1 && cmd.Flags().Changed("policy"):
		policy = []string{"--policy", s.Policies[0].Label}
	}
	canBacktest := record.CanBacktest(s) && !f.isWhatIf
	if s.Expected != nil { // the nodes of this run are a guess
		return nextStep{toSizeCluster, nextOnSameInput(cmd, "plan", policy...)}
	}

	if compared == nil {
		if canBacktest {
			return nextStep{toCheckReplay, nextOnSameInput(cmd, "backtest", policy...)}
		}
		return nextStep{toFindChanges, nextOnSameInput(cmd, "advise", policy...)}
	}

	// advise and plan check the recorded waits too. After a poor match, a plan still gives ranges if it can audit the log.
	isPoorMatch := notice.List(d.Findings).Has(notice.PoorMatch)
	isDistrusted := record.Doubts(s) != nil && record.LoadNotes(s) == nil || isPoorMatch && !compared.LeadsWithChange() && !record.CanAudit(s)
	asksForSize := s.TraceFormat != "" && !compared.LeadsWithChange()
	switch {
	case canBacktest && isDistrusted:
		return nextStep{toCheckReplay, nextOnSameInput(cmd, "backtest", policy...)}
	case compared.RecordedPeaks() != nil && f.start.isLogAlone():
		return stepsWithQuotas(cmd, compared.RecordedPeaks().Flag(), cmp.Or(named, compared.All[0].Label()))
	case compared.DependsOnScheduler() && isPoorMatch && f.start.isLogAlone():
		return nextStep{"to try changes to today's scheduler", nextOnSameInput(cmd, "run", "--policy", s.Today().Policy, "--steps")}
	case asksForSize: // a plan includes the search of advise
		return nextStep{toSizeCluster, nextOnSameInput(cmd, "plan", policy...)}
	}
	return nextStep{toFindChanges, nextOnSameInput(cmd, "advise", policy...)}
}

// withSlurmRules returns the same run on the whole dump, if Slurm ran on only its nodes. Otherwise it returns nil.
func (f *runFlags) withSlurmRules(cmd *cobra.Command, s *scenario.Scenario) []string {
	isSlurm := func(p scenario.PolicyChoice) bool { return p.Root() == "slurm" }
	if !f.start.startsFromLog() || !s.Assumptions.Has(notice.RulesLeftOut) || !slices.ContainsFunc(s.Policies, isSlurm) {
		return nil
	}

	words := []string{"run", f.start.nodes}
	logs := cmd.Flags().Args()
	for _, log := range logs {
		words = append(words, "--trace", log)
	}
	flags := givenWords(cmd, func(name string) bool { return name == "policy" || name != "nodes" && isInputFlag(name) })[len(logs):]
	if words = append(words, flags...); slices.Contains(words, "-") {
		return nil
	}
	return nextCommand(words...)
}

// followLever lets the next command address the cause of waiting that a comparison leaves. A refusal keeps its own.
func (f *runFlags) followLever(cmd *cobra.Command, r *runResult, a *answer.Answer) {
	b := a.Brief
	asksForReport := len(b.Next) < 2 || b.Next[1] == "report"
	if asksForReport || f.withSlurmRules(cmd, r.scenario) != nil || a.Lead() != answer.DecisionLeads || r.scenario.Expected != nil {
		return
	}

	finding := r.document.Finding
	switch policy := ranking.TodaysPolicy(finding); ranking.UnchangedCauseIn(finding).Lever {
	case ranking.QuotaLever:
		b.NextFor = "to try other settings, such as lending idle quota between teams"
		b.Next = nextOnSameInput(cmd, "advise", "--policy", policy)
		if f.start.isLogAlone() && !f.isWhatIf { // one policy then gives the steps
			b.Next = nextOnSameInput(cmd, "run", "--policy", policy)
		}
	case ranking.NodesLever:
		b.NextFor = toSizeCluster
		b.Next = nextOnSameInput(cmd, "plan", "--policy", policy)
	}
}

// leaveOutHarm keeps the next search from starting with settings that the answer has just found harmful. It keeps what befalls a
// site, such as more demand or an outage, since other settings may soften that. The purpose of the command says which it does.
func leaveOutHarm(r *runResult, b *answer.Brief) {
	searches := len(b.Next) > 1 && (b.Next[1] == "advise" || b.Next[1] == "plan")
	if !searches || !ranking.EffectIn(r.document.Finding).Harms() {
		return
	}

	setting := func(fields ...string) []string {
		return lists.Filter(b.Next, func(word string) bool {
			flag, change, _ := strings.Cut(word, " ")
			change = text.FromShellWord(change)
			return flag == "--set" && slices.Contains(fields, change[:max(0, strings.IndexAny(change, ".[="))])
		})
	}
	chosen := setting("quota", "queues", "userLimit", "userLimits", "cohorts", "borrowing", "preemption", "maxTime", "restartTime")
	if len(chosen) == 0 || len(setting("demand", "nodes", "scale", "workload", "outage", "events", "failures", "mtbf")) > 0 {
		b.NextFor += " in this what-if"
		return
	}
	b.NextFor += ", without this change"
	b.Next = lists.Filter(b.Next, func(word string) bool { return !slices.Contains(chosen, word) })
}

// stepsWithQuotas returns the command that follows an answer whose log shows quotas. The user can correct them there, and
// sees their match with the log before any advice.
func stepsWithQuotas(cmd *cobra.Command, quotas, policy string) nextStep {
	const purpose = "to try the quotas that the log suggests"
	if file.PolicyName(policy) == "per-pod" { // which would ignore them
		return nextStep{purpose, nextOnSameInput(cmd, "run", "--quotas", quotas)}
	}
	return nextStep{purpose, nextOnSameInput(cmd, "run", "--quotas", quotas, "--policy", policy, "--steps")}
}
