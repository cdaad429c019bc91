package sweep

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// This file gives a page every setup in every figure, so that its script only arranges and prints them.

// A PageGrid has all setups of a review, with their final names, marks and rounding.
type PageGrid struct {
	Axes    []PageAxis   `json:"axes"`
	View    PageView     `json:"view"`    // with which the page opens
	Figures []PageFigure `json:"figures"` // the first is that of the brief's grid
	Cells   []PageCell   `json:"cells"`

	Headings  []string  `json:"headings"`  // of the figures in the short table
	ShortRows []PageRow `json:"shortRows"` // today's, and those that the headline quotes
}

// A PageAxis has the labels of a dimension's values, in the order of a grid.
type PageAxis struct {
	Name   string   `json:"name"`
	Title  string   `json:"title"`
	Labels []string `json:"labels"`
}

// A PageView has the Name of the axis in each place, or "". Further axes are nested in the rows.
type PageView struct {
	Columns string `json:"columns"`
	Rows    string `json:"rows"`
	Panels  string `json:"panels"`
}

// A PageFigure has an entry for each of the grid's Cells in Texts, Values and Ranges.
type PageFigure struct {
	Name      string   `json:"name"`
	Title     string   `json:"title"`
	IsOfBrief bool     `json:"isOfBrief"`
	Legend    []string `json:"legend"`

	Texts  []string  `json:"texts"`
	Values []float64 `json:"-"`      // NaN where the text is no number
	Ranges []string  `json:"ranges"` // over the seeds and replays; "" where those read the same
}

// A PageRow is a row of the short table.
type PageRow struct {
	IsAdvised bool     `json:"advised,omitempty"`
	Key       string   `json:"key"` // the values as they are written; "" for a row that is not in the grid
	Labels    []string `json:"labels"`
	Figures   []string `json:"figures"`
}

// A PageCell is one setup.
type PageCell struct {
	PageRow
	At          []int  `json:"at"` // among the Labels of each axis
	Name        string `json:"name"`
	Marks       string `json:"marks"`
	IsToday     bool   `json:"isToday"`
	IsOtherStep bool   `json:"isOtherStep"` // or another scheduler, which the brief leaves out

	Caveats []string `json:"caveats"`
	Basis   string   `json:"basis"` // such as "2 seeds and 3 replays"; "" for a single run

	// IDs names the folder of each seed, from which run repeats it with the Flags. It is nil if no folder can.
	IDs          []string `json:"-"`
	Flags        []string `json:"-"`
	OnRepetition string   `json:"onRepetition"` // says what those runs give, or why there are none
}

// PageGrid returns the grid with the figures of the brief, and then with some further metrics. Of those after the first, it leaves
// out any that reads the same in all setups.
func (r *Review) PageGrid(further []*metrics.Metric) *PageGrid { return paging{r}.pageGrid(further) }

func (r paging) pageGrid(further []*metrics.Metric) *PageGrid {
	g := &PageGrid{View: r.pageView()}
	shown, short, marks := r.WithAdvisedPacking(), r.shortRows(), r.marks()
	r.Review = new(*r.withOtherSchedulers())
	r.Setups = slices.Concat(r.Setups, r.advisedPacking())

	// 1. Any setup may join the short table, so its columns must suit them all.
	inTable := lists.Distinct(slices.Concat(short, r.Setups))
	columns := r.shortMeasures(inTable)
	g.Headings = lists.Map(columns, func(m ranking.Measure) string { return m.Heading })
	rowOf := func(s *Setup) PageRow {
		figures := lists.Map(columns, func(m ranking.Measure) string { return m.Cell(&s.Candidate) })
		return PageRow{Key: r.keyOf(s), Labels: r.pageLabels(s, short), Figures: figures, IsAdvised: r.recommends(s)}
	}
	g.ShortRows = lists.Map(short, rowOf)

	// 2. Describe each setup, and place it on the axes.
	measures := r.briefMeasures()
	cells := map[*Setup]*PageCell{}
	g.Cells = make([]PageCell, len(r.Setups))
	for i, s := range r.Setups {
		c := PageCell{PageRow: rowOf(s), At: []int{}, Name: s.Name, Marks: marks.of(s), Caveats: caveatsOf(s), Basis: basisOf(s)}
		c.IsToday = r.isTodaysRow(s)
		c.IsOtherStep = !slices.Contains(shown, s)
		r.addRepetition(&c, s, measures)
		g.Cells[i], cells[s] = c, &g.Cells[i]
	}
	for _, d := range r.Dimensions {
		axis := PageAxis{Name: d.Name, Title: r.AxisTitle(d)}
		for position, same := range r.groupsWithPacked(r.Setups, []*Dimension{d}) {
			axis.Labels = append(axis.Labels, r.placeLabel(d, same[0]))
			for _, s := range same {
				cells[s].At = append(cells[s].At, position)
			}
		}
		g.Axes = append(g.Axes, axis)
	}

	// 3. Give each figure.
	figures := slices.Concat(r.briefFigures(measures, marks), r.furtherFigures(further, measures, marks))
	differs := func(f PageFigure) bool { return len(lists.Distinct(f.Texts)) > 1 }
	g.Figures = slices.Concat(figures[:1], lists.Filter(figures[1:], differs))
	return g
}

