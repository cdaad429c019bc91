package ranking

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the teams that pay for a what-if. It goes by the job delay, because a percentile overlooks most of a team's jobs.

// A TeamLoss has a team's figures on both sides, as means over the seeds and replays.
type TeamLoss struct {
	Team string `json:"team"`
	// BeforeSeconds and AfterSeconds are p95 waits. Each is nil if it falls on a job that does not start.
	BeforeSeconds *float64 `json:"before_seconds"`
	AfterSeconds  *float64 `json:"after_seconds"`

	JobDelayBeforeSeconds float64  `json:"job_delay_before_seconds"`
	JobDelayAfterSeconds  *float64 `json:"job_delay_after_seconds"` // nil if none of the team's jobs finishes
	// MoreUndoneJobs counts the further jobs that never finish. The job delay leaves them out, and may so even fall.
	MoreUndoneJobs int `json:"more_undone_jobs,omitempty"`
}

// MeanTeams returns the teams of a candidate's first run, each with its mean p95 wait and delays over all seeds and replays.
func MeanTeams(c *Candidate) []metrics.Team {
	ofSeeds := lists.Map(c.Runs, func(r *metrics.Run) []metrics.Team { return r.Teams })
	return lists.Map(c.Runs[0].Teams, func(t metrics.Team) metrics.Team { return t.MeanAmong(ofSeeds) })
}

func teamLosses(before, after *Candidate) (losses []TeamLoss) {
	today := MeanTeams(before)
	for _, team := range MeanTeams(after) {
		was := lists.Find(today, team.Is)
		if team.Name == "" || was == nil || was.JobDelay == nil {
			continue
		}

		loss := TeamLoss{
			Team:                  team.Name,
			BeforeSeconds:         was.P95,
			AfterSeconds:          team.P95,
			JobDelayBeforeSeconds: *was.JobDelay,
			JobDelayAfterSeconds:  team.JobDelay,
			MoreUndoneJobs:        max(0, int(math.Ceil(team.UndoneJobs-was.UndoneJobs))),
		}
		if loss.MoreUndoneJobs > 0 || loss.rise() > leastSeconds {
			losses = append(losses, loss)
		}
	}

	slices.SortStableFunc(losses, func(a, b TeamLoss) int {
		return cmp.Or(cmp.Compare(b.MoreUndoneJobs, a.MoreUndoneJobs), cmp.Compare(b.rise(), a.rise()))
	})
	return losses
}

// rise is that of the job delay, in seconds.
func (l TeamLoss) rise() float64 {
	if l.JobDelayAfterSeconds == nil {
		return 0
	}
	return *l.JobDelayAfterSeconds - l.JobDelayBeforeSeconds
}

func (l TeamLoss) isClear() bool {
	return l.MoreUndoneJobs > 0 || ClearlyLonger(l.JobDelayBeforeSeconds+l.rise(), l.JobDelayBeforeSeconds)
}

// clearLosers returns the teams that a headline may call losers. The largest rise can be a small share of a long delay.
func (e *Effect) clearLosers() []TeamLoss { return lists.Filter(e.Losers, TeamLoss.isClear) }

// knowsTeamDelays is false if the losers are missing only because the delays are, as when until cuts jobs off.
func (e *Effect) knowsTeamDelays() bool {
	isKnown := func(t metrics.Team) bool { return t.Name == "" || t.JobDelay != nil || t.UndoneJobs > 0 }
	teams := slices.Concat(MeanTeams(e.Before.Setup), MeanTeams(e.After.Setup))
	return len(lists.Filter(teams, isKnown)) == len(teams)
}
