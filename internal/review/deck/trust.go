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

// The slide has every caveat that could reverse the answer. Lesser ones fill it up to mostDoubts, and always have room for
// leastLesserDoubts. With more than mostDoubtsUnderChart, it has no room for the chart.
const mostDoubts, leastLesserDoubts, mostDoubtsUnderChart = 3, 2, 5

const doNotResize = "Do not buy or give up nodes on these waits alone."

// trust sets the replay against the log, above the weightiest caveats.
func (r Result) trust() *Slide {
	doubts, check := r.doubts(), r.Answer.Brief.Check
	s := &Slide{Kind: TrustSlide, Title: trustTitle(r.Answer), Chart: r.matchChart(), Foot: r.subject()}
	isGraded := check != nil && check.Match != ""
	if !isGraded && plots.UncheckedWaits(r.Answer) != nil {
		s.Words = "The waits and the delays of this deck are simulated, and gangplan had no real waits to compare them with."
		doubts = slices.Insert(doubts.Without(notice.NoRecord), 0, r.whyUnchecked())
	}
	s.Table = doubtsTable(r.Answer, doubts)
	if s.Table != nil && len(s.Table.Rows) > mostDoubtsUnderChart {
		s.Chart = nil
	}

	if s.Chart != nil {
		const meaning = "A replay simulates the logged jobs on today's cluster."
		s.Words, s.Foot = plots.JoinSentences(meaning, r.onPeriod()), r.footOf(s.Chart)
	}
	switch warning := warningTitle(doubts); {
	case r.matchesPoorly():
		s.Words = plots.JoinSentences(doNotResize, s.Words)
	case isGraded && warning != "": // a good match must not reassure against these caveats
		s.Title, s.Words = warning, plots.JoinSentences(s.Words, s.Title)
	case s.Chart != nil:
		s.Words = plots.JoinSentences(s.Words, "The closer the replay comes to the log, the more you can trust its other figures.")
	}
	if s.Chart == nil && s.Table == nil {
		return nil
	}
	return s
}

func (r Result) matchesPoorly() bool {
	check := r.Answer.Brief.Check
	return check != nil && record.Match(check.Match) == record.Poor
}

// doubts returns the caveats that the slide may have, the weightiest first. The appendix has the lesser ones on other rows, and those
// that nothing would settle.
func (r Result) doubts() notice.List {
	a, policy := r.Answer.ForSlides(), r.ruling().Policy
	doubts := a.Doubts().Where(func(n notice.Note) bool {
		isOfAnswer := policy == "" || len(n.Policies) == 0 || slices.Contains(n.Policies, policy)
		return n.InHeadline() || isOfAnswer && (limitsModel(n) || settlementOf(n) != "")
	})
	if r.ruling().Kind == answer.CannotTell { // these are about a size, which the answer does not name
		doubts = doubts.Without(notice.GroupsMiss, notice.FitsLoggedJobs)
	}

	// A screen has these in its headline, and in the line on what the log suggests.
	findings := notice.List(a.Findings)
	doubts = notice.Join(findings.OfWeight(notice.StopsAnswer), doubts)
	if r.isOutgrown() {
		doubts.Add(notice.Each(notice.LaterJobsMiss, notice.StopsAnswer, "The later jobs of the log already miss the target on the first size of the schedule.")...)
	}
	inferred := lists.Find(a.Slide().Lines, func(l *answer.Line) bool { return l.Label == "Inferred" })
	if inferred != nil && slices.ContainsFunc(findings.Only(notice.ChangeInPlace), notice.Note.InHeadline) {
		doubts.Add(notice.Doubt(notice.ChangeInPlace, "%s", inferred.Text))
	}
	return doubts
}

// limitsModel reports whether a note says that the simulated cluster differs from the real one.
func limitsModel(n notice.Note) bool {
	return n.FailsStrict() || slices.Contains([]notice.Code{notice.EquallyFast, notice.QueuesPooled, notice.RulesLeftOut}, n.Code)
}