// withOtherSchedulers returns a copy that also has the cells that the steps give no row. They follow the steps.
func (r paging) withOtherSchedulers() *Review {
	if r.steps == nil {
		return r.Review
	}
	policy := r.Policy().Index
	lastStep := slices.Max(lists.Map(r.Setups, func(s *Setup) int { return s.at(policy) }))

	whole := *r.Review
	whole.Setups = slices.Clone(r.Setups)
	for _, p := range r.grid.points {
		if slices.ContainsFunc(r.Setups, p.hasRunsOf) {
			continue
		}
		row := p.Candidate
		row.Name = p.Label()
		s := r.setupOfRow(&row, lastStep+1+p.at(policy), p)
		s.Name = r.nameOf(s)
		whole.Setups = append(whole.Setups, s)
	}

	whole.markFaults(whole.Setups[len(r.Setups):])
	return &whole
}

// hasRunsOf reports whether a setup is that of the point's cells. Its folder cannot tell, since a step borrows that of its setting.
func (p *Setup) hasRunsOf(s *Setup) bool { return slices.Equal(p.Runs, s.Runs) }

// pageView gives each policy a panel, unless the panels would have a single row.
func (r paging) pageView() (view PageView) {
	left := r.Dimensions
	if policy := r.Policy(); policy != nil && len(left) > 2 {
		view.Panels = policy.Name
		left = r.Except(policy)
	}
	if len(left) > 1 {
		candidates := lists.Filter(r.byImportance(), func(d *Dimension) bool { return !d.IsPolicy() })
		view.Columns = candidates[0].Name
		left = lists.Filter(left, func(d *Dimension) bool { return d != candidates[0] })
	}
	if len(left) > 0 {
		view.Rows = left[len(left)-1].Name
	}
	return view
}

// pageLabels returns those of a setup beside the rows of the short table. With one axis, its name says all.
func (r paging) pageLabels(s *Setup, short []*Setup) []string {
	switch {
	case len(r.axes()) > 1:
		return r.shortRow(s, append(slices.Clone(short), s)).With(nil).MarkedLabels()
	case r.isTodaysRow(s) && !slices.Contains(r.Packed, s):
		return []string{s.Name + answer.TodayMark}
	}
	return []string{s.Name}
}

// keyOf does not depend on the order of the values, so an address outlasts a sweep that is run again with more.
func (r paging) keyOf(s *Setup) string {
	if !slices.Contains(r.Setups, s) {
		return ""
	}
	if len(r.Dimensions) == 0 {
		return s.Name
	}
	values := lists.Map(r.Dimensions, func(d *Dimension) string { return d.value(s) })
	if r.isPacked(s) {
		values = append(values, levers.Packing)
	}
	return strings.Join(values, "/")
}

