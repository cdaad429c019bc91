package deck

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The slide has every risk that a first slide could have. Lesser ones fill it up to mostRisks.
const mostRisks = 5

const (
	doNotResize   = "Do not buy or give up nodes on these waits alone."
	unsureFigures = "The simulation does not reproduce the recorded waits well, so the simulated figures are unsure."
	lookForGaps   = "Look for limits, dependencies or outages that the simulation lacks."
)

// trust names the first risk of the answer in its title, and marks it in its table. If that risk is a test of the decision, or if there are
// tests and at most one risk, the table has all tests, and the other risks stand under it. Otherwise the table has the risks. It is nil if
// that table would only repeat its title.
func (r Result) trust() *Slide {
	holds := r.Answer.Holds()
	risks, _ := r.risks()
	if len(holds.Tests) == 0 && len(risks) == 0 {
		return nil
	}
	testOf := func(risk answer.Risk) int {
		return slices.IndexFunc(holds.Tests, func(t answer.Held) bool { return t.Code == risk.Note.Code })
	}

	s := &Slide{Kind: TrustSlide, Title: "No test overturns the answer.", Foot: r.subject()}
	if displaceTests(risks) {
		s.Title = answer.SentencesOf(risks[0].Short)[0]
		s.Table = &figure.Table{Header: []string{"risk"}, Words: 2, IsAiry: true, Bold: []int{0}}
		for _, risk := range risks {
			if at := testOf(risk); at >= 0 {
				risk.Text, s.Terms = holds.Sentence(holds.Tests[at]), meaningOfMetric(holds.Metric)
			}
			s.Table.Rows = append(s.Table.Rows, []string{risk.Text})
		}
		addColumn(s.Table, "what would settle it", lists.Map(risks, settlementOf))
		if holding := holds.OnHolding(); holding != "" {
			s.Table.Notes = []figure.Note{{Label: "Tests", Text: holding}}
		}
		return s
	}

	s.addTests(holds)
	for i, risk := range risks {
		switch at := testOf(risk); {
		case at < 0:
			s.Table.Notes = append(s.Table.Notes, figure.Note{Label: "Risk", Text: plots.JoinSentences(risk.Text, settlementOf(risk))})
		case i == 0:
			s.Title, s.Table.Bold = answer.SentencesOf(risk.Short)[0], []int{1 + at}
		}
	}
	return s
}

// displaceTests reports whether the slide on some risks lists those, and so has no room for the table of tests.
func displaceTests(risks []answer.Risk) bool {
	return len(risks) > 1 && risks[0].Rank != answer.TestRisk
}

// addTests gives a slide the table of all tests.
func (s *Slide) addTests(holds answer.Holds) {
	g := holds.Grid()
	s.Table = &figure.Table{Header: g.Header, Rows: g.Rows, Words: g.Words, IsAiry: true}
	s.Words, s.Terms = plots.JoinSentences(holds.Legend()...), meaningOfMetric(holds.Metric)
}

// tests has the table of tests in the appendix. It is nil if there is none, or if the slide on risks has it.
func (r Result) tests() *Slide {
	holds := r.Answer.Holds()
	if risks, _ := r.risks(); len(holds.Tests) == 0 || !displaceTests(risks) {
		return nil
	}
	s := &Slide{Kind: TestsSlide, Title: "Appendix: the tests of the answer", Foot: r.subject()}
	s.addTests(holds)
	return s
}

// risks divides the answer's risks between their slide and the appendix, and keeps their order. The appendix has the lesser risks that
// nothing would settle or that find no room, and a single risk that has no slide.
func (r Result) risks() (shown, others []answer.Risk) {
	all, holds := r.Answer.Summary().Risks, r.Answer.Holds()
	for _, risk := range all {
		isWorthARow := risk.Rank == answer.LesserRisk && len(shown) < mostRisks && (limitsModel(risk.Note) || settlementOf(risk) != "")
		if risk.Rank < answer.LesserRisk || isWorthARow || holds.Test(risk.Note.Code) != nil {
			shown = append(shown, risk)
		} else {
			others = append(others, risk)
		}
	}
	if len(shown) == 1 && len(holds.Tests) == 0 {
		return nil, all
	}
	return shown, others
}

