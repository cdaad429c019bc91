package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/spf13/cobra"
)

type backtestFlags struct {
	start                startFlags
	file, policy, format string
}

func newBacktest() *cobra.Command {
	var f backtestFlags
	cmd := &cobra.Command{
		Use:   "backtest (-f scenario.yaml | --trace FILE --nodes 32x8)",
		Short: "Measure how well simulated waits predict those of a job log",
		Long: `Replay a log that has recorded waits on the cluster that it came from. The first 60 % of the log
give a correction by job size, and the rest scores three predictions: the simulated waits, the
corrected ones, and a repetition of the first part. See docs/guides/job-log.md.`,
		Example: "  gangplan backtest --trace jobs.csv --nodes 32x8",
		Args:    noArguments("the scenario is given as -f"),
		RunE:    func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	flags := cmd.Flags()
	flags.StringVarP(&f.file, "file", "f", "", "the scenario; - reads standard input")
	flags.StringVar(&f.policy, "policy", "", "the cluster's scheduler; default the first of the scenario, or backfill for a log alone")
	f.start.add(flags)
	formatVar(cmd, &f.format, backtest.Formats()...)
	return cmd
}

func (f *backtestFlags) run(cmd *cobra.Command) error {
	if f.file == "" && f.start.trace == "" {
		return errors.New("backtest: expected -f scenario.yaml, or --trace FILE with --nodes")
	}
	s, err := f.start.scenario(cmd, f.file)
	if err != nil {
		return err
	}
	if err := backtest.Check(s.Config); err != nil {
		return fmt.Errorf("backtest: %w", err)
	}
	usual := "backfill"
	if f.file != "" {
		usual = s.Policies[0].Label
	}
	if err := s.Select([]string{cmp.Or(f.policy, usual)}); err != nil {
		return err
	}
	if len(s.Policies) > 1 {
		return fmt.Errorf("backtest: --policy %s selects %d policies: expected the one that the cluster ran", f.policy, len(s.Policies))
	}
	outcomes, err := study.Run(cmd.Context(), s.Config, study.Choices(s), study.Options{})
	if err != nil {
		return err
	}
	report, err := backtest.Of(s.Policies[0].Label, outcomes[0].Result)
	if err != nil {
		return fmt.Errorf("backtest: %w", err)
	}
	report.Assumptions = append([]string{}, s.Assumptions...)
	report.Warnings = append([]string{}, s.Warnings...)
	return report.Render(cmd.OutOrStdout(), f.format)
}