// briefMeasures returns those that the brief can have, and the cost. That of its grid is the first.
func (r paging) briefMeasures() []*Measure {
	ofName := func(name string) *Measure {
		metric, _ := metrics.Lookup(name)
		return r.MeasureOf(metric)
	}

	all := []*Measure{r.GridMeasure(), r.sizeMeasure(), WorkDelay, jobDelay}
	if wait := r.realWait(); wait != nil {
		all = append(all, wait)
	}
	for _, t := range r.targets {
		all = append(all, r.timeMeasure(t.Metric))
	}
	all = append(all, lists.Map(r.namedMetrics(), r.MeasureOf)...)
	usual := []string{leadingWait, metrics.IdleFigure, metrics.HeldFigure, metrics.SlowdownFigure, metrics.Requeues}
	all = append(all, lists.Map(usual, ofName)...)
	all = append(all, r.SizeMeasures()...)
	all = append(all, busy, monthlyCost)
	if ranking.SomeRents(candidatesOf(r.grid.points)) { // rented nodes have no price for 30 days
		all = lists.Filter(all, func(m *Measure) bool { return m.Heading != monthlyCost.Heading })
		all = append(all, ofName(metrics.TotalCost))
	}

	distinct := lists.GroupBy(all, func(m *Measure) string { return m.Heading })
	return lists.Map(distinct, func(same []*Measure) *Measure { return same[0] })
}

// briefFigures returns some measures, and then the other columns of the brief, which have only their texts.
func (r paging) briefFigures(measures []*Measure, marks marks) (figures []PageFigure) {
	for i, m := range measures {
		if f, isKnown := r.pageFigure(m, marks); isKnown || i == 0 {
			f.IsOfBrief = true
			figures = append(figures, f)
		}
	}

	for _, column := range r.columns(r.Setups) {
		isMeasured := slices.ContainsFunc(measures, func(m *Measure) bool { return m.Heading == column.Heading || m.Title == column.Heading })
		if isMeasured {
			continue
		}
		f := PageFigure{Name: column.Heading, Title: column.Heading, IsOfBrief: true}
		f.Legend = r.gridLegend(busy, marks, r.Setups) // which has no words either, so that only the marks are explained
		f.Texts = lists.Map(r.Setups, func(s *Setup) string { return column.Cell(&s.Candidate) })
		f.Values = slices.Repeat([]float64{math.NaN()}, len(r.Setups))
		f.Ranges = make([]string, len(r.Setups))
		figures = append(figures, f)
	}
	return figures
}

// furtherFigures returns those of some metrics that are not among the brief's measures, each with its meaning.
func (r paging) furtherFigures(further []*metrics.Metric, ofBrief []*Measure, marks marks) (figures []PageFigure) {
	for _, metric := range further {
		m := r.MeasureOf(metric)
		if slices.ContainsFunc(ofBrief, func(other *Measure) bool { return other.Title == m.Title }) {
			continue
		}

		f, isKnown := r.pageFigure(m, marks)
		if !isKnown {
			continue
		}
		f.Name = metric.Name
		f.Legend = append(f.Legend, r.MeaningOf(metric))
		figures = append(figures, f)
	}
	return figures
}

// pageFigure also reports whether some setup has the figure.
func (r paging) pageFigure(m *Measure, marks marks) (f PageFigure, isKnown bool) {
	f = PageFigure{Name: m.Heading, Title: r.GridTitle(m), Legend: r.gridLegend(m, marks, r.Setups)}
	if r.IsOfFirstReplay(m) {
		f.Legend = append(f.Legend, "The first replay alone gives this figure.")
	}

	for _, s := range r.Setups {
		shown, value, span := r.GridText(m, s), r.GridValue(m, s), ""
		switch {
		case math.IsNaN(value) || math.IsInf(value, 1):
			value = math.NaN()
		case m.Estimated == "": // the two ends of an estimate are no replays
			span = text.Span(m.Values(s), m.Format)
		}
		if span == shown {
			span = ""
		}

		f.Texts, f.Values, f.Ranges = append(f.Texts, shown), append(f.Values, value), append(f.Ranges, span)
		isKnown = isKnown || shown != tableprint.None && shown != s.Fault
	}
	return f, isKnown
}

