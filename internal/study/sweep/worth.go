package sweep

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file measures the rows of a comparison in steps in nodes. With a larger size beside today's, a row is worth the
// nodes that the rows before it would need to do as well. Otherwise it spares those that it can do without.

// A gain is a row that clearly beats the rows before it.
type gain struct {
	row     func(stepLine) *ranking.Candidate
	earlier func(stepLine) []*ranking.Candidate
	noun    string // of what it adds to the row before
	whole   string // of all that it adds to the first row
}

// gains returns the steps that gain and borrowing, the proposed row first.
func (f *Finding) gains() (all []gain) {
	base, lines := f.centralSteps(), f.linesBySize()
	for k := 1; k < len(base.All); k++ {
		step := gain{
			row:     func(l stepLine) *ranking.Candidate { return l.All[k] },
			earlier: func(l stepLine) []*ranking.Candidate { return l.All[:k] },
			noun:    base.Noun(base.All[k]),
			whole:   strings.Join(lists.Map(base.All[1:k+1], base.Noun), " + "),
		}
		if gainsClearly(k, base, lines) || f.sparesMore(step) {
			all = append(all, step)
		}
	}

	borrowing := gain{
		row:     func(l stepLine) *ranking.Candidate { return l.Borrowing },
		earlier: func(l stepLine) []*ranking.Candidate { return l.All[:1] },
		noun:    "borrowing",
		whole:   "borrowing",
	}
	switch {
	case base.Borrowing == nil, !base.BorrowingHelps() && !f.sparesMore(borrowing):
		return all
	case base.Recommended == base.Borrowing:
		return slices.Insert(all, 0, borrowing)
	}
	return append(all, borrowing)
}

// sparesMore reports whether a row keeps today's delays down to a size at which it beats all rows before it. On a
// cluster with room to spare, that is the only gain that it can show.
func (f *Finding) sparesMore(g gain) bool {
	lines, sizes := f.linesBySize(), f.sizes
	if !sizes.looksDown() || len(lines) != len(sizes.rankings) {
		return false
	}
	today := f.centralSteps().All[0]
	for size := sizes.base - 1; size >= 0 && !isBehind(g.row(lines[size]), today); size-- {
		if beatsAll(g.row(lines[size]), g.earlier(lines[size])) {
			return true
		}
	}
	return false
}

// linesBySize returns the steps at each size, the smallest first, with the other settings of the central line.
func (f *Finding) linesBySize() []stepLine {
	lines := f.stepsAlong(f.sizes.axis)
	slices.SortFunc(lines, func(a, b stepLine) int { return cmp.Compare(a.first.gpus(), b.first.gpus()) })
	return lines
}

// gapOf measures a gain in nodes. It returns false if the delays that it is measured against rest on a gang that holds
// GPUs for days.
func (f *Finding) gapOf(g gain) (gap, bool) { return f.gapBy(isBehind, g) }

func (f *Finding) gapBy(isBehind func(c, other *ranking.Candidate) bool, g gain) (gap, bool) {
	base, lines, sizes := f.centralSteps(), f.linesBySize(), f.sizes
	if len(lines) != len(sizes.rankings) { // the study excludes cells
		return gap{}, false
	}
	if sizes.looksDown() {
		today := base.All[0]
		return sizes.gapBelow(func(size int) bool { return !isBehind(g.row(lines[size]), today) }), !today.RestsOnHold()
	}

	restsOnHold := func(l stepLine) bool {
		earlier := g.earlier(l)
		return earlier[len(earlier)-1].RestsOnHold()
	}
	catchesUp := func(size int) bool {
		return slices.ContainsFunc(g.earlier(lines[size]), func(c *ranking.Candidate) bool { return !isBehind(c, g.row(base)) })
	}
	return sizes.gapAbove(catchesUp), !slices.ContainsFunc(lines[sizes.base:], restsOnHold)
}

// isBehind reports whether a candidate loses to another, or has either delay longer by over a minute, however small
// that share is. A size at which it is still behind is no upper bound of a worth.
func isBehind(c, other *ranking.Candidate) bool {
	lag := func(metric string) float64 { return c.Amount(metric) - other.Amount(metric) }
	return other.Beats(c) || max(lag(metrics.WorkDelay), lag(metrics.JobDelay)) > time.Minute.Seconds()
}

