package plots

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file draws the side effects of a sweep's setups.

// mostHeatMaps stand side by side in the summary of a grid.
const mostHeatMaps = 3

func summaryOfSweep(in *Input, o *Options) (Slide, error) {
	selection, err := in.Select(o.Where)
	if err != nil {
		return Slide{}, err
	}

	r := selection.Finding.Review
	var x *sweep.Dimension
	if o.X != "" {
		axis, err := axisNamed(in.Sweep, "--x", o.X)
		if err != nil {
			return Slide{}, err
		}
		if at := slices.IndexFunc(r.Dimensions, func(d *sweep.Dimension) bool { return d.Index == axis }); at >= 0 {
			x = r.Dimensions[at]
		}
	}
	return Slide{Chart: ReviewSummary(r, x), Answer: selection.Answer}, nil
}

// ReviewSummary draws the other figures of a sweep's brief. x is as for the flag --x, and may be nil.
func ReviewSummary(r *sweep.Review, x *sweep.Dimension) (c *Chart) {
	s, all := arrangementOf(r, r.Shown(), x), r.Candidates()
	measuresOf := func(figures ...*ranking.Figure) []*sweep.Measure {
		hasPanel := func(f *ranking.Figure) bool {
			isTrivial := f == ranking.Slowdown && !ranking.SlowdownMatters(all) && r.WithRole(sweep.NetworkRole) == nil
			return whyEmpty(f, all) == "" && !isTrivial
		}
		return lists.Map(lists.Filter(figures, hasPanel), sweep.FigureMeasure)
	}

	if s.isGrid() {
		measures := slices.Concat(measuresOf(ranking.Idle, ranking.Slowdown, ranking.Requeues), r.SizeMeasures())
		if len(measures) == 0 { // the first releases stored none of them
			measures = []*sweep.Measure{r.GridMeasure()}
		}
		c = summaryHeat(r, measures[:min(len(measures), mostHeatMaps)], x)
	} else {
		c = s.chart(summaryTitle(all), summaryCaption(all))
		for _, m := range slices.Concat(r.SizeMeasures(), measuresOf(ranking.Held, ranking.Idle, ranking.Slowdown, ranking.Requeues)) {
			c.Panels = append(c.Panels, s.panel(m.Title, m, s.shown, s.x, m.Text))
		}
		c = arrange(c)
		c.showsMeansOf(all)
	}

	c.topic = onSideEffects
	c.finding = sideEffectsFinding(r, measuresOf(ranking.Idle, ranking.Requeues, ranking.Slowdown))
	return c
}

// sideEffectsFinding has a sentence for each measure, on the two setups that the headline sets against each other. Only the first
// names the values that those share.
func sideEffectsFinding(r *sweep.Review, measures []*sweep.Measure) (finding []answer.SlideSentence) {
	for _, m := range measures {
		c, named := comparisonOfSetups(r, m, r.Contrast())
		setting := ""
		if finding == nil && named != nil {
			setting = r.Shared(named)
		}
		finding = followedBy(finding, c.sentences(setting))
	}
	return finding
}
