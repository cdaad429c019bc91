package ranking

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the notes on a comparison that turns on something which the log does not record.

const lostWork = "window.gpu_hours.lost"

// leastLostShare is the difference in discarded work, as a share of all work, that can move a ranking. It is small,
// because long jobs lose most and the work delay weights them.
const leastLostShare = 0.001

// TimeLimitNotes says what a comparison of time limits with true run times shows if jobs have no limit.
func TimeLimitNotes(candidates []*Candidate) notice.List {
	var defaults []string
	hasActual, withoutLimit := false, 0.0
	for _, c := range candidates {
		switch e := c.setup().Estimates; {
		case e == nil:
		case e.Actual:
			hasActual = true
		default:
			defaults = lists.AppendNew(defaults, e.DefaultTime)
			withoutLimit = max(withoutLimit, e.WithoutLimit)
		}
	}
	assumed := strings.Join(defaults, " or ")
	switch {
	case !hasActual || withoutLimit < leastShare:
		return nil
	case withoutLimit < 1:
		return notice.List{notice.Doubt(notice.NoTimeLimits, "The log has no time limit for %.0f%% of the jobs. For those, this compares true run times "+
			"with an assumed limit of %s, and not with what users ask for.", math.Floor(100*withoutLimit), assumed)}
	}
	return notice.List{notice.Doubt(notice.NoTimeLimits, "The log has no time limits, so it cannot show what wrong limits cost. "+
		"This compares true run times with an assumed limit of %s for every job.", assumed)}
}

// CheckpointNotes warns where some candidates differ in discarded work, which checkpoints would mostly save.
func CheckpointNotes(candidates []*Candidate) notice.List {
	least, most := slices.MinFunc(candidates, byAmount(lostWork)), slices.MaxFunc(candidates, byAmount(lostWork))
	isUnstated := most.setup().NoCheckpoints && least.setup().NoCheckpoints
	if !isUnstated || !differInLostWork(most.Amount(lostWork), least.Amount(lostWork), most.Amount(submittedWork)) {
		return nil
	}

	from := "zero"
	if slices.ContainsFunc(candidates, stopsAtCap) { // a stop saves the job's progress, as a checkpoint would
		from += " or from its last stop at the cap, which favours the cap"
	}
	n := notice.Doubt(notice.LostFromStart, "The log does not show checkpoints, so gangplan assumes that an interrupted job starts again from %s.", from)
	return notice.List{n.WithRemedy(". ", "%s", CheckpointRemedy)}
}

// CheckpointRemedy states checkpoints that cost nothing, since the logged run times have the site's own checkpoints already.
const CheckpointRemedy = "If your jobs resume, state that with --set 'workload.rules=[{set: {checkpoint: {interval: 1h}}}]'"

// DifferInLostWork reports whether two runs differ so much in discarded work that checkpoints could change their order.
func DifferInLostWork(a, b metrics.Values) bool {
	lostA, _ := a.Get(lostWork)
	lostB, _ := b.Get(lostWork)
	submitted, _ := a.Get(submittedWork)
	return differInLostWork(lostA, lostB, submitted)
}

func differInLostWork(a, b, submitted float64) bool { return math.Abs(a-b) > leastLostShare*submitted }

func stopsAtCap(c *Candidate) bool {
	stopped := c.Runs[0].Capped
	return stopped != nil && stopped.Jobs > 0
}
