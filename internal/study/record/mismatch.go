package record

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/report"
)

// Reference is what the runs of a scenario are checked against, where no backtest is made.
type Reference struct {
	tested *file.Match
	mean   *float64 // of the recorded waits, in seconds; nil if the runs are not meant to have them
}

// ReferenceOf returns the reference for the mean waits of all jobs. It has no mean unless nine jobs in ten have a
// recorded wait.
func ReferenceOf(s *scenario.Scenario) Reference {
	c := s.Config
	var jobs, recorded int
	var seconds float64
	for j := range c.NumJobs() {
		job := c.Job(j)
		if job.Carried || c.Until > 0 && job.Submit > c.Until {
			continue
		}
		jobs++
		if job.RecordedWait != 0 {
			recorded++
			seconds += float64(job.RecordedQueueWait()) / 1e9
		}
	}
	if recorded == 0 || 10*recorded < 9*jobs {
		return newReference(s, nil)
	}
	return newReference(s, new(seconds/float64(recorded)))
}

func newReference(s *scenario.Scenario, mean *float64) Reference {
	if stated, isStated := s.Record.Waits["mean"]; isStated && mean == nil {
		mean = new(float64(stated) / 1e9)
	}
	if mean != nil && !DifferenceOf(s.Parsed()).Allows(forMismatch) {
		mean = nil
	}
	return Reference{s.Record.Match, mean}
}

// Mismatch is Reference.Mismatch for a document, which has the waits of exactly the jobs with a recorded one.
func Mismatch(s *scenario.Scenario, d *report.Document) notice.List {
	var means []float64
	if len(d.Backtest) == 0 || d.Backtest[len(d.Backtest)-1].Recorded == nil {
		for _, r := range d.Runs {
			if mean, ok := r.Metrics.Get(MetricOf("mean")); ok {
				means = append(means, mean)
			}
		}
		return newReference(s, nil).Mismatch(means)
	}
	all := &d.Backtest[len(d.Backtest)-1]
	for i, r := range all.Runs {
		ofStarted, someStart := d.Runs[i].Metrics.Get(MetricOf("mean"))
		switch {
		case r.Mean != nil:
			means = append(means, *r.Mean)
		case someStart: // a job that never fits must not hide how far off the others are
			means = append(means, ofStarted)
		}
	}
	return newReference(s, all.Recorded.Mean).Mismatch(means)
}

// Mismatch returns a note if none of some mean waits, in seconds, comes within a factor of two of the recorded one.
// A scenario that has been tested may since have been changed on purpose, and then other waits than the
// recorded ones are its point. Its match is that of the test.
func (r Reference) Mismatch(means []float64) notice.List {
	if r.tested != nil && MatchOf(r.tested.Error) == Poor {
		return poorMatch("in its backtest, simulated waits were off by a factor of %.1f", r.tested.Error)
	}
	if r.tested != nil || r.mean == nil || len(means) == 0 {
		return nil
	}
	recorded := *r.mean
	isClose := func(mean float64) bool {
		return max(recorded, mean) < 2*min(recorded, mean) || !ranking.FarApart(recorded, mean)
	}
	if slices.ContainsFunc(means, isClose) {
		return nil
	}
	nearest := slices.MinFunc(means, func(a, b float64) int { return cmp.Compare(math.Abs(a-recorded), math.Abs(b-recorded)) })
	return poorMatch("its mean wait was %s, and here it is %s", tableprint.Rounded(recorded), tableprint.Rounded(nearest))
}

func poorMatch(format string, args ...any) notice.List {
	return notice.List{notice.Doubt(notice.PoorMatch, "poor match with the log: "+format, args...)}
}
