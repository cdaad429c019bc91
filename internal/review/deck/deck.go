package deck

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The size of a deck's pages in inches, which is that of the usual slides of 16:9.
const deckWidth, deckHeight = 40.0 / 3, 7.5

// A Result is an answer with its charts, and with what else its folder has for a review.
type Result struct {
	Folder string // tells it from the others of a review
	Answer *answer.Answer
	Charts []*plots.Chart // all have data; the first shows the command's own decision

	Facts
}

// Facts are those of a result that its answer lacks. Each may be zero.
type Facts struct {
	Log      *metrics.Log
	LookBack *lookback.Stored

	Targets       []string // as --target takes them
	GuessesModels bool     // its jobs train models that the log does not name
}

// A Review is one or more results on one site. The first leads: it alone gives the decision, the target, today's figures and the
// assumptions. The others add options and charts.
type Review []Result

// A Kind says which question a slide answers.
type Kind string

// The kinds, in the order of a deck.
const (
	AnswerSlide      Kind = "answer"
	EvidenceSlide    Kind = "evidence" // has the chart of the headline
	OptionsSlide     Kind = "options"
	SideEffectsSlide Kind = "side-effects" // of a grid, whose chart has no room for them
	GainsSlide       Kind = "gains"
	PeriodSlide      Kind = "period"
	TeamsSlide       Kind = "teams"
	CausesSlide      Kind = "causes"
	StepsSlide       Kind = "steps"
	TrustSlide       Kind = "trust"
	FurtherSlide     Kind = "further" // has the chart of a folder that does not lead
	AssumptionsSlide Kind = "assumptions"
	TestsSlide       Kind = "tests"
	MatchSlide       Kind = "match"
	TermsSlide       Kind = "terms"
)

// IsOfAppendix reports whether the slides of a kind follow the Story.
func (k Kind) IsOfAppendix() bool {
	return slices.Contains([]Kind{AssumptionsSlide, TestsSlide, MatchSlide, TermsSlide}, k)
}

// A Slide is one step of a review. A page shows it under a heading.
type Slide struct {
	Kind    Kind
	Title   string          // one sentence
	Words   string          // continue the title
	Summary *answer.Summary // only the first slide has one
	Chart   *plots.Chart    // may be nil
	Table   *figure.Table   // may be nil
	Terms   string          // explains the words of the slide
	Foot    string          // says where the figures come from
}

// Page lays a slide out.
func (s *Slide) Page() *figure.Chart {
	page := &figure.Chart{}
	if s.Chart != nil {
		*page = s.Chart.Chart
	}
	page.Title, page.Subtitle, page.Caption = s.Title, s.Words, s.Foot
	page.Table, page.Footnotes = s.Table, []string{s.Terms}
	if s.Summary != nil {
		page.Summary = summaryOf(s.Summary)
	}
	page.Width, page.Height = deckWidth, deckHeight
	return page
}

// Slides returns the whole deck.
func (all Review) Slides() []*Slide {
	story := all.Story()
	checks := lists.Filter([]*Slide{all[0].tests(), all[0].match()}, func(s *Slide) bool { return s != nil })
	return slices.Concat(story, all[0].assumptions(), checks, all[0].terms(story))
}

// Story returns the slides before the appendix. The first is the answer.
func (all Review) Story() []*Slide {
	lead := all[0]
	slides := []*Slide{
		lead.decision(), lead.evidence(), all.options(), lead.sideEffects(), lead.gains(), lead.period(), lead.teams(), lead.causes(), all.steps(), lead.trust(),
	}
	slides = lists.Filter(slides, func(s *Slide) bool { return s != nil })

	for _, r := range all[1:] {
		c := r.FirstChart()
		isDrawn := func(s *Slide) bool { return s.Chart != nil && s.Chart.DrawsSameAs(c) && lead.differenceOf(r) == "" }
		if c != nil && !slices.ContainsFunc(slides, isDrawn) { // its title names its question, so that the deck has one decision
			words := plots.JoinSentences("This chart is from "+r.Folder+".", lead.differenceOf(r))
			slides = append(slides, &Slide{Kind: FurtherSlide, Title: c.Title, Words: words, Chart: c, Foot: r.footOf(c)})
		}
	}
	return slides
}

// chartOn returns the first chart that has a topic, or nil.
func (r Result) chartOn(topic plots.Topic) *plots.Chart {
	at := slices.IndexFunc(r.Charts, func(c *plots.Chart) bool { return c.Topic == topic })
	if at < 0 {
		return nil
	}
	return r.Charts[at]
}

// subject names the log, the period and the cluster of the simulated figures.
func (r Result) subject() string { return demand.WithoutDetails(r.Answer.Brief.Subject) }

// footOf says what a chart shows, and of which jobs.
func (r Result) footOf(c *plots.Chart) string {
	return plots.JoinSentences(slices.Concat(c.Remarks, c.Terms, []string{r.subject(), c.Basis})...)
}

func (r Result) ruling() answer.Ruling { return r.Answer.Result().Ruling }

// differenceOf names the first premise that another result does not share with the lead, or is "".
func (r Result) differenceOf(other Result) string {
	const unlike = "Its figures are not among the options, because "
	switch {
	case other.GuessesModels != r.GuessesModels:
		return unlike + "only one of the two results simulates how the network slows the jobs."
	case !slices.EqualFunc(other.targets(), r.targets(), isSameTarget):
		return unlike + "it has another target."
	case !slices.Equal(other.whatIf(), r.whatIf()):
		return unlike + "it has another what-if."
	case r.LookBack == nil || other.LookBack == nil:
		return unlike + "a folder lacks the record of its site."
	case !r.LookBack.HasSiteOf(other.LookBack):
		return unlike + "it has other nodes or quotas."
	}
	return ""
}

// whatIf has in words what sets a result apart from today's cluster.
func (r Result) whatIf() []string { return r.Answer.WhatIfChanges() }

// alike returns the further results that have the premises of the lead.
func (all Review) alike() []Result {
	return lists.Filter(all[1:], func(r Result) bool { return all[0].differenceOf(r) == "" })
}

// targets are none if a stored result was edited to have invalid ones.
func (r Result) targets() []size.Target {
	targets, _ := size.ParseTargets(r.Targets)
	return targets
}

// isSameTarget does not depend on how a user has spelled them.
func isSameTarget(a, b size.Target) bool {
	return a.Metric == b.Metric && a.Op == b.Op && a.Value == b.Value && a.Of == b.Of
}
