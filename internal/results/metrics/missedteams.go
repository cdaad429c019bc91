package metrics

import "math"

// A MissedTeam has the mean waits of a team in the log and in today's replay.
type MissedTeam struct {
	Team string `json:"team"`
	WaitPair
}

// MissedTeams returns those teams of today's replay whose mean wait is far from that in the log. On made-up sites, about half of
// the changes of such teams were wrong, against a quarter elsewhere. c may be nil.
func (c *LogCheck) MissedTeams(teams []Team) (missed []MissedTeam) {
	for _, t := range c.comparedTeams(teams) {
		if t.isMissed() {
			missed = append(missed, t.MissedTeam)
		}
	}
	return missed
}

// MostMissedTeam returns the one of the MissedTeams whose jobs have two thirds of all waiting by which the teams differ from the log.
// It is nil if there is none, or if that team has most jobs, and so only stands for the whole cluster.
func (c *LogCheck) MostMissedTeam(teams []Team) *MissedTeam {
	compared := c.comparedTeams(teams)
	var jobs int
	var gap float64
	for _, t := range compared {
		jobs, gap = jobs+t.jobs, gap+t.gap()
	}
	for _, t := range compared {
		if t.isMissed() && 3*t.gap() >= 2*gap && 2*t.jobs <= jobs {
			return &t.MissedTeam
		}
	}
	return nil
}

type comparedTeam struct {
	MissedTeam
	jobs int
}

func (c *LogCheck) comparedTeams(teams []Team) (compared []comparedTeam) {
	if c == nil {
		return nil
	}
	single, _ := SingleTeams(teams)
	for _, t := range single {
		if recorded, isLogged := c.MeanByTeam[t.Name]; isLogged && t.Name != "" && t.MeanWait != nil && !t.HasOnlyEarlierJobs {
			compared = append(compared, comparedTeam{MissedTeam{t.Name, WaitPair{recorded, *t.MeanWait}}, t.Jobs})
		}
	}
	return compared
}

func (t comparedTeam) isMissed() bool {
	const mostFactor, slackSeconds = 1.6, 600 // the slack keeps waits of a few minutes from counting
	return max(t.RecordedSeconds, t.ReplaySeconds)+slackSeconds > mostFactor*(min(t.RecordedSeconds, t.ReplaySeconds)+slackSeconds)
}

// gap is in seconds, summed over the team's jobs.
func (t comparedTeam) gap() float64 {
	return float64(float64(t.jobs) * math.Abs(t.ReplaySeconds-t.RecordedSeconds))
}
