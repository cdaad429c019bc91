package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/htmlreport"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
)

// answerFiles returns the JSON that each path is or holds, or nil if some path has none.
func answerFiles(paths []string) (files []string) {
	isFile := func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && !info.IsDir()
	}
	for _, path := range paths {
		candidates := []string{path}
		for _, name := range []string{plan.File, size.File, advise.File, backtest.File} {
			candidates = append(candidates, filepath.Join(path, name))
		}
		at := slices.IndexFunc(candidates, isFile)
		if at < 0 {
			return nil
		}
		files = append(files, candidates[at])
	}
	return files
}

// answersPage makes the page of a plan, or of one or more of its steps. files are the answerFiles of paths.
func answersPage(paths, files []string) (*htmlreport.Page, error) {
	var steps []htmlreport.Step
	alone := len(files) == 1
	for i, path := range files {
		whole, err := plan.Read(path)
		switch {
		case err != nil:
			return nil, err
		case whole != nil && alone:
			return htmlreport.Plan(whole)
		case whole != nil:
			return nil, fmt.Errorf("%s: is a plan, which is reported alone", paths[i])
		}

		report, err := backtest.Read(path)
		if err != nil {
			return nil, err
		}
		if report != nil {
			steps = append(steps, htmlreport.Step{Title: "Backtest: " + paths[i], Command: report.Command, Log: report.Log, Answer: report.Answer()})
			continue
		}

		advice, err := advise.Read(path)
		switch {
		case err != nil:
			return nil, err
		case advice != nil && alone:
			return htmlreport.Advice(advice)
		case advice != nil:
			steps = append(steps, htmlreport.Step{Title: "Advice: " + paths[i], Command: advice.Command, Log: advice.Log, Answer: advice.Answer(answer.Page)})
			continue
		}

		sizing, err := size.Read(path)
		switch {
		case err != nil:
			return nil, err
		case alone:
			return htmlreport.Size(sizing)
		}
		steps = append(steps, htmlreport.Step{Title: "Size: " + paths[i], Command: sizing.Command, Log: sizing.Log, Answer: sizing.Answer(answer.Page), Charts: plots.Search(sizing)})
	}
	return htmlreport.Steps(steps)
}
