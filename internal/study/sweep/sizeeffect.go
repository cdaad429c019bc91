package sweep

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file says what the sizes do to today's scheduler, which is all that a sweep shows if no row gains much.

// sizeSentences is the conclusion of a sweep of sizes in steps. A recommended change comes before the sizes, since it may spare nodes.
func (f *Finding) sizeSentences() []string {
	base := f.centralSteps().whole
	sizes := []string{f.effectOfSize()}
	if corrected := f.grid.Warnings.Only(notice.RealWait); corrected != nil {
		sizes = append(corrected.Sentences(), inReplay(sizes[0]))
	}
	if base.LeadsWithNodes() {
		sizes = slices.Concat(record.PurchaseConditions(f.grid.Warnings), sizes)
	}
	sizes = append(sizes, f.effectUnderBatch()...)

	details := slices.Concat(f.worthOfSteps(), f.absentTodaySentences())
	if faster := base.FasterScheduler(); faster != "" && f.hasChoiceInTable() && !base.All[0].LacksTimeLimits() {
		details = append(details, faster)
	}
	if base.LeadsWithChange() && f.hasChoiceInTable() {
		return slices.Concat(f.recommendationSentences(), sizes, details)
	}
	return slices.Concat(sizes, f.recommendationSentences(), details)
}

// inReplay marks a sentence on delays that follows one on the real waits.
func inReplay(sentence string) string {
	return "In the replay, " + strings.ToLower(sentence[:1]) + sentence[1:]
}

// effectOfSize is a sentence with the delayBySize of the first step.
func (f *Finding) effectOfSize() string {
	return f.where() + f.delayOfRow(func(l stepLine) *ranking.Candidate { return l.All[0] })
}

// effectUnderBatch is that sentence for the assumed scheduler, if the headline supposes another one and the scheduler matters.
func (f *Finding) effectUnderBatch() []string {
	base := f.centralSteps()
	if base.AssumedRow() == nil || !f.dependsOnScheduler() {
		return nil
	}
	if corrected := f.grid.Warnings.Only(notice.BatchAnswer); corrected != nil { // the log refutes its row
		return corrected.Sentences()
	}
	return []string{f.whereUnder(ranking.BatchScheduler) + f.delayOfRow(func(l stepLine) *ranking.Candidate { return l.AssumedRow() })}
}

// dependsOnScheduler also asks the other sizes, since a cluster with room has no delay under any scheduler.
func (f *Finding) dependsOnScheduler() bool {
	depends := func(l stepLine) bool { return l.whole.DependsOnScheduler() }
	return !f.centralSteps().whole.MissesRecordedWaits() && slices.ContainsFunc(f.steps, depends)
}

// delayOfRow ends a sentence with the delayBySize of a row that all lines have.
func (f *Finding) delayOfRow(rowOf func(stepLine) *ranking.Candidate) string {
	lines := f.linesBySize()
	sizes := lists.Map(lines, func(l stepLine) sized {
		return sized{text.Count(f.sizes.sizeOf(l.first), f.sizes.unit()), rowOf(l)}
	})
	return delayBySize(sizes, slices.Index(lines, f.centralSteps())) + f.grid.quotaClause() + "."
}

// onlySizes returns the points by size, if they differ in nothing but their nodes, and today's is among them. A ranking would
// only find that a larger cluster is faster and dearer.
func (g *pointGrid) onlySizes() []*point {
	hasOneAxis := len(g.varying) == 1 && g.Axes[g.varying[0]].Sets(matrix.NodesPath)
	if !hasOneAxis || !slices.ContainsFunc(g.points, g.isTodaysSize) || g.MetricIsNamed() || ranking.DecidesBy(metrics.TotalCost, candidates(g.points)) {
		return nil
	}
	if slices.ContainsFunc(g.points, func(p *point) bool { return !p.cells[0].Metrics.Has(metrics.WorkDelay) }) {
		return nil
	}
	return slices.SortedFunc(slices.Values(g.points), func(a, b *point) int { return cmp.Compare(a.gpus(), b.gpus()) })
}

func (g *pointGrid) isTodaysSize(p *point) bool { return g.IsToday(p.cells[0]) }

