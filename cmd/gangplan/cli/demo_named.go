package cli

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// A namedDemo makes its point in a short table, which may compare variants of its scenario.
type namedDemo struct {
	source   []byte
	scenario *scenario.Scenario
	variants []metrics.Run // those that the short table has measured
}

// run prints the short table as the brief. Other text has it above the full result, and data has the runs of
// its variants after those of the scenario.
func (d *namedDemo) run(cmd *cobra.Command, f *runFlags) error {
	ctx, out := cmd.Context(), cmd.OutOrStdout()
	var err error
	if d.scenario.Name == sevenOfEight {
		if f.story, err = storyOfSeven(ctx, d.scenario, d.source); err != nil {
			return err
		}
	}
	if f.format == briefFormat {
		return d.printBrief(cmd, f)
	}

	var short strings.Builder
	if err := d.printWithEvents(ctx, &short, f.story); err != nil {
		return err
	}
	switch {
	case f.format == "markdown":
		_, err = fmt.Fprintf(out, "```text\n%s```\n\n", &short)
	case answer.Writes(f.format):
		_, err = fmt.Fprintln(out, &short)
	case d.variants != nil:
		return d.printData(ctx, out, f.format)
	}
	if err != nil {
		return err
	}
	return f.run(cmd, d.scenario)
}

// printBrief also writes the files that the flags ask for.
func (d *namedDemo) printBrief(cmd *cobra.Command, f *runFlags) error {
	if f.wrote() != "" {
		if _, err := f.resultWithFiles(cmd, d.scenario); err != nil {
			return err
		}
	}
	if f.story != nil {
		f.story.Brief.Wrote = f.wrote()
		return f.story.Write(cmd.OutOrStdout(), briefFormat)
	}

	if err := d.printShort(cmd.Context(), cmd.OutOrStdout()); err != nil || f.wrote() == "" {
		return err
	}
	_, err := fmt.Fprintf(cmd.OutOrStdout(), "\nWrote: %s\n", f.wrote())
	return err
}

// printWithEvents lets a story, which may be nil, go on with each event of its last job.
func (d *namedDemo) printWithEvents(ctx context.Context, w io.Writer, story *answer.Answer) error {
	if story == nil {
		return d.printShort(ctx, w)
	}
	if err := story.Write(w, "table"); err != nil {
		return err
	}
	return printTimeline(ctx, &tableprint.Printer{W: w}, d.scenario, jobIndex(d.scenario.Config, timelineJob))
}

func (d *namedDemo) printShort(ctx context.Context, w io.Writer) error {
	switch d.scenario.Name {
	case failuresDemo:
		return d.printFailures(ctx, w)
	case cloudDemo:
		return d.printCloud(ctx, w)
	}
	return printSmallDemo(ctx, w, d.scenario, d.source)
}

func (d *namedDemo) printData(ctx context.Context, w io.Writer, format string) error {
	s := d.scenario
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s), study.Options{Replays: s.Replays})
	if err != nil {
		return err
	}
	document := study.Compare(s, outcomes)
	document.Version = version()
	document.Runs = append(document.Runs, d.variants...)
	return report.Render(w, format, document)
}

// measure runs the first policy of a variant, and keeps the run under a label.
func (d *namedDemo) measure(ctx context.Context, label string, s *scenario.Scenario) (metrics.Values, error) {
	outcomes, err := study.Run(ctx, s.Config, study.Choices(s)[:1], study.Options{})
	if err != nil {
		return nil, err
	}
	run := metrics.NewRun(label, outcomes[0].Result, nil)
	run.Setup = outcomes[0].Setup
	d.variants = append(d.variants, run)
	return run.Metrics, nil
}