// isBehindIn is isBehind for one delay.
func isBehindIn(metric string) func(c, other *ranking.Candidate) bool {
	return func(c, other *ranking.Candidate) bool {
		return c.Amount(metric)-other.Amount(metric) > time.Minute.Seconds()
	}
}

// recommendedGain returns false unless the base size has a recommended change that larger sizes can measure.
func (f *Finding) recommendedGain() (gain, bool) {
	base := f.centralSteps()
	if f.sizes == nil || f.sizes.looksDown() || !f.hasChoiceInTable() || !base.NeedsChange() {
		return gain{}, false
	}
	g := gain{
		row:     func(stepLine) *ranking.Candidate { return base.Recommended },
		earlier: func(l stepLine) []*ranking.Candidate { return l.All[:1] },
	}
	_, isMeasured := f.gapOf(g)
	return g, isMeasured && base.Recommended.Beats(base.All[0]) // no number of nodes equals a trade-off
}

func (f *Finding) worthOfRecommendation() []string {
	g, isMeasured := f.recommendedGain()
	if !isMeasured {
		return nil
	}
	return []string{"That is worth " + f.worthOf(g) + f.conditions(true, false) + "."}
}

// conditions ends a clause on a worth with what it rests on. If today's jobs wait for quota, fewer nodes may do if one queue
// gets them all.
func (f *Finding) conditions(withQuotas, withModels bool) string {
	var conditions []string
	if withQuotas && f.quotasMatter() {
		conditions = append(conditions, "all quotas grow alike")
	}
	if withModels {
		conditions = append(conditions, strings.TrimPrefix(ranking.GuessClause, ", if "))
	}
	switch other := f.otherStart(); {
	case other != nil && !other.IsWarm:
		conditions = append(conditions, ranking.StartPremise(true))
	case other != nil, f.sizes.looksDown() && f.grid.Warnings.Has(notice.LateWork): // a busy start spares fewer
		conditions = append(conditions, ranking.StartPremise(false))
	}

	if conditions == nil {
		return ""
	}
	return ", if " + text.List(conditions)
}

func (f *Finding) quotasMatter() bool {
	return !f.sizes.looksDown() && f.centralSteps().BorrowingHelps() && f.grid.Assumptions.Has(notice.QuotasFollowCluster)
}

// worthOf words the nodes that a gain is worth. If one delay catches up sooner, it says which, so that a buyer
// does not take one for the other.
func (f *Finding) worthOf(g gain) string {
	both, _ := f.gapOf(g)
	work, _ := f.gapBy(isBehindIn(metrics.WorkDelay), g)
	job, _ := f.gapBy(isBehindIn(metrics.JobDelay), g)
	base := f.centralSteps()
	earlier := g.earlier(base)
	switch {
	case !isBehindIn(metrics.WorkDelay)(earlier[len(earlier)-1], g.row(base)):
		return both.worth() + " by the job delay, and none by the work delay"
	case work.near != both.near:
		return both.worth() + " by the job delay (" + work.worth() + " by the work delay)"
	case job.near != both.near:
		return both.worth() + " by the work delay, and fewer by the job delay"
	}
	return both.worth()
}

// worthOfSteps says in nodes what borrowing and each step give at the base size, unless the worth of the recommendation says it all.
func (f *Finding) worthOfSteps() (sentences []string) {
	measured := lists.Filter(f.gains(), func(g gain) bool {
		_, isMeasured := f.gapOf(g)
		return isMeasured
	})
	if !f.isWorthMeasuring() || len(measured) == 0 {
		return nil
	}

	base := f.centralSteps()
	_, hasWorth := f.recommendedGain()
	if isSaid := hasWorth && len(measured) == 1 && measured[0].row(base) == base.Recommended; !isSaid {
		sentences = append(sentences, f.where()+f.worthClauses(measured)+".")
	}
	if f.quotasMatter() {
		sentences = append(sentences, "Fewer nodes may do if all go to the queue that lacks quota; plan tries that.")
	}
	return sentences
}

// isWorthMeasuring reports whether a change pays at the base size. A smaller cluster can show a gain that it lacks.
func (f *Finding) isWorthMeasuring() bool {
	return f.centralSteps().NeedsChange() || f.sizes.looksDown()
}

func (f *Finding) absentTodaySentences() []string {
	if f.absentToday() == 0 {
		return nil
	}
	return []string{"Today's " + text.Count(f.absentToday(), "node") + " are not among the sizes."}
}

