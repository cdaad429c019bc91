package advise

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// Formats returns the formats of Render, the default first.
func Formats() []string { return []string{"brief", "table", "json", "markdown"} }

// Answer presents the advice. Its details are the text of the changes, who loses by them, and what was tried.
func (a *Answer) Answer() *answer.Answer {
	search := answer.Part{Title: a.title(), Topic: "The search", Details: a.Sentences[a.Headline:], Remarks: a.stoppedSentences()}
	if len(a.AllTried()) > 0 {
		search.Tables = []answer.Table{{Grid: *a.triedGrid(), Topic: search.Topic}}
	}

	parts := []answer.Part{search}
	if a.Verdict == Change {
		changes := answer.Part{Details: a.changeSentences(), Tables: []answer.Table{{Grid: *a.changesGrid()}}}
		if len(a.Losers) > 0 {
			changes.Tables = append(changes.Tables, answer.Table{Grid: losersGrid(a.Losers), Topic: "Who loses"})
		}
		parts = slices.Insert(parts, 0, changes)
	}
	return &answer.Answer{Parts: parts, Brief: a.withReview(a.brief()), Findings: a.Findings, Assumptions: a.Assumptions, Warnings: a.Warnings, Policies: []string{a.Policy}}
}

func losersGrid(losers []Loser) tableprint.Grid {
	g := tableprint.Grid{Title: "job delay", Header: []string{"", "today", "with the changes"}, Words: 1}
	for _, l := range losers {
		g.Rows = append(g.Rows, []string{l.Label(), hours(l.Before), hours(l.After)})
	}
	return g
}

// title names the scenario and today's policy.
func (a *Answer) title() string {
	title := "starting from " + ranking.SchedulerOf(a.Policy)
	if a.Scenario != "" {
		title = a.Scenario + " · " + title
	}
	return title
}

// changesGrid returns the table of today's setup and of each change.
func (a *Answer) changesGrid() *tableprint.Grid {
	g := &tableprint.Grid{Title: a.measuredJobs(), Words: 1,
		Header: []string{"change", "work delay", "saves", "job delay", "saves", "discards GPU-h", "losers"}}
	const none = tableprint.None
	base := cmp.Or(a.guessLabel(), "today")
	if a.Verdict == Unranked || a.Verdict == Doubtful {
		g.Rows = [][]string{{base, none, none, none, none, none, none}}
		return g
	}
	work, job := a.Before.delayTexts()
	g.Rows = [][]string{{base, work, "", job, "", "", ""}}
	measures := []*Measures{&a.Before}
	for i, c := range a.Changes {
		work, job = c.After.delayTexts()
		g.Rows = append(g.Rows, []string{ranking.SetupName(a.Policy, NamesOf(a.Changes[:i+1])), work, c.saving(c.SavedWorkDelay),
			job, c.saving(c.SavedJobDelay), text.Number(max(0, c.Discards), 0), countLosers(c.Losers)})
		measures = append(measures, &c.After)
	}
	if len(a.Changes) > 1 {
		g.Title += "; the savings, discards and losers are against the row above"
	}
	addUndone(g, measures)
	return g
}

// setupName labels the row with some changes. It has the recommended ones in their order, so that a setup has one label in all tables.
func (a *Answer) setupName(changes []string) string {
	recommended := lists.Filter(NamesOf(a.Changes), func(name string) bool { return slices.Contains(changes, name) })
	return ranking.SetupName(a.Policy, lists.Distinct(slices.Concat(recommended, changes)))
}

// delayTexts returns the cells of both delays. Those of a deadlock would look perfect.
func (m Measures) delayTexts() (work, job string) {
	if m.Deadlock {
		return "deadlock", "deadlock"
	}
	return hours(m.WorkDelay), hours(m.JobDelay)
}

// addUndone adds a column if some row, whose measures are given, leaves work undone. Those may be nil.
func addUndone(g *tableprint.Grid, measures []*Measures) {
	if !slices.ContainsFunc(measures, func(m *Measures) bool { return m != nil && m.Undone > 0 }) {
		return
	}
	g.Header = append(g.Header, "undone GPU-h")
	for i, m := range measures {
		cell := tableprint.None
		if m != nil {
			cell = text.Number(m.Undone, 0)
		}
		g.Rows[i] = append(g.Rows[i], cell)
	}
}

