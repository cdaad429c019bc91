package record

import (
	"cmp"
	"math"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/report"
)

// Mismatch returns the note by which the runs of a scenario admit a poor match with its log, if any.
// A scenario that has been tested may since have been changed on purpose, and then other waits than the
// recorded ones are its point. Its match is that of the test.
func Mismatch(s *scenario.Scenario, d *report.Document) notice.List {
	if tested := s.Record.Match; tested != nil {
		if MatchOf(tested.Error) != Poor {
			return nil
		}
		return poorMatch("in its backtest, simulated waits were off by a factor of %.1f", tested.Error)
	}
	isWhatIf := s.Record.Changes != nil || ChangedDemand(s.Parsed()) != nil || cmp.Or(s.Parsed().Scale.Cluster, 1) != 1
	if isWhatIf || len(d.Backtest) == 0 {
		return nil
	}
	return farFromRecord(&d.Backtest[len(d.Backtest)-1])
}

// farFromRecord warns if no run comes within a factor of two of the recorded mean wait.
func farFromRecord(all *report.Group) notice.List {
	if all.Recorded == nil || all.Recorded.Mean == nil {
		return nil
	}
	recorded, nearest := *all.Recorded.Mean, math.Inf(1)
	for _, r := range all.Runs {
		if r.Mean == nil {
			continue
		}
		isClose := max(recorded, *r.Mean) < 2*min(recorded, *r.Mean) || !ranking.FarApart(recorded, *r.Mean)
		if isClose {
			return nil
		}
		if math.Abs(*r.Mean-recorded) < math.Abs(nearest-recorded) {
			nearest = *r.Mean
		}
	}
	if math.IsInf(nearest, 1) {
		return nil
	}
	return poorMatch("its mean wait was %s, and here it is %s",
		tableprint.Rounded(recorded), tableprint.Rounded(nearest))
}

func poorMatch(format string, args ...any) notice.List {
	return notice.List{notice.Warning(notice.PoorMatch, "poor match with the log: "+format, args...).Weighing(notice.MayReverse)}
}