// match sets the simulation against the log. It is nil without a chart.
func (r Result) match() *Slide {
	c := r.matchChart()
	if c == nil {
		return nil
	}
	words := "The closer the simulation of today's cluster comes to the log, the more you can trust its other figures."
	if r.Answer.Brief.Check.OfPast {
		words = "This check simulates the cluster as it was during the log. The other slides have today's quotas and nodes."
	}
	words = plots.JoinSentences(words, r.onPeriod())
	return &Slide{Kind: MatchSlide, Title: matchTitle(r.Answer.Brief.Check), Words: words, Chart: c, Terms: meaningsOf(p95Wait), Foot: r.footOf(c)}
}

func (r Result) matchesPoorly() bool {
	check := r.Answer.Brief.Check
	return check != nil && record.Match(check.Match) == record.Poor
}

// limitsModel reports whether a note says that the simulated cluster differs from the real one.
func limitsModel(n notice.Note) bool {
	return n.FailsStrict() || slices.Contains([]notice.Code{notice.EquallyFast, notice.QueuesPooled, notice.RulesLeftOut}, n.Code)
}

// hardlyWaits reports whether the wait by which a slide compares the replay with the log is zero in both. It accepts nil.
func hardlyWaits(check *metrics.LogCheck) bool {
	if check == nil || check.Match == "" {
		return false
	}
	_, recorded, replayed := waitsOfCheck(check)
	return max(recorded, replayed) < 1
}

// onPeriod names the jobs of an answer that is about a part of its log, since the slides of the look back may show the whole log. It may be "".
func (r Result) onPeriod() string {
	if period := r.Answer.Brief.Scope.Period; period != nil {
		return "The chart shows " + period.JobsInWords() + "."
	}
	return ""
}

// waitsOfCheck returns the wait by which a slide compares the replay with the log. That is the p95 wait, unless another explains the match.
func waitsOfCheck(check *metrics.LogCheck) (title string, recorded, replayed float64) {
	if check.QuotedP95() != nil && check.MissedTier == nil {
		return "p95 wait", check.P95.RecordedSeconds, check.P95.ReplaySeconds
	}
	return check.Figures()
}

// matchChart has the wait of all jobs in the log and in the replay, and under it the waits of the largest teams. It is nil without a match,
// or if it would have no bar.
func (r Result) matchChart() *plots.Chart {
	check := r.Answer.Brief.Check
	if check == nil || check.Match == "" {
		return nil
	}
	title, recorded, replayed := waitsOfCheck(check)
	bars := &figure.Bars{Grouped: true, Categories: []string{"all jobs"}, Layers: []figure.Layer{
		{Name: "recorded in the log", Color: plots.DarkGrey, Values: []float64{recorded}, Texts: []string{tableprint.Rounded(recorded)}},
		{Name: "simulated", Color: beforeColor, Values: []float64{replayed}, Texts: []string{tableprint.Rounded(replayed)}},
	}}
	if check.MissedTier != nil {
		bars.Categories[0] = "the highest tier"
	}
	if check.Scheduler != "" {
		bars.Layers[1].Name += " under " + metrics.PolicyTitle(check.Scheduler)
	}

	c := plots.NewChart("The recorded and the simulated waits", "")
	teams := r.chartOn(plots.OnTeams)
	b := r.Answer.Brief
	hasWhatIf := r.ruling().Kind != answer.Effect && (b.WhatIf.Changes != nil || b.Effect != nil) // in the waits of its teams
	if teams != nil && !hasWhatIf && teams.BesideLog != nil && check.QuotedP95() != nil && check.MissedTier == nil && !r.lacksTeams() {
		own := teams.BesideLog.Panels[0].Bars
		bars.Categories = append(bars.Categories, own.Categories...)
		for i := range bars.Layers {
			layer := &bars.Layers[i]
			layer.Values, layer.Texts = append(layer.Values, own.Layers[i].Values...), append(layer.Texts, own.Layers[i].Texts...)
		}
		c.Basis = cmp.Or(teams.BesideLog.Basis, teams.Basis)
		if !teams.BesideLog.HasEveryRow {
			c.Remark(fmt.Sprintf("The chart shows the %d largest %ss.", len(own.Categories), r.teamNoun()))
		}
	}

	longest := max(slices.Max(bars.Layers[0].Values), slices.Max(bars.Layers[1].Values))
	if longest < 1 {
		return nil
	}
	c.Panels = []figure.Panel{{Title: title, X: plots.SecondsAxis("", max(time.Minute.Seconds(), longest)), Bars: bars}}
	return c
}