// saving writes the hours by which a change lowers a delay. If it lets other jobs finish, the delays
// before and after it cover different jobs, and their difference says nothing.
func (c *Advice) saving(h float64) string {
	if c.After.Undone < c.Before.Undone || c.After.Deadlock {
		return tableprint.None
	}
	if h < 0 && hours(-h) != hours(0) {
		return "-" + hours(-h)
	}
	return hours(max(h, -h))
}

func countLosers(losers []Loser) string {
	counts := map[metrics.GroupKind]int{}
	for _, l := range losers {
		counts[l.Kind]++
	}
	var parts []string
	for _, k := range []struct {
		kind metrics.GroupKind
		noun string
	}{{metrics.ByQueue, "queue"}, {metrics.BySize, "size"}, {metrics.ByTenant, "tenant"}} {
		if counts[k.kind] > 0 {
			parts = append(parts, text.Count(counts[k.kind], k.noun))
		}
	}
	if parts == nil {
		return "none"
	}
	return strings.Join(parts, ", ")
}

// triedGrid returns the table of the trials that ran to their end. Each round begins with the setup that it tries to beat.
func (a *Answer) triedGrid() *tableprint.Grid {
	g := &tableprint.Grid{Title: "what was tried; a candidate with 1 replay has the figures of the first", Header: []string{"jobs", "candidate", "work delay", "job delay", "result"}}
	last := ""
	var measures []*Measures
	var scores [][]string
	for _, t := range a.AllTried() {
		jobs, base := "first part", "today"
		switch {
		case !a.choseOnFirstPart():
			jobs = "all"
		case t.Stage == Confirming:
			jobs = "held out"
		}
		if len(t.OnTopOf) > 0 {
			base = a.setupName(t.OnTopOf)
		}
		if jobs+base != last {
			work, job := t.Before.delayTexts()
			g.Rows, measures = append(g.Rows, []string{jobs, base, work, job, ""}), append(measures, &t.Before)
			scores = append(scores, []string{scoreText(t.ScoreBeforeSeconds), ""})
		}
		last = jobs + base
		if t.Result == Stopped {
			continue
		}

		work, job := tableprint.None, tableprint.None
		if t.After != nil && t.Result != Unknown {
			work, job = t.After.delayTexts()
		}
		row := []string{"", a.setupName(slices.Concat(t.OnTopOf, t.Includes, []string{t.Name})), work, job, string(t.Result)}
		g.Rows, measures = append(g.Rows, row), append(measures, t.After)

		score := scoreText(t.ScoreSeconds)
		if t.Declined != "" {
			score += " (" + string(t.Declined) + ")"
		}
		scores = append(scores, []string{score, strconv.Itoa(t.Replays)})
	}
	addUndone(g, measures)

	if a.Recommendation != nil {
		g.Header = append(g.Header, "score", "replays")
		for i := range g.Rows {
			g.Rows[i] = append(g.Rows[i], scores[i]...)
		}
	}
	return g
}

// stoppedSentences names the setups of each round that have no delays. The score at which they stopped is that of their rival,
// and in a row it would look like a close second.
func (a *Answer) stoppedSentences() (sentences []string) {
	base := func(t Tried) string { return cmp.Or(text.List(t.OnTopOf), "today's setup") }
	for _, round := range lists.GroupBy(a.Stopped, base) {
		names := lists.Map(round, func(t Tried) string { return label(t.Name, t.Includes) })
		sentences = append(sentences, "On top of "+base(round[0])+", these runs were stopped once they could not win: "+strings.Join(names, "; ")+".")
	}
	return sentences
}

// scoreText writes a dash for a required change, which has no score.
func scoreText(seconds float64) string {
	if seconds == 0 {
		return tableprint.None
	}
	return tableprint.Duration(seconds)
}
