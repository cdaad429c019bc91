package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
)

// todayFlags are common to the commands that start from the one scheduler that the cluster runs today.
type todayFlags struct {
	start                     siteFlags
	file, policy, out, format string
}

// addInput adds the flags that describe today's cluster. ofLog ends the usage of --policy.
func (f *todayFlags) addInput(cmd *cobra.Command, ofLog string) {
	const policyUsage = "the scheduler that the cluster runs today; default the scenario's first, or the imported cluster's own"
	cmd.Flags().StringVarP(&f.file, "file", "f", "", "the scenario; - reads standard input")
	cmd.Flags().StringVar(&f.policy, "policy", "", policyUsage+ofLog)
	f.start.add(cmd.Flags())
}

// selectToday leaves a scenario with one policy. Without --policy, that is the scenario's usual one,
// or backfill for a log alone if the command takes it to be that of a batch system.
func (f *todayFlags) selectToday(cmd *cobra.Command, s *scenario.Scenario, asBatch bool) error {
	label := cmp.Or(f.policy, s.UsualPolicy())
	if f.policy == "" && f.file == "" && asBatch {
		label = "backfill"
	}
	guessed := f.policy == "" && len(s.Policies) > 1
	if err := s.Select([]string{label}); err != nil {
		return err
	}
	if len(s.Policies) > 1 {
		return fmt.Errorf("%s: --policy %s selects %d policies: expected the one that the cluster runs", commandName(cmd), label, len(s.Policies))
	}
	if guessed {
		s.Warnings.Add(notice.Warning(notice.UsualPolicy, "the cluster is taken to run %s: if it runs another scheduler, name that with --policy", label))
	}
	return nil
}

// checkScenarios makes sure that the scenarios which --out writes can name their inputs, and do not replace that of -f.
func (f *todayFlags) checkScenarios(cmd *cobra.Command, paths ...string) error {
	if f.out == "" {
		return nil
	}
	if err := f.start.checkLasting(cmd); err != nil {
		return err
	}
	for _, path := range paths {
		written, absentOutput := os.Stat(path)
		read, absentInput := os.Stat(f.file)
		if errors.Join(absentOutput, absentInput) == nil && os.SameFile(written, read) {
			return fmt.Errorf("--out would replace %s, the scenario of -f: expected another folder", path)
		}
	}
	return nil
}

// show writes a result as JSON, or else its answer with the files that were written and the next command.
func (f *todayFlags) show(cmd *cobra.Command, result any, a *answer.Answer, wrote string, next []string) error {
	if f.format == "json" {
		return tableprint.WriteJSON(cmd.OutOrStdout(), result)
	}
	a.Brief.Wrote, a.Brief.Next = wrote, next
	f.start.askForUnit(cmd, a)
	if err := a.Write(cmd.OutOrStdout(), f.format); err != nil || wrote == "" || f.format == briefFormat {
		return err
	}
	_, err := fmt.Fprintf(cmd.OutOrStdout(), "\nwrote %s\n", wrote)
	return err
}
