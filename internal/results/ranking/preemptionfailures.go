package ranking

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// FailedByPreemption is the code of the notes on the jobs that simulated preemptions end.
const FailedByPreemption notice.Code = "failed-by-preemption"

// preemptionFailures returns those of a candidate's worst replay, or nil.
func (c *Candidate) preemptionFailures() (worst *metrics.PreemptionFailures) {
	for _, r := range c.Runs {
		worst = metrics.WorseFailures(worst, r.PreemptionFailures)
	}
	return worst
}

// PreemptionFailureNotes counts the jobs that fail by preemption in the worst replay of some candidates. Such a job may have
// finished in the log, so the note is never left to the details.
func PreemptionFailureNotes(all []*Candidate) notice.List {
	affected := lists.Filter(all, func(c *Candidate) bool { return c.preemptionFailures() != nil })
	if len(affected) == 0 {
		return nil
	}
	var worst *metrics.PreemptionFailures
	for _, c := range affected {
		worst = metrics.WorseFailures(worst, c.preemptionFailures())
	}
	varies := len(affected) > 1 || len(affected[0].Runs) > 1 || !affected[0].Runs[0].RanOnce()
	return notice.List{PreemptionFailureNote(under(affected, all), worst, varies)}
}

// PreemptionFailureNote is the note of PreemptionFailureNotes. where is "" or begins the sentence, as "at 32 nodes, " does.
// isWorst says that other replays or setups may lose less.
func PreemptionFailureNote(where string, f *metrics.PreemptionFailures, isWorst bool) notice.Note {
	amount := FailedJobs(f)
	if isWorst {
		amount = "up to " + amount
	}
	sentence := fmt.Sprintf("%spreemptions end %s for good in the simulation. Job %s is preempted more often than its backoffLimit or maxRetry allows",
		where, amount, f.Largest[0])
	return notice.Doubt(FailedByPreemption, "%s", text.Sentence(sentence)).
		WithRemedy(". ", "Raise that limit or, except under YuniKorn, give each Job a podFailurePolicy that ignores DisruptionTarget")
}

// FailedJobs gives the number of the jobs, and their share of the work if they have any.
func FailedJobs(f *metrics.PreemptionFailures) string {
	if f.Share == 0 {
		return text.Count(f.Jobs, "job")
	}
	return fmt.Sprintf("%s (%s of the work)", text.Count(f.Jobs, "job"), share(f.Share, 1))
}
