package sweep

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file says which figure a grid shows, and which words and marks its cells have.

// GridMeasure returns the figure by which the headline judges.
func (r *Review) GridMeasure() *Measure {
	if asked := r.Asked(); asked != nil && r.hasAskedValue() {
		return asked
	}
	return r.JudgedMeasure()
}

// JudgedMeasure is GridMeasure without regard to a metric that the user has named.
func (r *Review) JudgedMeasure() *Measure {
	if !r.hasDelays() {
		wait, _ := metrics.Lookup(leadingWait)
		return r.MeasureOf(wait)
	}

	variesOnlySizes := len(r.axes()) == len(r.sizeAxes())
	judgesBySize := len(r.targets) > 0 || variesOnlySizes
	isHidden := r.sizeMeasure().IsReal && r.cannotTellSizes()
	if judgesBySize && !isHidden {
		return r.sizeMeasure()
	}
	return WorkDelay
}

// The words that stand in place of the figure of a target.
const (
	overloadWord = "overload"
	unsureWord   = "unsure"
	missesWord   = "misses"
)

// wordLegends explains them, in this order.
var wordLegends = []struct{ word, meaning string }{
	{overloadWord, "the jobs ask for more GPUs than their nodes or quota have"},
	{unsureWord, "the log or its first replay does not support this size"},
	{stoppedWord, "the timeout lets next to no gang start"},
	{missesWord, "another target is missed, or too few seeds meet it"},
}

// GridText writes a setup's figure, or a word in its place.
func (r *Review) GridText(m *Measure, s *Setup) string {
	if word := r.wordFor(m, s); word != "" {
		return word
	}

	switch {
	case m.IsReal && r.isUnknownSize(s):
		return unknownCell
	case m.Values(s) == nil && m.Metric != nil:
		return r.askedText(m.Metric, s)
	case m.Values(s) == nil:
		return m.Text(s)
	case m.Estimated != "":
		return m.Format(m.high(s)) + replaysOfEstimates(r.Setups).Mark(s.Estimate.Replays)
	}
	return m.Format(m.high(s))
}

// A mark points out some cells of a grid.
type mark struct {
	sign, meaning string
	setups        []*Setup
}

type marks []mark

// flagMark is on the cells that a caveat cannot name in words.
const flagMark = tableprint.CaveatMark

// of returns the signs of a setup.
func (all marks) of(s *Setup) (signs string) {
	for _, m := range all {
		if slices.Contains(m.setups, s) {
			signs += m.sign
		}
	}
	return signs
}

// marks points out the cells of the answer. The star goes to those of the headline.
func (r *Review) marks() marks { return r.marksAmong(slices.Concat(r.Setups, r.advisedPacking())) }

// marksAmong takes the setups that have cells, which may include packed rows.
func (r *Review) marksAmong(setups []*Setup) marks {
	ofAnswer := marks{r.choiceMark(setups), r.sizeMark()}
	if r.sizeLeads() {
		slices.Reverse(ofAnswer)
	}

	all := marks(lists.Filter(ofAnswer, func(m mark) bool { return m.setups != nil }))
	for i := range all {
		all[i].sign = []string{"*", "^"}[i]
	}
	return append(all, mark{flagMark, answer.FlagMeaning, r.flagged})
}

// choiceMark is on the advised cells of the first choice or, if that has no winner, on those that keep up. It is left out if it
// would tell no value from another.
func (r *Review) choiceMark(among []*Setup) mark {
	if r.choices == nil {
		return mark{}
	}

	first := r.choices[0]
	m := mark{meaning: "recommended", setups: first.advised}
	if advised := r.advisedSetup(); advised != nil { // and not the cells that are about as good
		m.setups = []*Setup{advised}
	}
	hasConditions := slices.ContainsFunc(r.Except(first.axes...), func(d *Dimension) bool { return d.Role != ChoiceRole && len(d.Values) > 1 })
	switch {
	case first.headline.IsOpen():
		meaning := strings.TrimSpace("best, or about as good " + r.withOtherSettings(first.chosen, first.axes...))
		m = mark{meaning: meaning, setups: first.keepUp}
	case hasConditions: // a reader would else take the size, demand or network of that cell to be advised too
		m.meaning = "recommended, and quoted in the headline"
	}
	m.setups = lists.Filter(m.setups, func(s *Setup) bool { return !r.isPacked(s) || slices.Contains(among, s) })

	hasUnmarkedRival := func(s *Setup) bool {
		return slices.ContainsFunc(r.line(s, first.axes...), func(rival *Setup) bool { return !slices.Contains(m.setups, rival) })
	}
	if !slices.ContainsFunc(m.setups, hasUnmarkedRival) {
		return mark{}
	}
	return m
}

