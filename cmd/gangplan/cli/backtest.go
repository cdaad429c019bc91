package cli

import (
	"bytes"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/progress"
)

type backtestFlags struct {
	start                     siteFlags
	file, policy, out, format string
}

func newBacktest() *cobra.Command {
	var f backtestFlags
	cmd := &cobra.Command{
		Use:   "backtest (-f scenario.yaml | LOG --nodes 32x8)",
		Short: "Measure how well simulated waits predict those of a job log",
		Long: `Simulate a log that has recorded waits on the cluster that it came from. The first 60 % of the log
choose the start and suggest quotas. The rest gives the match: good, fair or poor.
--out writes the scenario that was scored, for advise and size.
See docs/guides/backtest.md.`,
		Example: "  gangplan backtest --trace jobs.csv --nodes 32x8 --out checked",
		Args:    inputArgument(&f.file, &f.start.startFlags),
		RunE:    func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	flags := cmd.Flags()
	flags.StringVarP(&f.file, "file", "f", "", "the scenario; - reads standard input")
	flags.StringVar(&f.policy, "policy", "", todaysPolicyUsage+", or backfill for a log alone")
	f.start.add(flags)
	flags.StringVar(&f.out, "out", "", "folder, or name of a .yaml file, for the scenario that was scored")
	formatVar(cmd, &f.format, backtest.Formats()...)
	return cmd
}

// outFile returns the folder and the name of the scenario that --out asks for.
func (f *backtestFlags) outFile() (dir, name string) {
	if filepath.Ext(f.out) == ".yaml" {
		return filepath.Dir(f.out), filepath.Base(f.out)
	}
	return f.out, "scenario.yaml"
}

// files returns what --out gets. A folder also gets the result, for report.
func (f *backtestFlags) files(source, result []byte) []staging.File {
	dir, name := f.outFile()
	files := []staging.File{{Name: name, Data: source, Command: staging.Backtest}}
	if dir == f.out {
		files = append(files, staging.File{Name: backtest.File, Data: result})
	}
	return files
}

func (f *backtestFlags) run(cmd *cobra.Command) error {
	dir, name := f.outFile()
	if f.out != "" {
		if err := f.start.checkLasting(cmd); err != nil {
			return err
		}
		if err := checkNotInput(filepath.Join(dir, name), f.file); err != nil {
			return err
		}
		if err := staging.CheckWrite(dir, f.files(nil, nil)...); err != nil {
			return err
		}
	}
	meter := progress.Start(cmd.ErrOrStderr(), "simulating the log")
	defer meter.Stop()
	evaluator, err := f.start.evaluator(cmd, f.file)
	if err != nil {
		return err
	}
	report, err := backtest.Run(cmd.Context(), evaluator, func(s *scenario.Scenario) error {
		usual := "backfill"
		if f.file != "" {
			usual = s.UsualPolicy()
		}
		return selectToday(cmd, s, f.policy, usual)
	})
	meter.Stop()
	if err != nil {
		return err
	}
	if f.out == "" {
		return f.show(cmd, report, "", again(cmd, "--out", unusedName("today")))
	}
	source, err := report.Scenario(dir)
	if err != nil {
		return err
	}
	stored := *report
	stored.Command, stored.Version = commandLine(cmd), version()
	var result bytes.Buffer
	if err := stored.Render(&result, "json"); err != nil {
		return err
	}
	if err := staging.WriteFiles(dir, f.files(source, result.Bytes())); err != nil {
		return err
	}
	path := filepath.Join(dir, name)
	return f.show(cmd, report, path, nextCommand("advise", "-f", path, "--out", unusedName("advice")))
}

func (f *backtestFlags) show(cmd *cobra.Command, report *backtest.Report, wrote string, next []string) error {
	if !answer.Writes(f.format) {
		return report.Render(cmd.OutOrStdout(), f.format)
	}
	return writeAnswer(cmd, f.format, report.Answer(), wrote, next)
}
