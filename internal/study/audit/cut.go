package audit

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file allows for a log that was cut by submission time, and so lacks the jobs that still ran in its first days.

// FirstDays are those of a log that was cut by submission time, in which earlier jobs may still have had the GPUs.
type FirstDays struct {
	Seconds float64 `json:"seconds"`
	Share   float64 `json:"share"` // of all waiting
}

// HaveMost reports whether the days have over half of the waiting. f may be nil.
func (f *FirstDays) HaveMost() bool { return f != nil && f.Share > 0.5 }

// unseenStart returns the seconds at the start of a log that show no cause, given those from its first submission to its last, and
// those for which its jobs then still use a tenth of the cluster. The jobs from before the log stayed about as long.
func unseenStart(period, overhang float64) float64 {
	const day = 24 * 3600
	if period < 6*day {
		return 0
	}
	return min(overhang, period/3)
}

// idleStart returns the seconds until the end of the last outage that began on the first day, before the log's own jobs kept the
// cluster busy. A cluster that is full of earlier jobs looks the same, as Theta does if its log is cut at day 120.
func (s *sweep) idleStart(outages []Outage, busyFrom float64) (seconds float64) {
	for _, o := range outages {
		if o.From < min(busyFrom, s.first+secondsOfDay) {
			seconds = min(o.To, s.last) - s.first
		}
	}
	return seconds
}

// earlierBacklog returns the seconds until the cluster was first full, if most waiting with room came before that and no steady level
// explains it. The log then seems to begin behind more jobs than it leaves at its end. Otherwise the result is 0.
func (a *Audit) earlierBacklog(s *sweep) float64 {
	hasLevel := a.Cause(metrics.CauseFewerNodes, metrics.CauseLiftedLimit) != nil
	full := slices.IndexFunc(s.stretches, func(t stretch) bool { return t.used >= s.full })
	if !a.log.LacksEarlierJobs || a.Waiting.Held < leastShare || hasLevel || full < 0 {
		return 0
	}

	held := lists.Map(s.stretches, func(t stretch) float64 { return t.held })
	if lists.Sum(held[:full]) <= lists.Sum(held[full:]) {
		return 0
	}
	seconds := s.stretches[full].from - s.first
	if isTooLong := unseenStart(a.Seconds, seconds) < seconds; isTooLong {
		return 0
	}
	return seconds
}

// inFirstDays returns a split that claims no free GPUs, since those days cannot show any.
func (c Causes) inFirstDays() Causes {
	c.Unclear += c.Held + c.Outages
	c.Held = 0
	c.Outages = 0
	c.backlog = 0
	return c
}

// CutLog is the code of CutNotes.
const CutLog notice.Code = "cut-log"

// CutNotes asks for the earlier jobs, if the first days of a cut log have as much of the waiting as a cause needs.
func (s Summary) CutNotes() notice.List {
	first := s.FirstDays
	if first == nil || first.Share < leastShare {
		return nil
	}

	n := notice.Doubt(CutLog, "%.0f%% of the waiting was in the first %s, when jobs from before the log may have had the GPUs", 100*first.Share, tableprint.Rounded(first.Seconds))
	if !first.HaveMost() {
		n = n.Weighing(notice.MayChange)
	}
	return notice.List{n.WithRemedy(". ", "Export the two weeks before it too, and add --set workload.completeFrom=14d")}
}
