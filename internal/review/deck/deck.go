package deck

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// The size of a deck's pages in inches, which is that of the usual slides of 16:9.
const deckWidth, deckHeight = 40.0 / 3, 7.5

// A Result is an answer with its charts, and with what else its folder has for a review.
type Result struct {
	Folder string // tells it from the others of a review
	Answer *answer.Answer
	First  *plots.Chart // shows the headline; may be nil
	Others []*plots.Chart

	Facts
}

// Facts are those of a result that its answer lacks. Each may be zero.
type Facts struct {
	LookBack    *lookback.Stored
	Plan        *plan.Plan
	Tiles       []figure.Tile // in place of those of its rows
	DemandSizes []sweep.DemandSize
	Currency    string

	Targets       []string // as --target takes them
	GuessesModels bool     // its jobs train models that the log does not name
}

// A Review is one or more results on one site. The first leads: it alone gives the decision, the target, today's figures and the
// assumptions. The others add options and charts.
type Review []Result

// A Section is one step of a review's story, which a deck has as a slide and a page under a heading.
type Section struct {
	Title string       // one sentence
	Words string       // continue the title
	Chart *plots.Chart // may be nil
	Table *figure.Table
	Foot  string // says where the figures come from
}

// Slide lays a section out as a page of a deck.
func (s *Section) Slide() *figure.Chart {
	page := &figure.Chart{}
	if s.Chart != nil {
		*page = s.Chart.Chart
	}
	page.Title, page.Subtitle, page.Caption = s.Title, s.Words, s.Foot
	page.Table = s.Table
	page.Width, page.Height = deckWidth, deckHeight
	return page
}

// Deck returns the decision, the rest of the story, and the appendix.
func (all Review) Deck() []*figure.Chart {
	lead := all[0]
	sections := slices.Concat([]*Section{lead.decision()}, all.Story())
	for _, c := range all.Appendix() {
		sections = append(sections, &Section{Title: c.Title, Words: plots.JoinSentences("Appendix.", c.Subtitle), Chart: c, Foot: c.Caption})
	}
	return append(lists.Map(sections, (*Section).Slide), groundsPages(lead.Answer.ForSlides())...)
}

// Story returns the sections after the decision for which there is data.
func (all Review) Story() []*Section {
	lead := all[0]
	sections := []*Section{lead.period(), lead.teams(), lead.causes(), all.options(), all.steps(), lead.trust()}
	return lists.Filter(sections, func(s *Section) bool { return s != nil })
}

// Appendix has each chart once that the story lacks. Their titles name their questions, and no other headline.
func (all Review) Appendix() (charts []*plots.Chart) {
	for i, r := range all {
		for _, c := range r.charts() {
			isOfSite := c.Topic == plots.OnTeams || c.Topic == plots.OnDemand // the lead has told those
			if !isInAppendix(c, r) || i > 0 && isOfSite {
				continue
			}
			own := *c
			if i > 0 {
				own.Subtitle = plots.JoinSentences("From "+r.Folder+".", all[0].differenceOf(r))
			}
			own.Caption = plots.JoinSentences(c.Basis, plots.JoinSentences(c.Remarks...), plots.JoinSentences(c.Terms...))
			if !slices.ContainsFunc(charts, own.DrawsSameAs) {
				charts = append(charts, &own)
			}
		}
	}
	return charts
}

func (r Result) charts() []*plots.Chart {
	charts := lists.Filter(append([]*plots.Chart{r.First}, r.Others...), (*plots.Chart).HasData)
	slices.SortStableFunc(charts, func(a, b *plots.Chart) int { return cmp.Compare(a.Topic, b.Topic) })
	return charts
}

// isInAppendix reports whether a chart of a result gets a page in the appendix. It gets none if a section replaces it, or if it
// has nothing to show.
func isInAppendix(c *plots.Chart, r Result) bool {
	switch c.Topic {
	case plots.OnSideEffects:
		isSecondGrid := c.Panels[0].Heat != nil
		return c == r.First || !c.LacksFinding && !isSecondGrid && (r.First == nil || !r.First.HasSideEffects)
	case plots.OnTeams:
		return c.ShowsChange
	case plots.OnDemand:
		return c == r.First && r.LookBack == nil
	}
	return c.Topic == plots.OnAnswer
}

// differenceOf names the first premise that another result does not share with the lead, or is "".
func (r Result) differenceOf(other Result) string {
	const unlike = "Its figures are not among the options, as "
	switch {
	case other.GuessesModels != r.GuessesModels:
		return unlike + "only one of the two folders guesses training models."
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

// whatIf has in words what sets a result apart from today's cluster. A plan keeps that beside its brief.
func (r Result) whatIf() []string {
	if r.Plan != nil && r.Plan.WhatIf != nil {
		return lists.Map(r.Plan.WhatIf.Changes, file.InWords)
	}
	return r.Answer.Brief.WhatIf.Changes
}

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