// onlySizesSentences is the conclusion for the points of onlySizes.
func (g *pointGrid) onlySizesSentences(points []*point) []string {
	sizes := lists.Map(points, func(p *point) sized { return sized{text.Count(p.cells[0].Nodes, "node"), &p.Candidate} })
	today := slices.IndexFunc(points, g.isTodaysSize)
	effect := "On " + sizes[today].name + ", " + delayBySize(sizes, today) + g.quotaClause() + "."
	if g.Warnings.Has(notice.RealWait) {
		effect = inReplay(effect)
	}
	sentences := append(g.Warnings.Only(notice.RealWait).Sentences(), effect)
	if g.Today == nil || g.Today.RecordedWaiting.LeadingOrRest() == nil { // otherwise another cause leads
		sentences = slices.Concat(record.PurchaseConditions(g.Warnings), sentences)
	}

	switch r := g.recommendation(); {
	case r.HasChanges() && g.Warnings.Has(notice.RealWait):
		return append(sentences, ranking.InReplay(r))
	case r.HasChanges():
		return slices.Insert(sentences, 0, "Before you buy, "+ranking.Recommend(r)+".")
	case r == nil && g.quotaClause() != "" && sizes[today].row.WaitsForQuota():
		return append(sentences, "Jobs wait for quota today, so borrowing may spare those nodes.")
	}
	return sentences
}

// quotaClause ends a sentence on other sizes than today's.
func (g *pointGrid) quotaClause() string {
	if !g.Assumptions.Has(notice.QuotasFollowCluster) {
		return ""
	}
	return ", with quotas to match"
}

// sized is one setup on a size of the cluster.
type sized struct {
	name string // with its unit
	row  *ranking.Candidate
}

// delayBySize is a clause on the work delay at one of some ascending sizes, beside those of two telling others.
func delayBySize(sizes []sized, at int) string {
	delay := func(size int) float64 { return sizes[size].row.Amount(metrics.WorkDelay) }
	undone := func(size int) float64 { return sizes[size].row.Amount(metrics.UndoneJobs) }

	// 1. Downwards, the first size with a clearly longer delay tells most, and upwards the first with seven tenths of the largest gain.
	const leftOver, fewMinutes = 0.3, 300
	hasRoom := !ranking.FarApart(delay(at), 0) && undone(at) == 0
	doesAsWell := func(size int) bool {
		isHardlyLater := !ranking.FarApart(delay(size), delay(at)) || hasRoom && delay(size) < fewMinutes
		return isHardlyLater && undone(size) <= undone(at)
	}
	smaller, larger := at, at
	for smaller > 0 && doesAsWell(smaller) {
		smaller--
	}
	largest := len(sizes) - 1
	gainsMost := func(size int) bool {
		gain := delay(at) - delay(largest)
		return gain > 0 && delay(size)-delay(largest) < leftOver*gain && undone(size) <= undone(largest)
	}
	for larger < largest && !gainsMost(larger) {
		larger++
	}

	// 2. The delay of a size leaves out the jobs that never finish there.
	on := func(size int) string { return " on " + sizes[size].name }
	delayOn := func(size int) string {
		clause := ranking.WorkDelayOf(sizes[size].row) + on(size)
		switch {
		case undone(size) > undone(at): // its delay could read as a gain
			return "jobs that never finish" + on(size)
		case undone(size) < undone(at):
			return clause + " (where more jobs finish)"
		}
		return clause
	}

	// 3. A cluster without delay can only ask how far it could shrink.
	clause := "work finishes " + ranking.WorkDelayOf(sizes[at].row) + " late"
	switch {
	case hasRoom && at == 0:
		return clause + ", so more nodes gain nothing"
	case hasRoom && doesAsWell(smaller):
		return clause + ", and hardly later" + on(smaller)
	case hasRoom && smaller+1 < at:
		return clause + ", and hardly later" + on(smaller+1) + ", against " + delayOn(smaller)
	case hasRoom:
		larger = at
	}
	told := slices.DeleteFunc([]int{smaller, larger}, func(size int) bool { return size == at })
	if onlyShrinks := at == largest && smaller > 0; onlyShrinks { // the far end shows what is at stake
		told = append(told, 0)
	}
	if delay(at) < fewMinutes && undone(at) == 0 {
		return clause + ", so more nodes gain little; that delay is " + text.List(lists.Map(told, delayOn))
	}
	return clause + ", against " + text.List(lists.Map(told, delayOn))
}
