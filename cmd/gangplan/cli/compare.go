package cli

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/replay"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/compare"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

type compareFlags struct {
	options   compare.Options
	exitZero  bool
	threshold string
	minTime   string
	format    string
}

func newCompare() *cobra.Command {
	var f compareFlags
	cmd := &cobra.Command{
		Use:   "compare A B",
		Short: "Which of two stored results is better?",
		Long: `Compare B with A: run directories, folders of them, or sweeps. Trailing NAME=VALUE path
elements filter the runs, as in results/policy=gang.

The sides are ranked by job delay, work delay and undone work, as run ranks policies. Runs are
paired by policy and axes, or by seed where each side has one policy or value. Each other
metric is tested over the seeds by Wilcoxon's signed-rank test with Holm's correction; jobs
are paired within each pair of runs. A count of a single seed is exact. A difference below
--threshold, or one that the medians do not confirm, is neither better nor worse.

Exits with 1 if anything is worse, unless B wins the ranking. Idle and wasted hours are not
judged. With --metric, the named metrics alone decide.`,
		Example: `  gangplan run -f scenario.yaml --out results
  gangplan compare results/gang results/gang-topology
  gangplan compare sweep/policy=gang sweep/policy=gang-topology -o markdown
  gangplan compare before after -o benchfmt | benchstat -col /side -`,
		Args: exactly(2, "two run directories, folders of runs, or sweeps"),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0], args[1]) },
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&f.options.Metrics, "metric", nil, "metrics to compare: names, prefixes such as wait.*, or all; default a standard set")
	flags.Float64Var(&f.options.Confidence, "confidence", 0.95, "confidence level of intervals and tests")
	flags.StringVar(&f.threshold, "threshold", fmt.Sprintf("%g%%", 100*compare.DefaultThreshold.Relative),
		"smallest difference that matters, as a share of A; 0 judges every difference")
	flags.StringVar(&f.minTime, "threshold-time", fmt.Sprintf("%gs", compare.DefaultThreshold.Seconds),
		"smallest difference in a time that matters")
	flags.BoolVar(&f.exitZero, "exit-zero", false, "exit with 0 even if something is worse")
	formatVar(cmd, &f.format, compare.Formats()...)
	cobra.CheckErr(cmd.RegisterFlagCompletionFunc("metric", complete(append(study.MetricNames(), "all"))))
	return cmd
}

func (f *compareFlags) run(cmd *cobra.Command, a, b string) error {
	if err := f.setThreshold(cmd.Flags().Changed("threshold-time")); err != nil {
		return err
	}
	left, err := compare.Load(a)
	if err != nil {
		return err
	}
	right, err := compare.Load(b)
	if err != nil {
		return err
	}
	remove, err := replay.WithSameWork(cmd.Context(), append(left.Runs(), right.Runs()...), version(), nil)
	defer remove()
	if err != nil {
		return err
	}
	c, err := compare.Compare(left, right, f.options)
	if err != nil {
		return err
	}
	c.Version = version()
	if err := c.Render(cmd.OutOrStdout(), f.format, afterCompare(a, b)...); err != nil {
		return err
	}
	return failedIf(c.Worsened() && !f.exitZero)
}

// setThreshold reads the two flags. A threshold of 0 also turns off the default one for times.
func (f *compareFlags) setThreshold(timeGiven bool) error {
	number, isPercent := strings.CutSuffix(f.threshold, "%")
	share, err := strconv.ParseFloat(number, 64)
	if isPercent {
		share /= 100
	}
	if err != nil || !(share >= 0 && share < 1) {
		return fmt.Errorf("compare: --threshold %q: expected a share below 100%%, as 5%% or 0.05", f.threshold)
	}
	minTime, err := duration.Parse(f.minTime)
	if err != nil {
		return fmt.Errorf("compare: --threshold-time %q: %w", f.minTime, err)
	}
	f.options.Threshold.Relative = share
	if share > 0 || timeGiven {
		f.options.Threshold.Seconds = time.Duration(minTime).Seconds()
	}
	return nil
}

// afterCompare returns the command that makes a page of both sides, or else shows all rows.
func afterCompare(a, b string) []string {
	for _, path := range []string{a, b} {
		if _, err := rundir.Find(path); err != nil || sweep.Is(path) {
			return nextCommand("compare", a, b, "-o", "markdown")
		}
	}
	return nextCommand("report", a, b, "-o", "report.html")
}
