package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// onTeams returns the sentences of a headline that name the team which gains most, and the team which loses most.
func (e *Effect) onTeams() (sentences []answer.Sentence) {
	if e.teams == nil {
		return nil
	}
	changes := e.teams.Changes
	first := func(outcome answer.TeamOutcome) *answer.TeamChange {
		return lists.Find(changes, func(c *answer.TeamChange) bool { return c.Outcome == outcome })
	}
	name := func(c *answer.TeamChange, verb string) []answer.Sentence {
		return append(sentences, answer.Sentence{Role: answer.Figures, Code: answer.OnChangedTeam, Text: e.onTeam(*c, verb)})
	}
	say := func(words string) []answer.Sentence { return append(sentences, answer.Figures.Of(words)...) }
	gainer, loser := first(answer.Gains), first(answer.Loses)
	if gainer != nil {
		sentences = name(gainer, "gains")
	}
	if e.Shortfalls != nil { // the headline begins with those who lose their work
		return sentences
	}
	if loser != nil {
		return name(loser, "loses")
	}

	// A headline must not call a change harmless if a tier loses, or if some team may.
	isUnknown := slices.ContainsFunc(changes, func(c answer.TeamChange) bool { return c.IsUnknown })
	doubtful := lists.Filter(changes, func(c answer.TeamChange) bool { return c.MayBeChance })
	rising := lists.Filter(doubtful, func(c answer.TeamChange) bool { return c.Rise() > 0 })
	mayLose := e.teams.OnPossibleLoss()
	hidesCutWork := e.After.Setup.setup().EndsJobsEarly && submittedBy(changes[0].Team, e.After.Setup) == 0
	switch {
	case isUnknown, hidesCutWork, e.changesPreemption(), e.topTierLoses():
		return sentences
	case len(rising) > answer.MostTeams:
		return say(fmt.Sprintf("The job delay rises for %s and falls for %d, but for each of them that may be chance.",
			text.Count(len(rising), "team"), len(doubtful)-len(rising)))
	case mayLose != "":
		return say(mayLose)
	case e.teams.Lacking > 0:
		return say(fmt.Sprintf("None of the %d largest teams clearly loses.", len(changes)))
	case gainer != nil:
		return say("No team clearly loses.")
	}
	return say("No team clearly gains or loses.")
}

// teamsWith returns those with an outcome, the largest change first.
func (e *Effect) teamsWith(outcome answer.TeamOutcome) []answer.TeamChange {
	return lists.Filter(e.teams.Changes, func(c answer.TeamChange) bool { return c.Outcome == outcome })
}

// tradeOfTeams is a clause that names the teams which gain and lose, if there are a few of both. It is "" if the effect has something
// graver to say first, or is about other jobs than all.
func (e *Effect) tradeOfTeams() string {
	after := e.After.Setup
	isPlain := after.Amount(metrics.UndoneJobs) == e.Before.Setup.Amount(metrics.UndoneJobs) && after.Runs[0].Added == nil && after.Runs[0].Capped == nil
	if e.teams == nil || !isPlain || e.Shortfalls != nil || e.leadsWithOutage() || e.changesPreemption() || e.After.P95WaitSeconds == nil || e.overloadSentence() != "" {
		return ""
	}

	gaining, losing := e.teamsWith(answer.Gains), e.teamsWith(answer.Loses)
	if len(gaining) == 0 || len(losing) == 0 || len(gaining)+len(losing) > shownNames {
		return ""
	}
	fare := func(teams []answer.TeamChange, verb string) string {
		return teamsInWords(teams...) + " " + text.Plural(len(teams), verb+"s", verb)
	}
	return fare(gaining, "gain") + ", but " + fare(losing, "lose")
}

func teamsInWords(teams ...answer.TeamChange) string {
	return metrics.TeamsInWords(lists.Map(teams, func(c answer.TeamChange) string { return c.Team })...)
}

// figureOfTeam returns the p95 wait of a team, or its job delay if the change lies elsewhere.
func (e *Effect) figureOfTeam(c answer.TeamChange) (figure string, change answer.Change) {
	before, after := c.Today.P95WaitSeconds, c.After.P95WaitSeconds
	figure, change = "job delay", c.DelayChange()
	if before != nil && after != nil && FarApart(*before, *after) && *after > *before == (c.Rise() > 0) {
		figure, change = "p95 wait", answer.Change{Before: answer.Wait(before), After: answer.Wait(after)}
	}
	if e.After.ExpectedWait != nil { // the headline's other waits are corrected by the log's
		figure = "simulated " + figure
	}
	return figure, change
}

// onTeam words the change of the team that gains or loses most.
func (e *Effect) onTeam(c answer.TeamChange, verb string) string {
	name := teamsInWords(c)
	switch {
	case c.MoreUndoneJobs > 0:
		return text.Sentence(fmt.Sprintf("%s loses most: %s.", name, text.CountOf(c.MoreUndoneJobs, "more of its jobs never finishes", "more of its jobs never finish")))
	case c.EndsJobsEarly:
		ended := lists.Filter(e.teams.Changes, func(c answer.TeamChange) bool { return c.EndsJobsEarly })
		return text.Sentence(fmt.Sprintf(text.Plural(len(ended), "%s loses, because some of its jobs end early.", "%s lose, because some of their jobs end early."), teamsInWords(ended...)))
	case c.MoreUndoneJobs < 0:
		return text.Sentence(fmt.Sprintf("%s gains most: %s.", name, text.CountOf(-c.MoreUndoneJobs, "more of its jobs finishes", "more of its jobs finish")))
	}

	figure, change := e.figureOfTeam(c)
	if len(e.teamsWith(c.Outcome)) == 1 {
		return fmt.Sprintf("The %s of %s %s.", figure, name, change)
	}
	return text.Sentence(fmt.Sprintf("%s %s most: its %s %s.", name, verb, figure, change))
}
