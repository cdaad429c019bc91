package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/site"
)

// dumpCommand returns the command that supplies the partitions, limits and nodes of a site, or nil if a dump has supplied them.
func dumpCommand(settled *site.Site) []string {
	if settled.Base.Cluster.Imported || settled.Base.Slurm != nil {
		return nil
	}

	words := []string{"cluster", "dump"}
	if slices.Contains([]string{"", scenario.Batch, "slurm"}, settled.Scheduler.Value) {
		words = append(words, "--slurm")
	}
	return append(nextCommand(append(words, "--out", unusedName("dump"))...), "# use it in place of the log")
}

// askForInput replaces the next command of an answer that needs more input with the command that supplies it.
func (f *inputFlags) askForInput(cmd *cobra.Command, a *answer.Answer) {
	if f.needsDump(a) {
		a.Brief.Next = f.dumpCommand
	}
	f.askForUnit(cmd, a)
}

// needsDump reports whether an answer leads with waiting that a dump may explain.
func (f *inputFlags) needsDump(a *answer.Answer) bool {
	return f.dumpCommand != nil && a.Lead() == answer.CauseLeads && answer.RestLeads(a.Brief.Check)
}
