package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/study/check"
	"github.com/gangplan/gangplan/internal/study/progress"
	"github.com/spf13/cobra"
)

type checkFlags struct {
	options  check.Options
	gate     gate.Options
	format   string
	junit    string
	summary  string
	github   bool
	exitZero bool
}

func newCheck() *cobra.Command {
	f := checkFlags{options: check.Options{Version: version()}}
	cmd := &cobra.Command{
		Use:   "check DIR",
		Short: "Compare scenarios with their baselines, as a CI gate",
		Long: `Compare scenarios with their baselines, as a CI gate.

DIR contains scenarios NAME.yaml. --update writes each one's metrics to NAME.baseline.yaml and
its transitions to NAME.transitions.gz. Exact metrics must be equal and sampled metrics within
their tolerance; DIR/corpus.yaml overrides this. For a run that differs, the report shows the
first diverging transition. See docs/guides/ci.md.

Exits with 1 if the gate fails.`,
		Example: `  gangplan check testdata/corpus
  gangplan check testdata/corpus --update
  gangplan check corpus --github --junit junit.xml --summary "$GITHUB_STEP_SUMMARY"`,
		Args: exactly(1, "the folder of the corpus"),
		RunE: func(cmd *cobra.Command, args []string) error { return f.run(cmd, args[0]) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&f.options.Update, "update", false, "rewrite the baselines and print the changes")
	flags.StringSliceVar(&f.options.Scenarios, "scenario", nil, "scenarios to check, by name; default all")
	countVar(flags, &f.options.Parallel, "parallel", 0, 0, "concurrent runs; 0 is one per processor")
	formatVar(cmd, &f.format, gate.Formats()...)
	flags.BoolVar(&f.gate.Verbose, "verbose", false, "print every metric with its baseline and limit")
	flags.StringVar(&f.junit, "junit", "", "file to write a JUnit report to")
	flags.StringVar(&f.summary, "summary", "", "file to append a Markdown summary to, such as $GITHUB_STEP_SUMMARY")
	flags.BoolVar(&f.github, "github", false, "print annotations for GitHub, on standard error unless the output is a table")
	flags.BoolVar(&f.exitZero, "exit-zero", false, "exit with 0 even if the gate fails")
	return cmd
}

func (f *checkFlags) run(cmd *cobra.Command, dir string) error {
	if err := f.checkFiles(); err != nil {
		return err
	}
	bar := progress.New(cmd.ErrOrStderr(), "runs")
	f.options.Progress = func(done, all int) { bar.Set(done, all, 0) }
	g, err := check.Run(cmd.Context(), dir, f.options)
	bar.Clear()
	if err != nil {
		return err
	}
	if err := f.write(cmd, g); err != nil {
		return err
	}
	return failedIf(!g.Passed && !f.exitZero)
}

// dataExtensions identify inputs and results, which appended Markdown would damage.
var dataExtensions = []string{
	".yaml", ".yml", ".json", ".jsonl", ".csv", ".gz", ".parquet", ".xml", ".svg", ".png", ".pdf",
}

// checkFiles refuses, before any run, reports that would damage another file.
func (f *checkFlags) checkFiles() error {
	if info, err := os.Stat(f.summary); err == nil && info.Size() > 0 &&
		slices.Contains(dataExtensions, strings.ToLower(filepath.Ext(f.summary))) {
		return &staging.Conflict{Path: f.summary, Reason: "is not Markdown, which --summary appends"}
	}
	if _, err := os.Stat(filepath.Dir(f.summary)); err != nil {
		return fmt.Errorf("%s: there is no folder %s", f.summary, filepath.Dir(f.summary))
	}
	if f.junit == "" {
		return nil
	}
	return staging.CheckFile(f.junit, staging.JUnit)
}

// write saves the report files first, so that they exist even if standard output fails.
func (f *checkFlags) write(cmd *cobra.Command, g *gate.Report) error {
	if f.junit != "" {
		if err := g.SaveJUnit(f.junit); err != nil {
			return err
		}
	}
	if f.summary != "" {
		if err := g.AppendSummary(f.summary); err != nil {
			return err
		}
	}
	if err := g.Write(cmd.OutOrStdout(), f.format, f.gate); err != nil {
		return err
	}
	if f.github {
		return g.WriteGitHub(f.annotationsTo(cmd))
	}
	return nil
}

// annotationsTo keeps annotations out of machine-readable output. GitHub reads both streams.
func (f *checkFlags) annotationsTo(cmd *cobra.Command) io.Writer {
	if f.format == "table" {
		return cmd.OutOrStdout()
	}
	return cmd.ErrOrStderr()
}