// matchTitle takes a check that has a grade. A fair match is named by its direction, since the two waits can differ by nearly half.
func matchTitle(check *metrics.LogCheck) string {
	match := record.Match(check.Match)
	switch {
	case check.NeverRun != nil:
		return "The simulation does not match the log: " + text.Count(check.NeverRun.Jobs, "job") + " never run in it."
	case hardlyWaits(check) && match != record.Poor:
		return "Hardly any job waits in the log or in the simulation, so the log cannot confirm longer waits."
	}

	wait, recorded, replayed := waitsOfCheck(check)
	if check.MissedTier != nil { // the name of that wait is too long for a title
		wait = "wait of the highest tier"
	}
	verb := "does not match"
	switch {
	case match == record.Good:
		verb = "matches"
	case match == record.Fair && replayed < recorded:
		verb = "has shorter waits than"
	case match == record.Fair:
		verb = "has longer waits than"
	}
	const format = "The simulation %s the log: its %s is %s, against a recorded %s."
	return fmt.Sprintf(format, verb, wait, tableprint.Rounded(replayed), tableprint.Rounded(recorded))
}

// settlements says what would settle the usual doubts, for a reader who has no command line.
var settlements = map[notice.Code]string{
	answer.StatedRates:              "Plan again each month, with the newest log.",
	answer.BusierMonth:              "Check the waits each month, and plan again if they rise.",
	answer.OfHeadline:               "Decide whether to plan for this too.",
	notice.Chance:                   "Repeat the simulation several times, with other random draws.",
	notice.NoTimeLimits:             "Export a log with the jobs' time limits.",
	notice.GuessedPods:              "Look up how the teams divide their large jobs.",
	notice.LostFromStart:            "Ask the teams whether their jobs write checkpoints.",
	notice.MoreDemand:               "Watch the waits as demand grows.",
	notice.LastWeeks:                "Plan again on those weeks alone.",
	answer.StatesNetwork:            "State the kind of network.",
	notice.FairMatch:                lookForGaps,
	notice.PoorMatch:                doNotResize + " " + lookForGaps,
	notice.GuessedModels:            "Measure the traffic of your jobs before you buy a network.",
	answer.MadeUpJobs:               "Simulate a log of the jobs that your teams really run.",
	notice.MayPack:                  "Look at the scheduler's configuration.",
	notice.ChangeInPlace:            "Check it in the scheduler's configuration.",
	notice.LaterJobsMiss:            "Make the plan again from those jobs.",
	notice.LogExceedsCluster:        "State the nodes on which these jobs ran.",
	notice.EquallyFast:              "State how fast each GPU model is.",
	notice.FitsLoggedJobs:           "Plan again on the log of a busier month.",
	notice.GroupsLose:               "Ask the owners of those jobs whether they can accept that.",
	notice.GroupsMiss:               "Set a target for those jobs too.",
	notice.NoRecord:                 "Export a log with start times.",
	notice.ShortLog:                 "Export a longer log.",
	notice.GuessedQuotas:            "State the real quotas.",
	notice.QueuesPooled:             "State the real quotas.",
	notice.OtherStart:               "Export the log with its earlier jobs.",
	notice.UsualPolicy:              "Name the scheduler.",
	notice.Code(size.UnknownLimits): "State the real quotas.",
	size.UnknownSpeed:               "State how fast each GPU model is.",
}

func settlementOf(risk answer.Risk) string { return settlements[risk.Note.Code] }
