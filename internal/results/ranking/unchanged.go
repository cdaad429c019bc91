package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the cause of waiting that outweighs a comparison, because none of its rows changes it.

// A Lever is what a site must change to shorten the waits that a comparison leaves.
type Lever int

// The levers.
const (
	NoLever Lever = iota
	QuotaLever
	NodesLever
)

// An UnchangedCause has most of the best row's waiting, and about as much under every other row.
type UnchangedCause struct {
	Lever Lever
	Share float64 // of the recommended row's waiting, or of the best row's if several are about equally good
}

// UnchangedCauseIn returns the zero value unless the finding is a choice among policies that leaves long waits.
func UnchangedCauseIn(f *Finding) UnchangedCause {
	if f.steps != nil || f.Outcome == Unranked || !f.offersChoice() || len(Candidates(f)) < 2 {
		return UnchangedCause{}
	}

	// 1. The waiting must be long, and the replay must be fit to explain it.
	best := f.best[0]
	causes := best.waitShares()
	check := f.logCheck()
	missesLog := check != nil && (check.Match == metrics.PoorMatch || answer.LeadingCause(check) != nil)
	if causes == nil || !best.WaitsLong() || missesLog || best.Overload() != nil || differInCluster(f.all) {
		return UnchangedCause{}
	}

	// 2. One cause must have most of it, under every row.
	main := causes[0]
	changesCause := func(c *Candidate) bool {
		others := c.waitShares()
		at := slices.IndexFunc(others, func(w waitShare) bool { return w.Metric == main.Metric })
		return at < 0 || DifferTwofold(others[at].secondsPerJob, main.secondsPerJob)
	}
	if main.share <= 0.5 || slices.ContainsFunc(Candidates(f), changesCause) {
		return UnchangedCause{}
	}

	// 3. The headline speaks of the recommended row, which need not have the best figures.
	share := main.share
	if choice := Choice(f); choice != nil {
		own := lists.Find(choice.waitShares(), func(w *waitShare) bool { return w.Metric == main.Metric })
		share = cmp.Or(own, &main).share
	}
	return UnchangedCause{Lever: best.leverFor(main.Metric), Share: share}
}

// TodaysPolicy returns the label of the candidate that was checked against the log, or else that of the best.
func TodaysPolicy(f *Finding) string {
	row, _ := describedRow(Ordered(f))
	return row.Label()
}

// leverFor returns NoLever for a cause that is the scheduler's own, or behind which its placement or admission may stand.
func (c *Candidate) leverFor(cause string) Lever {
	switch {
	case cause == quotaWait && !c.Runs[0].WaitingTime.QuotaIsCluster && !c.booksFreeGPUs():
		return QuotaLever
	case cause == capacityWait && !c.leavesMuchIdle():
		return NodesLever
	}
	return NoLever
}

func (u UnchangedCause) sentences() []answer.Sentence {
	reason, isKnown := map[Lever]string{QuotaLever: "quota", NodesLever: "a lack of free GPUs"}[u.Lever]
	if !isKnown {
		return nil
	}
	const format = "The larger problem is %s, which still causes %s%% of the waiting."
	return answer.Reservation.Of(fmt.Sprintf(format, reason, text.Number(100*u.Share, 0)))
}
