package sweep

import (
	"errors"
	"os"
	"path/filepath"
)

// TableFiles are the tables that a cell can have.
var TableFiles = []string{
	"decisions.parquet", "demand.parquet", "jobs.parquet", "ledger.parquet", "queues.parquet", "series.parquet",
}

// The files that a sweep writes for a review, relative to its folder.
var (
	Page        = "sweep.html"
	SummaryPlot = filepath.Join(PlotsDir, "summary.svg")
	DelayPlot   = filepath.Join(PlotsDir, "delay.svg")
	ReviewFiles = []string{Page, SummaryPlot, DelayPlot}
)

// The results of a sweep, beside its index.
const (
	RunsFile = "runs.parquet" // a row per cell
	RowsFile = "rows.parquet" // the rows of the answer, with those that have the recommended changes
	DataDir  = "data"         // the tables of all cells, by the values of their axes

	StudyFile = "study.yaml" // written by the command for the sweep of a log

	PlotsDir = "plots" // written by package plots; removed with outdated results
)

// WriteResults writes the tables, the data set and the index of a sweep into an empty folder. The index is written last.
func (s *Sweep) WriteResults(dir string, finding *Finding) error {
	if err := s.writeRuns(filepath.Join(dir, RunsFile)); err != nil {
		return err
	}
	if err := s.writeRows(filepath.Join(dir, RowsFile), finding.Answer.Result()); err != nil {
		return err
	}
	if err := s.layOut(filepath.Join(dir, DataDir)); err != nil {
		return err
	}
	f, err := os.Create(filepath.Join(dir, IndexFile))
	if err != nil {
		return err
	}
	// It is synced, so that a published index is always complete.
	return errors.Join(s.writeJSON(f, finding), f.Sync(), f.Close())
}