// sizeMark is on the size that each setting needs or, without a target and a demand, on the one that the answer names.
func (r *Review) sizeMark() mark {
	axes := r.sizeAxes()
	if axes == nil || r.grid.Refusal != nil || r.cannotTellSizes() {
		return mark{}
	}

	switch {
	case len(r.targets) > 0:
		var enough []*Setup
		for _, same := range Groups(r.Shown(), r.Except(axes...)...) {
			if s := r.firstEnough(r.sizesOf(same[0]), (*Setup).meetsTargets, toBuy); s != nil {
				enough = append(enough, s)
			}
		}
		return mark{meaning: "the " + r.smallest() + " size that " + r.demandsOn(enough...), setups: enough}
	case r.keepsDelay():
		return mark{meaning: "the " + r.smallest() + " size that keeps " + r.keptDelays(), setups: r.sizesThatKeepDelays()}
	case r.named != nil && !r.effectLeads():
		return mark{meaning: "the size that the answer names", setups: []*Setup{r.named}}
	}
	return mark{}
}

// sizesThatKeepDelays returns the size that each other setting needs for the delays of keptSetup.
func (r *Review) sizesThatKeepDelays() (needed []*Setup) {
	kept := r.keptSetup()
	for _, same := range Groups(r.Shown(), r.Except(r.sizeAxes()...)...) {
		_, enough := r.needOf(upToLargestSupported(r.sizesOf(same[0])), behind(&kept.Candidate, bothDelays...))
		if enough != nil && !slices.Contains(same, kept) {
			needed = append(needed, enough)
		}
	}
	return needed
}

// gridLegend explains the marks and words that some setups have.
func (r *Review) gridLegend(m *Measure, all marks, setups []*Setup) (legend []string) {
	if slices.ContainsFunc(setups, r.isTodaysRow) {
		legend = append(legend, answer.TodayLegend)
	}
	for _, one := range all {
		if slices.ContainsFunc(setups, func(s *Setup) bool { return slices.Contains(one.setups, s) }) {
			legend = append(legend, one.sign+" "+one.meaning)
		}
	}
	return append(legend, r.WordLegend(m, setups)...)
}

// WordLegend explains the words that stand in place of the figures of some setups.
func (r *Review) WordLegend(m *Measure, setups []*Setup) (legend []string) {
	texts := lists.Map(setups, func(s *Setup) string { return r.GridText(m, s) })
	for _, w := range wordLegends {
		if slices.Contains(texts, w.word) {
			legend = append(legend, w.word+": "+w.meaning)
		}
	}
	if slices.ContainsFunc(setups, func(s *Setup) bool { return s.Fault != "" && !s.wasStopped() && r.GridText(m, s) == s.Fault }) {
		legend = append(legend, ranking.FaultLegend)
	}
	return legend
}

// GridTitle names a figure. A cell has room only for the top of a range.
func (sp *Space) GridTitle(m *Measure) string {
	if m.IsReal {
		return m.Title + ", upper end of its range"
	}
	return m.Title
}

// wordFor keeps a reader from taking a cell to meet the target when it does not. It is "" if the figure can stand.
func (sp *Space) wordFor(m *Measure, s *Setup) string {
	if s.wasStopped() {
		return stoppedWord
	}

	isOfTarget := len(sp.targets) > 0 && m.Title == sp.sizeMeasure().Title
	if !isOfTarget || m.Values(s) == nil || s.Estimate == nil || s.meetsTargets() || sp.isRefused() {
		return ""
	}

	switch e := s.Estimate; {
	case e.Verdict == decide.Overloaded:
		return overloadWord
	case m.high(s) > sp.targets[0].Value:
		return ""
	case e.Verdict == decide.Unsupported, e.OnlyFirstMisses:
		return unsureWord
	}
	return missesWord
}

// withSizeOfBase returns the one of some sizes that has today's nodes, or else the first.
func (sp *Space) withSizeOfBase(sizes []*Setup) *Setup {
	at := slices.IndexFunc(sizes, func(s *Setup) bool { return s.Agrees(sp.Base, sp.sizeAxes()...) })
	if at < 0 {
		return sp.sizesOf(sizes[0])[0]
	}
	return sizes[at]
}
