package ranking

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file finds the teams that gain and lose by a change. It goes by the job delay, because a percentile overlooks most of a
// team's jobs.

// MeanTeams returns the teams of a candidate's first run, each with its mean p95 wait and delays over all seeds and replays.
func MeanTeams(c *Candidate) []metrics.Team {
	return metrics.MeanTeams(lists.Map(c.Runs, func(r *metrics.Run) []metrics.Team { return r.Teams })...)
}

// AddTeams gives a brief the teams of its advised row against those of today's, unless it has the teams of a what-if or lacks
// one of those rows.
func AddTeams(b *answer.Brief) {
	today := lists.Find(b.Rows, func(row *answer.Row) bool { return row.IsBase && !row.IsRival })
	advised := answer.AdvisedRow(b.Rows, b.Ruling)
	if b.Teams == nil && today != nil && advised != nil && !advised.IsBase {
		b.Teams = compareTeams(&Candidate{Runs: today.Runs}, &Candidate{Runs: advised.Runs})
	}
}

// CompareTeamsOfLog is compareTeams for a result that has kept only the teams of its runs.
func CompareTeamsOfLog(today, after []metrics.Team, log *metrics.Log) *answer.Teams {
	side := func(teams []metrics.Team) *Candidate {
		return &Candidate{Runs: []*metrics.Run{{Teams: teams, Log: log}}}
	}
	return compareTeams(side(today), side(after))
}

// compareTeams returns the teams that have jobs on both sides: first those that gain, then those that lose, and among those the
// largest change first. It returns nil unless today's cluster has several teams that can be judged.
func compareTeams(before, after *Candidate) *answer.Teams {
	if len(before.Runs) == 0 || len(after.Runs) == 0 {
		return nil
	}
	was, is := teamsIn(before), teamsIn(after)
	compared := lists.Filter(was.names, func(name string) bool { return is.has(name) })
	if len(was.names) < 2 || compared == nil {
		return nil
	}

	// A result that has not counted the teams' jobs also gave all replays the same copies for more demand. Those alone can seem to
	// make a team gain or lose.
	hasOtherJobs := before.setup().Arrivals != after.setup().Arrivals
	if hasOtherJobs && !slices.ContainsFunc(compared, func(name string) bool { return is.means[name].Jobs > 0 }) {
		return nil
	}

	table := &answer.Teams{Lacking: max(was.lacking, is.lacking)}
	for _, name := range compared {
		a, b := was.means[name], is.means[name]
		change := answer.TeamChange{Team: name, Jobs: a.Jobs, Outcome: answer.IsLevel, Today: teamFigures(a), After: teamFigures(b)}
		change.MoreUndoneJobs = furtherJobs(b.UndoneJobs - a.UndoneJobs)
		change.EndsJobsEarly = after.setup().EndsJobsEarly && submittedBy(name, after) < submittedBy(name, before)

		// The job delay leaves out the work that is never done, so it may even fall when there is more of that.
		switch {
		case change.MoreUndoneJobs > 0, change.EndsJobsEarly:
			change.Outcome = answer.Loses
		case change.MoreUndoneJobs < 0:
			change.Outcome = answer.Gains
		case a.JobDelay == nil || b.JobDelay == nil:
			change.IsUnknown = a.UndoneJobs == 0
		default:
			today, changed := was.candidate(name), is.candidate(name)
			lower := LowerDelayOfTeam(today, changed, len(compared))
			if lower != Neither && (before.Runs[0].Log == nil || !mayBeCoincidence(a, b, len(compared))) {
				change.Outcome = outcomeIfLower[lower]
				break
			}
			moved, _ := lowerDelay(metrics.JobDelay, today, changed)
			isTwofold := DifferTwofold(*a.JobDelay, *b.JobDelay)
			change.MayBeChance, change.MayLose = moved != Neither || isTwofold, isTwofold && change.Rise() > 0
		}
		table.Changes = append(table.Changes, change)
	}
	fitOf(before, after).addTo(table.Changes)
	markNamedTeams(table.Changes, before, after, is)

	order := []answer.TeamOutcome{answer.Gains, answer.Loses, answer.IsLevel}
	slices.SortStableFunc(table.Changes, func(a, b answer.TeamChange) int {
		return cmp.Or(slices.Index(order, a.Outcome)-slices.Index(order, b.Outcome), answer.ByLargestChange(a, b))
	})
	return table
}

// submittedBy returns the GPU-hours of a team's jobs, or 0 if they were not measured.
func submittedBy(team string, c *Candidate) (gpuHours float64) {
	if room := c.Runs[0].Room; room != nil {
		for _, u := range room.Uses {
			if u.Team == team {
				gpuHours += u.SubmittedGPUHours
			}
		}
	}
	return gpuHours
}

var outcomeIfLower = map[Side]answer.TeamOutcome{A: answer.Loses, B: answer.Gains, Neither: answer.IsLevel}

// furtherJobs rounds a difference of means away from zero, since a job that one replay strands is a loss too.
func furtherJobs(difference float64) int {
	const rounding = 1e-9
	return int(math.Copysign(math.Ceil(math.Abs(difference)-rounding), difference))
}

