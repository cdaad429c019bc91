package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/review/htmlreport"
	"github.com/gangplan/gangplan/internal/review/replay"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func newReport() *cobra.Command {
	var f replayFlags
	var out string
	cmd := &cobra.Command{
		Use:   "report DIR... -o report.html",
		Short: "How do I get one HTML page of stored results?",
		Long: `Write one HTML page that needs no network. DIR is what run, demo, sweep, plan, backtest, advise or
size wrote with --out, or the JSON of one of the last four. Several answers, such as a plan and two
sweeps of one log, become one review. Runs of different scenarios, such as today's cluster and a
proposal, are compared with their costs. Runs of one scenario are its seeds, and the first is
repeated for the timeline.`,
		Example: "  gangplan report results -o report.html\n  gangplan report today proposal -o report.html\n  gangplan report plan timeouts sizes -o review.html\n  gangplan report sweep --where timeout=5m -o report.html",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 || out == "" {
				return errors.New("report: expected a folder of results and -o FILE, or -o - for standard output")
			}
			if out != "-" {
				if err := checkPage(out); err != nil {
					return err
				}
			}
			page, err := f.page(cmd, args, false)
			if err != nil {
				return err
			}
			if out == "-" {
				return page.Write(cmd.OutOrStdout())
			}
			return staging.WriteFile(out, staging.HTML, page.Write)
		},
	}
	cmd.Flags().StringVarP(&out, "output", "o", "", "file to write; - is standard output")
	f.add(cmd.Flags())
	return cmd
}

// page makes that of any results. onlyOpening is as in htmlreport.Options.
func (f *replayFlags) page(cmd *cobra.Command, paths []string, onlyOpening bool) (*htmlreport.Page, error) {
	defer showProgress(cmd, "loading")()
	if len(paths) > 1 && slices.ContainsFunc(paths, hasOwnAnswer) {
		return f.reviewPage(cmd, paths, onlyOpening)
	}
	return f.pageOf(cmd, paths, onlyOpening)
}

// hasOwnAnswer is false for runs, which are ranked together with those of other folders.
func hasOwnAnswer(path string) bool { return sweep.Is(path) || holdsOnlyAnswer(path) }

// pageOf takes one result, or several folders of runs.
func (f *replayFlags) pageOf(cmd *cobra.Command, paths []string, onlyOpening bool) (_ *htmlreport.Page, err error) {
	o := htmlreport.Options{Paths: paths, Where: f.where, OnlyOpening: onlyOpening, KeepsLabels: f.keepsLabels}
	if o.Replay, err = f.options(cmd); err != nil {
		return nil, err
	}
	if sweep.Is(paths[0]) {
		s, err := sweep.Read(paths[0])
		if err != nil {
			return nil, err
		}
		if err := s.Show(f.metrics); err != nil {
			return nil, err
		}
		return htmlreport.Sweep(cmd.Context(), s, o)
	}
	folders, err := f.openFolders(paths)
	if err == nil {
		remove, err := replay.WithSameWork(cmd.Context(), slices.Concat(folders...), version(), o.Replay.Folders)
		defer remove()
		if err != nil {
			return nil, err
		}
		return htmlreport.Runs(cmd.Context(), folders, o)
	}
	if answerFile(paths[0]) == "" || len(paths) > 1 || f.where != nil {
		return nil, err
	}
	return answerPage(answerFile(paths[0]))
}

// openFolders opens the runs at each path.
func (f *replayFlags) openFolders(paths []string) (folders [][]*rundir.Run, err error) {
	for _, path := range paths {
		runs, err := f.openRuns(path)
		if err != nil {
			return nil, err
		}
		folders = append(folders, runs)
	}
	return folders, nil
}

// checkReport checks the value of --report, beside that of --out.
func checkReport(page, out string) error {
	switch {
	case page == "":
		return nil
	case page == "-":
		return errors.New("--report -: expected a file, because the table goes to standard output")
	case out != "" && filepath.Dir(page) == filepath.Clean(out): // the command makes that folder
		if _, err := os.Stat(out); err != nil {
			return checkPageName(page)
		}
	}
	return checkPage(page)
}

func checkPage(path string) error {
	if err := staging.CheckFile(path, staging.HTML); err != nil {
		return err
	}
	return checkPageName(path)
}

// checkPageName refuses a name that promises another format than HTML.
func checkPageName(path string) error {
	others := []string{".pdf", ".png", ".svg", ".jpg", ".md", ".docx", ".pptx", ".xlsx", ".csv", ".json"}
	ext := filepath.Ext(path)
	if !slices.Contains(others, strings.ToLower(ext)) {
		return nil
	}
	return fmt.Errorf("%s: a report is an HTML page: expected a name such as %s.html. A browser prints it as PDF, and `gangplan plot` writes single charts",
		path, strings.TrimSuffix(path, ext))
}

// writeReport writes the page of --report. Figures are drawn from run directories, so without --out
// the runs are stored in a temporary folder.
func (f *runFlags) writeReport(cmd *cobra.Command, result *runResult) (err error) {
	if f.report == "" {
		return nil
	}
	s := result.scenario
	dir, labels := result.folder, study.Labels(study.Choices(s))
	if dir == "" {
		if dir, err = os.MkdirTemp("", "gangplan-report-"); err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		if _, err := study.Save(dir, *study.Manifest(version(), s), result.outcomes); err != nil {
			return err
		}
	}
	runs, err := rundir.OpenAll(dir)
	if err != nil {
		return err
	}
	runs = slices.DeleteFunc(runs, func(r *rundir.Run) bool { return !slices.Contains(labels, r.Manifest.Label) })
	sortRuns(runs, labels, func(m *rundir.Manifest) string { return m.Label })
	page, err := htmlreport.Runs(cmd.Context(), [][]*rundir.Run{runs},
		htmlreport.Options{Scenario: s, Trades: result.document.Trades, Command: commandLine(cmd), Story: f.story})
	if err != nil {
		return err
	}
	return staging.WriteFile(f.report, staging.HTML, page.Write)
}
