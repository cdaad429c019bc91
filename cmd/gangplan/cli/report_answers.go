package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/htmlreport"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
)

// answerFile returns the JSON that a path is or holds, or "".
func answerFile(path string) string {
	for _, name := range []string{"", plan.File, size.File, advise.File, backtest.File} {
		if info, err := os.Stat(filepath.Join(path, name)); err == nil && !info.IsDir() {
			return filepath.Join(path, name)
		}
	}
	return ""
}

// answerPage makes the page of an answerFile.
func answerPage(path string) (*htmlreport.Page, error) {
	if whole, err := plan.Read(path); err != nil {
		return nil, err
	} else if whole != nil {
		return htmlreport.Plan(whole, filepath.Dir(path)), nil
	}
	if report, err := backtest.Read(path); err != nil {
		return nil, err
	} else if report != nil {
		return htmlreport.Backtest(report)
	}
	if advice, err := advise.Read(path); err != nil {
		return nil, err
	} else if advice != nil {
		return htmlreport.Advice(advice)
	}

	sizing, err := size.Read(path)
	if err != nil {
		return nil, err
	}
	return htmlreport.Size(sizing)
}

// reviewPage joins the answers of several folders.
func (f *replayFlags) reviewPage(cmd *cobra.Command, paths []string, onlyOpening bool) (*htmlreport.Page, error) {
	paths = lists.Distinct(lists.Map(paths, filepath.Clean))
	var pages []*htmlreport.Page
	for i, path := range paths {
		page, err := f.pageOf(cmd, []string{path}, onlyOpening || i > 0) // only the first can lead with a timeline or a grid
		if err != nil {
			return nil, err
		}
		pages = append(pages, page)
	}

	// The steps of a plan may be those of several logs. A plan or a sweep speaks for one site.
	if at := slices.IndexFunc(pages, (*htmlreport.Page).IsOfPlanOrSweep); at >= 0 {
		for i, page := range pages {
			if !page.Log.IsSame(pages[at].Log) {
				return nil, fmt.Errorf("%s has %s, and %s has %s: expected folders of one log", paths[at], logName(pages[at].Log), paths[i], logName(page.Log))
			}
		}
	}
	return htmlreport.Several(paths, pages), nil
}

func logName(log *metrics.Log) string {
	if log == nil {
		return "no record of a log (run it again if it has one)"
	}
	name := fmt.Sprintf("the log %s with %s", log.Name, text.Count(log.OwnJobs(), "job"))
	if log.From != "" {
		name += " from " + log.From
	}
	return name
}