func teamFigures(t metrics.Team) answer.TeamFigures {
	return answer.TeamFigures{P95WaitSeconds: t.P95, JobDelaySeconds: t.JobDelay}
}

// markNamedTeams marks the teams whose quota or number of jobs differs between the sides. A change that does so to all names none.
func markNamedTeams(changes []answer.TeamChange, before, after *Candidate, is teamsOfSide) {
	quotaBefore, quotaAfter := quotasOf(before), quotasOf(after)
	isNamed := func(c answer.TeamChange) bool {
		return quotaBefore[c.Team] != quotaAfter[c.Team] || c.Jobs != is.means[c.Team].Jobs
	}

	if named := lists.Filter(changes, isNamed); len(named) < answer.MostTeams {
		for i := range changes {
			changes[i].IsNamed = isNamed(changes[i])
		}
	}
}

// quotasOf returns the GPUs of each queue's quota, as a mean over the window.
func quotasOf(c *Candidate) map[string]float64 {
	gpus := map[string]float64{}
	window, _ := c.Runs[0].Metrics.Get("window.seconds")
	for _, g := range c.Runs[0].Groups {
		if quota, isKnown := g.Metrics.Get(metrics.QuotaGPUHours); isKnown && window > 0 {
			gpus[g.Name] = math.Round(quota * 3600 / window)
		}
	}
	return gpus
}

// teamsOfSide has the teams of a candidate that have submitted jobs.
type teamsOfSide struct {
	runs    []*metrics.Run
	names   []string                  // the largest first
	means   map[string]metrics.Team   // over the seeds
	bySeed  []map[string]metrics.Team // as runs
	lacking int                       // teams that were only measured as a sum
}

func teamsIn(c *Candidate) teamsOfSide {
	byName := func(teams []metrics.Team) map[string]metrics.Team {
		single, _ := metrics.SingleTeams(teams)
		found := map[string]metrics.Team{}
		for _, t := range single {
			found[t.Name] = t
		}
		return found
	}

	means := MeanTeams(c)
	side := teamsOfSide{runs: c.Runs, means: byName(means)}
	side.bySeed = lists.Map(c.Runs, func(r *metrics.Run) map[string]metrics.Team { return byName(r.Teams) })
	means, side.lacking = metrics.SingleTeams(means)
	side.names = lists.Filter(lists.Map(means, func(t metrics.Team) string { return t.Name }), side.has)
	return side
}

// has is false for the jobs without a team.
func (s teamsOfSide) has(name string) bool {
	team, isKnown := s.means[name]
	return isKnown && name != "" && !team.HasOnlyEarlierJobs
}

// candidate returns the job delay of one team as that of a whole run, for the rules of a comparison.
func (s teamsOfSide) candidate(name string) *Candidate {
	delay := func(seconds float64) metrics.Values { return metrics.Values{{Name: metrics.JobDelay, Number: seconds}} }
	c := &Candidate{}
	for i, r := range s.runs {
		team := s.bySeed[i][name]
		if team.JobDelay == nil {
			continue
		}
		own := &metrics.Run{Seed: r.Seed, Digest: lastDigest(r), Setup: r.Setup, Metrics: delay(*team.JobDelay)}
		for _, seconds := range team.JobDelays {
			own.Replays = append(own.Replays, metrics.Replay{Digest: own.Digest, Metrics: delay(seconds)})
		}
		c.Runs = append(c.Runs, own)
	}
	return c
}

// A TeamLoss is a team's row of the table of teams, as the key losers of an effect has it.
type TeamLoss struct {
	Team string `json:"team"`
	// BeforeSeconds and AfterSeconds are p95 waits. Each is nil if it falls on a job that does not start.
	BeforeSeconds *float64 `json:"before_seconds"`
	AfterSeconds  *float64 `json:"after_seconds"`

	JobDelayBeforeSeconds float64  `json:"job_delay_before_seconds"`
	JobDelayAfterSeconds  *float64 `json:"job_delay_after_seconds"` // nil if none of the team's jobs finishes
	MoreUndoneJobs        int      `json:"more_undone_jobs,omitempty"`
}

// teamLosses returns Effect.Losers. It accepts nil.
func teamLosses(teams *answer.Teams) []TeamLoss {
	if teams == nil {
		return nil
	}
	losers := lists.Filter(teams.Changes, func(c answer.TeamChange) bool {
		return c.Today.JobDelaySeconds != nil && c.Outcome == answer.Loses
	})
	slices.SortStableFunc(losers, func(a, b answer.TeamChange) int {
		return cmp.Or(cmp.Compare(max(0, b.MoreUndoneJobs), max(0, a.MoreUndoneJobs)), cmp.Compare(b.Rise(), a.Rise()))
	})
	return lists.Map(losers, func(c answer.TeamChange) TeamLoss {
		return TeamLoss{c.Team, c.Today.P95WaitSeconds, c.After.P95WaitSeconds, *c.Today.JobDelaySeconds, c.After.JobDelaySeconds, max(0, c.MoreUndoneJobs)}
	})
}