// absentToday returns the nodes of today's cluster if the sweep counts nodes and lacks that size, and otherwise 0.
func (f *Finding) absentToday() int {
	base := f.sizes.rankings[f.sizes.base].points[0]
	if f.grid.Today == nil || !f.sizes.inNodes || float64(base.gpus()) == math.Round(f.grid.Today.GPUs) {
		return 0
	}
	return int(math.Round(f.grid.Today.GPUs * float64(f.sizes.sizeOf(base)) / float64(base.gpus())))
}

// where begins a sentence on the base size, and names what else differs from today's cluster.
func (f *Finding) where() string { return f.whereUnder(f.centralSteps().All[0].Name) }

// whereUnder is where, with the scheduler that a conditional headline supposes.
func (f *Finding) whereUnder(scheduler string) string {
	base, g := f.centralSteps(), f.grid
	where := "On " + f.sizes.rankings[f.sizes.base].Setting
	if base.IsConditional() {
		where = "If you run " + scheduler + " on " + f.sizes.rankings[f.sizes.base].Setting
	}
	changed := lists.Filter(g.except(g.policyAxis()), func(axis int) bool { return axis != f.sizes.axis && !g.isTodayOn(axis, base.first) })
	if len(changed) > 0 {
		where += " with " + g.name(base.first, changed)
	}
	return where + ", "
}

func (f *Finding) worthClauses(measured []gain) string {
	base, sizes := f.centralSteps(), f.sizes
	amount := func(g gain) string {
		gap, _ := f.gapOf(g)
		switch {
		case sizes.looksDown():
			return gap.spared()
		case g.noun == measured[0].noun:
			return f.worthOf(g)
		}
		return gap.worth()
	}
	clauses := lists.Map(lists.GroupBy(measured, amount), func(same []gain) string {
		if sizes.looksDown() { // a step has the earlier ones in it, so the first says enough
			return same[0].whole + " spares " + amount(same[0])
		}
		nouns := lists.Map(same, func(g gain) string { return g.noun })
		return text.List(nouns) + text.Plural(len(same), " is worth ", " are each worth ") + amount(same[0])
	})
	if sizes.looksDown() {
		clauses[0] += " at the same delays"
		first, lines := base.All[0], f.linesBySize()
		if asIs := sizes.gapBelow(func(size int) bool { return !isBehind(lines[size].All[0], first) }); asIs.near > 0 {
			clauses = append(clauses, first.Name+" as it is spares "+asIs.spared())
		}
	}

	leadsByGuess := func(g gain) bool {
		earlier := g.earlier(base)
		return g.row(base) != base.Borrowing && g.row(base).LeadsByGuess(earlier[len(earlier)-1])
	}
	borrows := slices.ContainsFunc(measured, func(g gain) bool { return g.row(base) == base.Borrowing })
	return strings.Join(clauses, "; ") + f.conditions(borrows, slices.ContainsFunc(measured, leadsByGuess))
}

// finerSizes returns the nodes of a sweep that adds today's size, or narrows the first wide or open range of the headline,
// or nil. They include the sizes that have been run.
func (f *Finding) finerSizes() []int {
	if f.steps == nil || f.sizes == nil || !f.sizes.inNodes {
		return nil
	}
	known := lists.Map(f.sizes.rankings, func(r Ranking) int { return f.sizes.sizeOf(r.points[0]) })
	if today := f.absentToday(); today > 0 && !slices.Contains(known, today) {
		return slices.Sorted(slices.Values(append(known, today)))
	}
	base, direction := known[f.sizes.base], 1
	if f.sizes.looksDown() {
		direction = -1
	}

	if !f.isWorthMeasuring() || f.centralSteps().whole.MissesRecordedWaits() {
		return nil
	}
	all := f.gains()
	if recommended, isMeasured := f.recommendedGain(); isMeasured {
		all = slices.Insert(all, 0, recommended)
	}
	for _, g := range all {
		gap, isMeasured := f.gapOf(g)
		more := lists.Map(gap.narrowing(), func(distance int) int { return base + direction*distance })
		more = lists.Filter(more, func(nodes int) bool { return nodes > 0 && !slices.Contains(known, nodes) })
		if isMeasured && len(more) > 0 {
			return slices.Sorted(slices.Values(append(known, more...)))
		}
	}
	return nil
}
