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
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file says what the sizes do to today's scheduler, which is all that a sweep shows if no row gains much.

// noWorth is the headline if no row gains much. It gives what the sizes do to today's scheduler, and then the next best lever.
func (f *Finding) noWorth() []string {
	base, lines := f.centralSteps(), f.linesBySize()
	sentences := []string{f.effectOfSize()}
	leavesOnlyNodes := base.whole.BeginsAtToday() && base.whole.LeavesLackOfGPUs() && !base.whole.HasLever()
	if corrected := f.grid.Warnings.Only(notice.RealWait); corrected != nil {
		sentences = append(corrected.Sentences(), inReplay(sentences[0]))
	} else if first := base.whole.BeforeBuying(); first != "" {
		sentences = slices.Insert(sentences, 0, first)
	} else if leavesOnlyNodes && f.grid.Warnings.OfWeight(notice.MayReverse) == nil {
		sentences = append(sentences, "Jobs wait mainly for lack of GPUs, so more nodes are the lever.")
	}
	if base.whole.LeadsWithNodes() {
		sentences = slices.Concat(record.PurchaseConditions(f.grid.Warnings), sentences)
	}
	if faster := base.whole.FasterScheduler(); faster != "" && !base.whole.HasUntriedTimeLimits() {
		sentences = append(sentences, faster)
	}

	switch {
	case base.whole.RestsOnTimeLimits():
		sentences = append(sentences, base.whole.Headline()...)
	case base.whole.OffersOnlyATradeOff(), base.whole.Proposed() != base.whole.All[0]:
		sentences = append(sentences, text.Sentence(base.whole.VerdictClause()))
	case base.Unsettled() != "": // which run adds by itself, and a study must state
		sentences = append(sentences, base.Unsettled())
	case len(base.All) > 1:
		sentences = append(sentences, "No step is clearly worth a node"+f.onlyAtBase(base.All[1:])+base.WithGuessedUplinks()+".")
	}

	larger := lines[slices.Index(lines, base)+1:]
	needsNewChange := func(l *stepLine) bool { // only today's size can show that fair share is on
		return l.whole.NeedsChange() && !(base.whole.HasFairShare() && slices.Contains(l.whole.Changes(l.whole.Proposed()), advise.FairShare))
	}
	if l := lists.Find(larger, needsNewChange); l != nil {
		sentences = append(sentences, "On "+text.Count(f.sizes.sizeOf(l.first), f.sizes.unit())+", "+l.whole.Proposal()+".")
	}
	return sentences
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
	} else if g.Warnings.Has(notice.LargeLeverToday) && len(sizes[today].row.Runs) == 1 && len(sizes[today].row.Runs[0].Replays) <= 1 {
		effect = "In one replay on " + strings.TrimPrefix(effect, "On ") // the lever has today's mean of several
	}
	effect = strings.Join(append(g.Warnings.Only(notice.OtherStart).Sentences(), effect), " ") // so that both fit above the table
	sentences := append(g.Warnings.Only(notice.RealWait).Sentences(), effect)

	if large := g.Warnings.Only(notice.LargeLeverToday); large != nil {
		return slices.Insert(sentences, len(sentences)-1, large[0].Sentence()) // it names its start itself
	}
	if g.Today == nil || !g.Today.RecordedWaiting.IsUnclear() { // otherwise another cause leads
		sentences = slices.Concat(record.PurchaseConditions(g.Warnings), sentences)
	}
	lever := g.Warnings.Only(notice.LeverToday)
	if lever == nil && g.quotaClause() != "" && sizes[today].row.WaitsForQuota() {
		return append(sentences, "Jobs wait for quota today, so borrowing may spare those nodes.")
	}
	return append(sentences, lever.OfWeight(notice.MayReverse).Sentences()...)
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
