package deck

import (
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file shows who gains and who loses by the change of an answer.

// gains is nil unless the answer has several teams and a change, or if the chart of the headline has those teams.
func (r Result) gains() *Slide {
	teams, ruling := r.Answer.Brief.Teams, r.ruling()
	if teams == nil || r.teamsLead() || ruling.Kind == answer.CannotTell {
		return nil
	}
	if !teams.IsOfWhatIf {
		advised := answer.AdvisedRow(r.Answer.Result().Rows, ruling)
		changesNothing := advised == nil || advised.IsBase || r.hasEarlierStep()
		if changesNothing || r.matchesPoorly() {
			return nil
		}
	}

	c := r.gainsChart()
	s := &Slide{Kind: GainsSlide, Title: r.gainsTitle(), Chart: c, Terms: meaningsOf(p95Wait, jobDelay), Foot: r.footOf(c)}
	s.Words = plots.JoinSentences(r.onTeamsAboveTarget(), r.Answer.OnGainBeyondLog(), r.Answer.Review().Losses, r.Answer.Review().Requeues)
	if r.teamsLackWhatIf() {
		s.Words = plots.JoinSentences("The chart compares this option with today's cluster without the what-if, and not with the what-if alone.", s.Words)
	}
	return s
}

// teamsLackWhatIf reports whether only the second side of the teams has the what-if. A plan stores the teams of today's cluster.
func (r Result) teamsLackWhatIf() bool { return r.Answer.Review().WhatIf.Changes != nil }

// teamNoun is the word for one of the teams of a simulation.
func (r Result) teamNoun() string {
	if r.LookBack != nil && r.LookBack.HasRowsOfUsers {
		return "user"
	}
	return "team"
}

// inWords names one or two teams, and counts more.
func (r Result) inWords(teams []answer.TeamChange) string {
	if len(teams) > 2 {
		return text.Count(len(teams), r.teamNoun())
	}
	return text.List(lists.Map(teams, func(c answer.TeamChange) string { return named(r.teamNoun(), c.Team) }))
}

// named puts the noun before the name of a team or a user, unless the name of a team has that noun already.
func named(noun, name string) string {
	if noun == "team" {
		return metrics.TeamsInWords(name)
	}
	return noun + " " + text.OneLine(name)
}

func (r Result) teamsThat(outcome answer.TeamOutcome) []answer.TeamChange {
	return lists.Filter(r.Answer.Brief.Teams.Changes, func(c answer.TeamChange) bool { return c.Outcome == outcome })
}

// changeOfTeams names the change by which the teams of the answer gain or lose.
func (r Result) changeOfTeams() string {
	advised := answer.AdvisedRow(r.Answer.Result().Rows, r.ruling())
	switch {
	case advised != nil && (r.Answer.Review().MayWait && r.schedule() == nil || r.teamsLackWhatIf() || r.ruling().IsTie): // the row has more than the headline recommends now
		return `the option "` + advised.Name + `"`
	case !r.Answer.Brief.Teams.IsOfWhatIf:
		return "the recommended option"
	case r.Answer.Brief.Effect != nil && r.Answer.Brief.Effect.Action != "":
		return "the moved quota"
	case r.Answer.Brief.Effect != nil:
		return r.Answer.Brief.Effect.Change
	}
	return "the what-if"
}

func (r Result) gainsTitle() string {
	teams, noun := r.Answer.Brief.Teams, r.teamNoun()
	gaining, losing := r.teamsThat(answer.Gains), r.teamsThat(answer.Loses)
	change := r.changeOfTeams()
	clause := func(some []answer.TeamChange, verb string) string {
		switch len(some) {
		case 0:
			return "no " + noun + " clearly " + verb + "s"
		case 1:
			return r.inWords(some) + " " + verb + "s"
		}
		return r.inWords(some) + " " + verb
	}

	switch all := len(teams.Changes) + teams.Lacking; {
	case len(gaining) == all:
		return fmt.Sprintf("With %s, every %s gains.", change, noun)
	case len(losing) == all:
		return fmt.Sprintf("With %s, every %s loses.", change, noun)
	case gaining == nil && losing == nil:
		return fmt.Sprintf("With %s, no %s clearly gains or loses.", change, noun)
	}
	return fmt.Sprintf("With %s, %s, and %s.", change, clause(gaining, "gain"), clause(losing, "lose"))
}

// shownTeams returns the teams that a chart has room for, in their order. It takes by turns those that lose and gain most.
func shownTeams(all []answer.TeamChange) []answer.TeamChange {
	rank, seen := map[string]int{}, map[answer.TeamOutcome]int{}
	for _, c := range all {
		seen[c.Outcome]++
		switch {
		case c.IsNamed:
			rank[c.Team] = 1
		case c.Outcome == answer.IsLevel:
			rank[c.Team] = len(all) + seen[c.Outcome]
		default:
			rank[c.Team] = seen[c.Outcome]
		}
	}
	chosen := slices.SortedStableFunc(slices.Values(all), func(a, b answer.TeamChange) int { return rank[a.Team] - rank[b.Team] })
	chosen = chosen[:min(len(chosen), answer.MostTeams)]
	return lists.Filter(all, func(c answer.TeamChange) bool { return slices.Contains(chosen, c) })
}

// The colours of the two sides, as in the charts of sizes.
var beforeColor, afterColor = figure.Style(1), figure.Style(0)

// gainsChart has the wait of each team on both sides, and the job delay, by which a team gains or loses. The answer must have teams.
func (r Result) gainsChart() *plots.Chart {
	teams, result := r.Answer.Brief.Teams, r.Answer.Result()
	shown := shownTeams(teams.Changes)

	before, after := "today", "with the what-if"
	base := lists.Find(result.Rows, func(row *answer.Row) bool { return row.IsBase })
	if advised := answer.AdvisedRow(result.Rows, result.Ruling); !teams.IsOfWhatIf && advised != nil {
		after = advised.Name
		if base != nil && r.Answer.Review().IsOfSweep {
			before = "today: " + base.Name
		} else if base != nil && base.Runs != nil { // the row of a size may have the recorded wait, unlike this chart
			before = base.Name
		}
		if r.teamsLackWhatIf() {
			before = "today, without the what-if"
		}
	} else if effect := r.Answer.Brief.Effect; effect != nil {
		before = effect.Before.Name
	}

	panel := func(title string, of func(answer.TeamFigures) *float64) figure.Panel {
		longest := time.Minute.Seconds()
		layers := []figure.Layer{{Name: before, Color: barColors[answer.TodayBar]}, {Name: after, Color: afterColor}}
		for _, c := range shown {
			for i, seconds := range []*float64{of(c.Today), of(c.After)} {
				words := tableprint.RoundedWait(seconds)
				if seconds == nil && c.IsUnknown {
					words = "unknown"
				}
				layers[i].Values, layers[i].Texts = append(layers[i].Values, file.Or(seconds, 0)), append(layers[i].Texts, words)
				longest = max(longest, file.Or(seconds, 0))
			}
		}
		bars := &figure.Bars{Grouped: true, Categories: make([]string, len(shown)), Layers: layers}
		return figure.Panel{Title: title, X: plots.SecondsAxis("", longest), Bars: bars}
	}
	waits := panel("simulated p95 wait", func(f answer.TeamFigures) *float64 { return f.P95WaitSeconds })
	delays := panel("simulated job delay", func(f answer.TeamFigures) *float64 { return f.JobDelaySeconds })
	waits.Bars.Categories = lists.Map(shown, func(c answer.TeamChange) string { return text.OneLine(c.Team) + " (" + outcomeOf(c) + ")" })
	const leastShare = 0.1 // of the axis, below which the line would cross the figures of the short bars
	if target := r.p95Target(); target > leastShare*waits.X.Max {
		waits.X = plots.SecondsAxis("dashed: the target of "+answer.TargetInWords(target), max(waits.X.Max, target))
		waits.Uprights = []figure.Upright{{X: target}}
	}

	c := plots.NewChart("Who gains and who loses with "+r.changeOfTeams(), "", waits, delays)
	if layers := waits.Bars.Layers; !slices.ContainsFunc(slices.Concat(layers[0].Texts, layers[1].Texts), func(wait string) bool { return wait != tableprint.Rounded(0) }) {
		delays.Bars.Categories = waits.Bars.Categories
		c.Panels = []figure.Panel{delays}
	}
	c.Columns, c.Topic = len(c.Panels), plots.OnTeams
	if row := decidedRow(result); row != nil && row.Replays > 1 {
		c.Basis = fmt.Sprintf("The figures are means of %d replays.", row.Replays)
	}
	c.Remark(fmt.Sprintf("A %s gains or loses if its job delay clearly changes.", r.teamNoun()), teams.Caption)
	if all := len(teams.Changes) + teams.Lacking; len(shown) < all {
		c.Remark(fmt.Sprintf("The chart shows %d of %s.", len(shown), text.Count(all, r.teamNoun())))
	}
	return c
}

func outcomeOf(c answer.TeamChange) string {
	switch {
	case c.MoreUndoneJobs > 0:
		return text.CountOf(c.MoreUndoneJobs, "job never finishes", "jobs never finish")
	case c.IsShort:
		return "loses work"
	case c.EndsJobsEarly:
		return "jobs end early"
	case c.MayBeChance:
		return "may be chance"
	case c.Outcome == answer.IsLevel:
		return "no clear change"
	case c.Outcome == answer.Gains && c.Today.P95WaitSeconds != nil && file.Or(c.After.P95WaitSeconds, 0) > *c.Today.P95WaitSeconds:
		return "gains only on average"
	}
	return string(c.Outcome)
}

// p95Target returns the target on the p95 wait of all jobs in seconds, or 0.
func (r Result) p95Target() float64 {
	for _, t := range r.targets() {
		if t.Metric == record.MetricOf("p95") && t.Of == "" {
			return t.Value
		}
	}
	return 0
}

// onTeamsAboveTarget names the teams that wait longer after the change than the target allows all jobs. It may be "".
func (r Result) onTeamsAboveTarget() string {
	target := r.p95Target()
	above := lists.Filter(r.Answer.Brief.Teams.Changes, func(c answer.TeamChange) bool { return file.Or(c.After.P95WaitSeconds, 0) > target })
	if target == 0 || above == nil {
		return ""
	}
	const format = "The target of %s covers all jobs together, and the p95 wait of %s stays above it."
	return fmt.Sprintf(format, answer.TargetInWords(target), r.inWords(above))
}
