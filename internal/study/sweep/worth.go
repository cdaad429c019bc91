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
	case base.Proposed() == base.Borrowing:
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

// gainOf is all that some steps of the base size propose.
func gainOf(proposing *ranking.Steps) gain {
	return gain{
		row:     func(stepLine) *ranking.Candidate { return proposing.Reached() },
		earlier: func(l stepLine) []*ranking.Candidate { return l.All[:1] },
	}
}

// proposalSentence gives the proposal of some steps of the base size, and says what all of it is worth.
func (f *Finding) proposalSentence(proposing *ranking.Steps) string {
	sentence := f.where() + proposing.Proposal() + "."
	if f.sizes.looksDown() {
		return sentence
	}

	lever := gainOf(proposing)
	if _, isMeasured := f.gapOf(lever); !isMeasured {
		return sentence
	}

	subject := " That"
	if proposing.Reached() != proposing.Proposed() {
		subject = " Together that"
	}
	return sentence + subject + " is worth " + f.worthOf(lever) + f.conditions(true, false) + "."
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

// proposing returns the steps whose proposal opens the answer. It is nil where worths say enough: those of one gain, or of
// gains that the sizes tell apart, and the nodes that a step spares with all before it.
func (f *Finding) proposing() *ranking.Steps {
	base := f.centralSteps()
	switch {
	case base.ownLever() != nil:
		return base.whole
	case !base.NeedsChange() || f.sizes.looksDown():
		return nil
	}

	proposed, _ := f.gapOf(gainOf(base.Steps))
	seemsLikeOthers := proposed.near == 0 && len(f.gains()) > 1
	if len(base.Changes(base.Proposed())) > 1 || seemsLikeOthers {
		return base.Steps
	}
	return nil
}

// worthSentences says in nodes what borrowing and each step give at the base size.
func (f *Finding) worthSentences() (sentences []string) {
	base := f.centralSteps()
	all := f.gains()
	if !f.isWorthMeasuring() {
		return append(f.noWorth(), f.absentTodaySentences()...)
	}
	measured := lists.Filter(all, func(g gain) bool {
		_, isMeasured := f.gapOf(g)
		return isMeasured
	})
	gainsAt := func(among []gain, row *ranking.Candidate) bool {
		return slices.ContainsFunc(among, func(g gain) bool { return g.row(base) == row })
	}

	// A step that has no worth of its own may be needed for a later one, or to replace the operator.
	needsMore := slices.ContainsFunc(base.All[1:base.Enough+1], func(step *ranking.Candidate) bool { return !gainsAt(measured, step) })
	needsMore = needsMore || len(measured) < len(all)
	proposing := f.proposing()
	switch {
	case proposing != nil && (len(measured) == 0 || f.partsSayLittle(measured)):
		sentences = []string{f.proposalSentence(proposing)}
	case proposing != nil:
		sentences = []string{f.proposalSentence(proposing), "Taken one by one, " + f.worthClauses(measured) + "."}
	case len(measured) > 0:
		sentences = []string{f.where() + f.worthClauses(measured) + "."}
	case len(all) == 0:
		sentences = f.noWorth()
	}
	if proposing == nil && (needsMore || len(measured) > 0 && base.Proposed() != base.All[0]) { // a worth alone names no action or delay
		verdict := base.Verdict()
		if len(sentences) > 0 {
			verdict = text.Sentence(base.VerdictClause())
		}
		sentences = append(sentences, verdict)
	}
	if len(measured) > 0 && base.whole.LittleIsAtStake() { // the room comes from the low load, and not from the step
		sentences = slices.Insert(sentences, 0, f.effectOfSize())
	} else if len(all) > 0 && (len(measured) == 0 || f.partsSayLittle(measured)) { // no other sentence says what the sizes do
		sentences = append(sentences, f.effectOfSize())
	}
	if len(measured) > 0 && f.quotasMatter() {
		sentences = append(sentences, "Fewer nodes may do if all go to the queue that lacks quota; plan tries that.")
	}

	sentences = append(sentences, f.absentTodaySentences()...)
	if len(base.All) > 1 && base.All[1].Step() == metrics.PackingStep && base.All[1].Interventions() > 0 {
		sentences = append(sentences, "With packing alone, "+base.All[1].Blocking()+".")
	}
	needless := lists.Filter(base.All[base.Enough+1:], func(step *ranking.Candidate) bool { return !gainsAt(all, step) })
	if len(all) > 0 && len(needless) > 0 {
		clause := base.NoGainOf(needless) + f.onlyAtBase(needless) + base.WithGuessedUplinks()
		if base.BorrowingHelps() || base.ownLever() != nil { // one lever can hide another
			clause = "without other changes, " + clause
		}
		sentences = append(sentences, text.Sentence(clause))
	}
	return sentences
}

// isWorthMeasuring reports whether a row gains more than a little at the base size, and at no cost that more nodes would lack.
// A smaller cluster can show a gain that it lacks.
func (f *Finding) isWorthMeasuring() bool {
	base := f.centralSteps()
	gains := base.NeedsChange() || base.ownLever() != nil
	return gains && !base.whole.OffersOnlyATradeOff() || f.sizes.looksDown()
}

// partsSayLittle reports whether the sizes are too far apart to give any of some gains a lower bound.
func (f *Finding) partsSayLittle(measured []gain) bool {
	return !f.sizes.looksDown() && !slices.ContainsFunc(measured, func(g gain) bool {
		gap, _ := f.gapOf(g)
		return gap.near > 0
	})
}

func (f *Finding) absentTodaySentences() []string {
	if f.absentToday() == 0 {
		return nil
	}
	return []string{"Today's " + text.Count(f.absentToday(), "node") + " are not among the sizes."}
}

// onlyAtBase limits a sentence on some steps of the base size to that size, if one of them gains at another.
func (f *Finding) onlyAtBase(steps []*ranking.Candidate) string {
	gains := func(l stepLine) bool {
		return slices.ContainsFunc(steps, func(step *ranking.Candidate) bool {
			k := slices.Index(f.centralSteps().All, step)
			return beatsAll(l.All[k], l.All[:k])
		})
	}
	if !slices.ContainsFunc(f.linesBySize(), gains) {
		return ""
	}
	return " on " + f.sizes.rankings[f.sizes.base].Setting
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
	if proposing := f.proposing(); proposing != nil && !f.sizes.looksDown() {
		all = slices.Insert(all, 0, gainOf(proposing))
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
