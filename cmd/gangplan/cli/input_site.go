package cli

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/site"
)

// dumpCommand returns the command that supplies the partitions, limits and nodes of a site, or nil if a dump has supplied them.
func dumpCommand(settled *site.Site) []string {
	if settled.Base.Cluster.Imported || settled.Base.DescribesSlurm() {
		return nil
	}

	words := []string{"cluster", "dump"}
	if slices.Contains([]string{"", scenario.Batch, "slurm"}, settled.Scheduler.Policy) {
		words = append(words, "--slurm")
	}
	return nextCommand(append(words, "--out", unusedName("dump"))...)
}

const toDump = "to collect your cluster's queues, limits and nodes in a folder that you can give in place of the log"

// askForInput replaces the next command of an answer that needs more input with the command that supplies it.
func (f *inputFlags) askForInput(cmd *cobra.Command, a *answer.Answer) {
	offerWholeLog(cmd, a.Brief)
	if f.needsDump(a) {
		nextStep{toDump, f.dumpCommand}.offerIn(a.Brief)
	}
	if next := f.withSharedLimit(cmd, a); next != nil {
		nextStep{"to try one limit on all jobs, which would explain the waits", next}.offerIn(a.Brief)
	}
	if lacksQueues(a) {
		withQueueColumn(cmd).offerIn(a.Brief)
	}
	f.askForUnit(cmd, a)
}

// withSharedLimit repeats a command with the limit on all jobs that its log suggests. It is nil unless the answer leads with the
// waiting that this would explain, and the user has said nothing about quotas.
func (f *inputFlags) withSharedLimit(cmd *cobra.Command, a *answer.Answer) []string {
	check := a.Brief.Check
	if check == nil || check.SharedLimit == "" || !f.isLogAlone() || f.quotas != "" {
		return nil
	}
	if !check.LacksWaiting && !a.Brief.IsRefusal {
		return nil
	}
	return again(cmd, "--quotas", check.SharedLimit)
}

// lacksQueues reports whether an answer is stopped because its log names no queues of its dump. Any other command would stop too.
func lacksQueues(a *answer.Answer) bool {
	return notice.List(a.Findings).OfWeight(notice.StopsAnswer).Has(notice.UnroutedJobs)
}

// withQueueColumn repeats a command with a placeholder for the column of the queues. It is nil if the command reads no log.
func withQueueColumn(cmd *cobra.Command) nextStep {
	if cmd.Flags().Lookup("columns") == nil {
		return nextStep{}
	}
	return nextStep{"to name the log's column of queues, put its name in place of COLUMN", again(cmd, "--columns", "queue=COLUMN")}
}

// withEqualQuotas serves a comparison on a dump whose queues have several flavors, which no ResourceQuota can express. Its
// command infers a quota for each team and model, and every policy obeys those. For any other answer, it offers no command.
func (f *inputFlags) withEqualQuotas(cmd *cobra.Command, a *answer.Answer) nextStep {
	ignoresQuotas := slices.ContainsFunc(a.Findings, func(n notice.Note) bool {
		return n.Code == notice.IgnoredQuotas && slices.Contains(n.Policies, "per-pod")
	})
	if !ignoresQuotas || f.dump == "" || f.imported == nil || !slices.ContainsFunc(f.imported.File.Queues, hasSeveralFlavors) {
		return nextStep{}
	}

	isReplaced := func(flag string) bool { return slices.Contains([]string{"output", "out", "report", "policy"}, flag) }
	words := givenWords(cmd, func(flag string) bool { return !isReplaced(flag) && flag != "nodes" })
	dump := slices.Index(cmd.Flags().Args(), f.dump)
	if dump >= 0 {
		words = slices.Delete(words, dump, dump+1)
	}
	nodes := filepath.Join(f.dump, "nodes.json") // the whole folder would bring its queues again
	if !input.HasOnlyObjects(nodes) {
		nodes = filepath.Join(f.dump, "nodes.yaml")
	}
	if !input.HasOnlyObjects(nodes) || slices.Contains(words, "-") {
		return nextStep{}
	}

	more := []string{"--nodes", nodes}
	policies, isList := cmd.Flag("policy").Value.(pflag.SliceValue)
	if isList && cmd.Flags().Changed("policy") {
		more = append(more, "--policy", strings.Join(policies.GetSlice(), ","))
	}
	if f.trace == "" {
		more = append(more, "--trace", "YOUR-LOG.csv")
	}
	if cmd.Name() == "sweep" {
		more = append(more, "--out", unusedName("sweep"))
	}
	const purpose = "to compare all policies under equal quotas, which gangplan then finds in the log"
	return nextStep{purpose, nextCommand(slices.Concat([]string{cmd.Name()}, words, more)...)}
}

func hasSeveralFlavors(q file.Queue) bool {
	return slices.ContainsFunc(q.ResourceGroups, func(g file.ResourceGroup) bool { return len(g.Flavors) > 1 })
}

// needsDump reports whether an answer leads with waiting that a dump may explain.
func (f *inputFlags) needsDump(a *answer.Answer) bool {
	return f.dumpCommand != nil && a.Lead() == answer.CauseLeads && answer.RestLeads(a.Brief.Check)
}