// caveatsOf returns those that a setup has by itself.
func caveatsOf(s *Setup) []string {
	alone := s.Candidate
	alone.Name, alone.Setting, alone.Sweep = "this setup", "this setup", nil
	one := []*ranking.Candidate{&alone}

	notes := slices.Concat(ranking.RunNotes(one), ranking.HoldNotes(one, nil), ranking.ShortReplayNotes("", s.floor()))
	return lists.Distinct(lists.Map(notes, notice.Note.Fact))
}

func basisOf(s *Setup) string {
	var over []string
	if len(s.Runs) > 1 {
		over = append(over, text.Count(len(s.Runs), "seed"))
	}
	if !s.Runs[0].RanOnce() {
		over = append(over, text.Count(len(s.Runs[0].Replays), "replay"))
	}
	return text.List(over)
}

// sourceOf returns the point from whose folders run repeats a setup, and the flags that it needs for that.
func (r paging) sourceOf(s *Setup) (source *Setup, flags []string) {
	const alone = "--steps=false"
	if r.isPacked(s) { // it has the cells of its plain row
		return s, []string{alone, "--changes", levers.Packing}
	}
	if at := slices.IndexFunc(r.grid.points, func(p *Setup) bool { return p.hasRunsOf(s) }); at >= 0 {
		return r.grid.points[at], []string{alone}
	}

	// Any other has run beside the cells of its setting, and begins at today's scheduler.
	beside := lists.Filter(r.grid.points, func(p *Setup) bool { return SameSetting(r.grid.Axes, p.Cells[0].At, s.Cells[0].At) })
	if !r.IsRecommended(s) || s.Step() != metrics.CombinedRow && s.Step() != metrics.SettingRow {
		return beside[0], []string{withSteps}
	}

	advice := r.recommendation()
	flags = []string{alone, "--changes", advise.ChangesFlag(advice)}
	if at := slices.IndexFunc(beside, func(p *Setup) bool { return p.Label() == advice.Policy }); at >= 0 {
		return beside[at], flags
	}
	return beside[0], append(flags, "--policy", advice.Policy)
}

const withSteps = "--steps"

func (r paging) addRepetition(c *PageCell, s *Setup, measures []*Measure) {
	source, flags := r.sourceOf(s)
	if r.scenario.Kind == "" || slices.ContainsFunc(source.Cells, func(c *Cell) bool { return c.lacksSummary }) {
		c.OnRepetition = "No command repeats this setup alone, since its scenario is not stored with the sweep."
		return
	}

	c.IDs, c.Flags = lists.Distinct(lists.Map(source.Cells, func(c *Cell) string { return c.ID })), flags
	sentences := []string{"This command repeats it."}
	if len(c.IDs) > 1 {
		sentences[0] = "Each of these commands repeats one seed, and the figures above are their means."
	}
	if slices.Contains(flags, withSteps) {
		sentences = append(sentences, "It is one of the rows of the steps.")
	}

	isOnlyOfSweep := func(m *Measure) bool { return m.Estimated != "" && (m.IsReal || s.isJudgedApart()) }
	if estimates := lists.Filter(measures, isOnlyOfSweep); estimates != nil {
		headings := lists.Map(estimates, func(m *Measure) string { return m.Heading })
		sentences = append(sentences, "Only the sweep gives the "+text.List(headings)+".")
	}
	c.OnRepetition = strings.Join(sentences, " ")
}

// MeaningOf defines a metric in one or two sentences.
func (sp *Space) MeaningOf(metric *metrics.Metric) string {
	meaning := text.Sentence(metrics.InWords(metrics.Meaning(metric)))

	// The window's copy of a metric only refers to that metric, whose title speaks of the whole run.
	name, isOfWindow := strings.CutPrefix(metric.Name, "window.")
	if whole, isCopy := metrics.Lookup(name); isOfWindow && isCopy {
		meaning = text.Sentence(metrics.InWords(metrics.Meaning(whole))) + " This figure counts only the measurement window."
	}
	if note := sp.grid.extensionNote(metric.Name); note != "" {
		meaning += " " + text.Sentence("the "+metrics.InWords(note))
	}
	return meaning
}