// warningTitle is "" unless some doubts stop the answer or could reverse it.
func warningTitle(doubts notice.List) string {
	grave := doubts.Where(notice.Note.InHeadline)
	switch {
	case len(grave) == 0:
		return ""
	case grave.Has(notice.LogExceedsCluster):
		return "The log does not fit this cluster, so the replay confirms nothing."
	case len(grave.OfWeight(notice.StopsAnswer)) > 0:
		return "There is no answer until you settle the first caveat."
	case len(grave) == 1:
		return "The first caveat below could reverse the answer."
	}
	return fmt.Sprintf("The first %d caveats below could reverse the answer.", len(grave))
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

// whyUnchecked is the caveat of an answer that has no recorded waits to compare with.
func (r Result) whyUnchecked() notice.Note {
	if r.Log == nil {
		return notice.Doubt(madeUpJobs, "The jobs are made up, and real jobs may have other sizes and arrive less evenly.")
	}
	return notice.Doubt(notice.NoRecord, "The log does not say when its jobs started, so it cannot confirm the simulated waits.")
}

const madeUpJobs notice.Code = "made-up-jobs"

// waitsOfCheck returns the wait by which a slide compares the replay with the log. That is the p95 wait, unless another explains the match.
func waitsOfCheck(check *metrics.LogCheck) (title string, recorded, replayed float64) {
	if check.P95 != nil && check.MissedTier == nil {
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
		{Name: "in the log", Color: plots.DarkGrey, Values: []float64{recorded}, Texts: []string{tableprint.Rounded(recorded)}},
		{Name: "in the replay", Color: beforeColor, Values: []float64{replayed}, Texts: []string{tableprint.Rounded(replayed)}},
	}}
	if check.MissedTier != nil {
		bars.Categories[0] = "the highest tier"
	}
	if check.Scheduler != "" {
		bars.Layers[1].Name += " under " + check.Scheduler
	}

	c := plots.NewChart("The waits in the log and in the replay", "")
	teams := r.chartOn(plots.OnTeams)
	hasWhatIf := r.Plan == nil && r.ruling().Kind != answer.Effect && (r.whatIf() != nil || r.Effect != nil) // in the waits of its teams
	if teams != nil && !hasWhatIf && teams.BesideLog != nil && check.P95 != nil && check.MissedTier == nil && !r.lacksTeams() {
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

var matchVerbs = map[record.Match]string{record.Good: "matches", record.Fair: "roughly matches", record.Poor: "does not match"}

func trustTitle(a *answer.Answer) string {
	check := a.Brief.Check
	switch isGraded := check != nil && check.Match != ""; {
	case !isGraded && plots.UncheckedWaits(a) != nil:
		return "No recorded waits confirm these figures."
	case !isGraded: // a backtest has its match in the headline
		return "These caveats weigh most."
	case check.NeverRun != nil:
		return "The replay does not match the log: " + text.Count(check.NeverRun.Jobs, "job") + " never run in it."
	case hardlyWaits(check) && record.Match(check.Match) != record.Poor:
		return "Hardly any job waits in the log or in the replay, so the log cannot confirm longer waits."
	}

	wait, recorded, replayed := waitsOfCheck(check)
	if check.MissedTier != nil { // the name of that wait is too long for a title
		wait = "wait of the highest tier"
	}
	const format = "The replay %s the log: the %s is %s in the replay, and %s in the log."
	return fmt.Sprintf(format, matchVerbs[record.Match(check.Match)], wait, tableprint.Rounded(replayed), tableprint.Rounded(recorded))
}

// settlements says what would settle the usual doubts, for a reader who has no command line.
var settlements = map[notice.Code]string{
	madeUpJobs:                      "Simulate a log of the jobs that your teams really run.",
	notice.MayPack:                  "Look at the scheduler's configuration.",
	notice.ChangeInPlace:            "Look at the scheduler's configuration.",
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

func settlementOf(n notice.Note) string {
	if n.Remedy == "" {
		return settlements[n.Code]
	}
	return cmp.Or(settlements[n.Code], text.Sentence(n.Remedy))
}

// doubtsTable returns the table of the weightiest doubts on an answer, or nil if there are none. Of equal weight, those come first that
// are about the model of the cluster, and then those that a reader can settle.
func doubtsTable(a *answer.Answer, doubts notice.List) *figure.Table {
	if len(doubts) == 0 {
		return nil
	}
	rank := func(n notice.Note) int {
		return slices.Index([]bool{n.Code == notice.LogExceedsCluster, limitsModel(n), settlementOf(n) != "", true}, true)
	}
	ordered := slices.SortedStableFunc(slices.Values(doubts), func(a, b notice.Note) int {
		return cmp.Or(cmp.Compare(b.Weight, a.Weight), cmp.Compare(rank(a), rank(b)))
	})
	grave := len(doubts.Where(notice.Note.InHeadline))
	ordered = ordered[:min(len(ordered), max(mostDoubts, grave+leastLesserDoubts))]

	t := &figure.Table{Header: []string{"caveat"}, Words: 2, IsAiry: true}
	for _, caveat := range plots.WithMarksOf(nil, a, lists.Map(ordered, notice.Note.ForPage)) {
		t.Rows = append(t.Rows, []string{caveat})
	}
	addColumn(t, "what would settle it", lists.Map(ordered, func(n notice.Note) string { return cmp.Or(settlementOf(n), tableprint.None) }))
	return t
}
