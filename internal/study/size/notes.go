package size

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/internal/study/record"
)

// The codes of the notes on a search, beside those that package notice has.
const (
	// OtherHardware says when another offer or mix would cost less.
	OtherHardware notice.Code = "other-hardware"
	// UnknownSpeed names GPU models that could not be weighed by their prices.
	UnknownSpeed notice.Code = "unknown-speed"
	// CombinationsLeft says that the search for hardware ran out of runs.
	CombinationsLeft notice.Code = "combinations-left"
	// OtherPeaks says that added demand takes more nodes if it comes at the peaks of the log.
	OtherPeaks notice.Code = "other-peaks"
	// NeedsOperator says that the size rests on the time after which an operator separates blocked gangs.
	NeedsOperator notice.Code = "needs-operator"
	// GPUJobsOnly says that the jobs of a log without GPUs are in none of the waits.
	GPUJobsOnly notice.Code = "gpu-jobs-only"
	// UsersWait says that the users of the log wait for their results, and whether the runs have that.
	UsersWait notice.Code = "users-wait"
	// OversizedJobs names the jobs that never fit today, if fewer nodes would do without them.
	OversizedJobs notice.Code = "oversized-jobs"
	// RanInLog names the jobs that never fit in the simulation, although they really ran.
	RanInLog notice.Code = "ran-in-log"
	// OutlierJobs names the jobs of a log that exceed the whole cluster, and are too little of its work to buy nodes for.
	OutlierJobs notice.Code = "outlier-jobs"
	// ShortQuotas says that a purchase rests on quotas which add up to less than the cluster.
	ShortQuotas notice.Code = "short-quotas"

	// QuotasMayHalt says that quotas which grow before the nodes do would stop Volcano.
	QuotasMayHalt notice.Code = "quotas-may-halt"
	// NoHeadroom says that no size near the answer meets the targets in a busier month.
	NoHeadroom notice.Code = "no-headroom"
	// HeadroomMisses says that the size with headroom misses a target which the answer meets.
	HeadroomMisses notice.Code = "headroom-misses"
	// ScarceResource names the CPUs or the memory that decide a purchase.
	ScarceResource notice.Code = "scarce-requests"

	// OneDraw says that a size for more demand rests on one draw of the copied jobs.
	OneDraw notice.Code = "one-draw"

	// OneBurst names the hours of submissions that decide a purchase.
	OneBurst       notice.Code = "one-burst"
	partialGang    notice.Code = "partial-gang"
	onlyOverloaded notice.Code = "only-overloaded"
	onlyUnfit      notice.Code = "only-unfit"
	quotasMustGrow notice.Code = "quotas-must-grow"
	waitsForQuota  notice.Code = "waits-for-quota"
	notMonotone    notice.Code = "not-monotone"
	onePool        notice.Code = "one-pool"
	failureModel   notice.Code = "failure-model"
	projectEffect  notice.Code = "project"
	valuesTried    notice.Code = "values-tried"
)

// check decides the notes of one policy's result.
func (f *PolicyResult) check(q *Question) notice.List {
	if q.doubts != nil {
		return slices.Concat(q.doubts, f.searchNotes(q))
	}

	chosen := f.proposed()
	return slices.Concat(f.choiceNotes, f.hardwareNotes(), f.recordNotes(q), q.limitNotes, f.deadlockNotes(q), f.undoneNotes(), f.unfitNotes(q), f.preemptionFailureNotes(q), f.overloadNotes(),
		chosen.FloorNotes(), f.excessQuotaNotes(),
		chosen.LowerTierNotes(), UnshownVictimNotes(q.given, q.Targets, chosen.TierFigures()),
		f.operatorNotes(), f.raisedQuotaNotes(q), f.gapNotes(q), f.userLimitNotes(q), f.feedbackNotes(q), f.AlternativeNotes(),
		f.misfitNotes(q), f.outlierNotes(q),
		f.purchaseNotes(q), f.logNotes(q), f.quotaNotes(q), f.lateLoadNotes(q), f.monotoneNotes(q),
		f.addedJobNotes(q), f.missNotes(q), f.setupNotes(q), q.gpuJobNotes(), f.growthNotes(q), f.failureNotes(q), f.searchNotes(q))
}

// excessQuotaNotes gives the cause of the timeouts on today's nodes, or else on those of the answer.
func (f *PolicyResult) excessQuotaNotes() notice.List {
	if f.Today != nil && f.Today.point.Seeds[0].excessQuotas != nil {
		return f.Today.point.Seeds[0].excessQuotas
	}
	return cmp.Or(f.sufficient, f.decisive()).Seeds[0].excessQuotas
}

func (f *PolicyResult) buysOffer() bool { return f.Choice != nil && f.Choice.Owned.HasOffer() }

// chosenHardware returns the point of a choice that is not on the curve, since it has pools, offers or raised quotas. It may be nil.
func (f *PolicyResult) chosenHardware() *Point {
	if f.buysOffer() || f.raisesFirst() || f.Mix != nil && f.Choice != nil {
		return f.Choice.point
	}
	return nil
}

// proposed returns the point that the notes on a size are about. Without an answer, that is the last value.
func (f *PolicyResult) proposed() *Point {
	return cmp.Or(f.chosenHardware(), f.sufficient, f.decisive())
}

func (f *PolicyResult) hardwareNotes() notice.List {
	switch {
	case f.Mix != nil && f.Met:
		return notice.Each(OtherHardware, notice.MayReverse, f.Mix.conditions()...)
	case f.Choice != nil, f.Offers.Cheapest() != nil:
		return notice.Each(OtherHardware, notice.MayReverse, f.Offers.Conditions(f.choiceNotes.Has(UnknownSpeed))...)
	}
	return nil
}

// widerRange is the remedy if no value meets the targets with corrected waits.
const widerRange = "A wider range in --vary may have one"

// recordNotes says how far the record supports the answer.
func (f *PolicyResult) recordNotes(q *Question) (notes notice.List) {
	switch {
	case answer.RestLeads(f.logCheck): // the headline says all that is known
	case f.saysUnexplained(q):
		t := f.Corrected.unreachable(q)
		notes.Add(notice.Doubt("unexplained-floor", "The simulation does not explain %s of the recorded %s, which alone exceeds the target.",
			shortValue(f.Corrected.Unexplained, t.Metric), metrics.Title(t.Metric)), f.Record.Cause())
	case f.Corrected != nil && f.Corrected.Answer == nil && f.Corrected.MostNodes > 0:
		notes.Add(notice.Warning("no-corrected-answer", unexplainedLog), f.Record.Cause())
	case f.Corrected != nil && f.Corrected.Answer == nil:
		notes.Add(notice.Assumption("no-corrected-answer", "no evaluated value meets the targets with corrected waits").WithRemedy(". ", widerRange))
	}
	if f.Record == nil {
		return notes
	}
	return append(notes, f.Record.Note())
}

// logNotes says what a result on a log does not show.
func (f *PolicyResult) logNotes(q *Question) (notes notice.List) {
	if !q.hasLog {
		return nil
	}
	if isUnchecked := f.Record == nil && f.Corrected == nil && !q.given.Config.HasRecordedWaits(); isUnchecked {
		notes.Add(record.UncheckedNote())
	}
	if f.Choice != nil && f.Choice.point.Seeds[0].draws == 1 {
		notes.Add(oneDrawNote())
	}
	if namesSize := q.buysNodes() && f.Choice != nil && f.Refusal == nil; namesSize && f.Odds == nil && !study.IsBatch(q.given) {
		notes.Add(record.BusierMonthNote())
	}
	return notes
}

func oneDrawNote() notice.Note {
	return notice.Warning(OneDraw, "The added demand is one random draw of copied jobs, and another draw may need more or fewer nodes.").
		WithRemedy(". ", "To judge each size on five draws, give --set replays=5")
}

// weightOfRejected is that of a note on a value which meets the targets but does not count. It matters only if
// no other value does.
func (f *PolicyResult) weightOfRejected() notice.Weight {
	if !f.hasAnswer() {
		return notice.MayReverse
	}
	return notice.Background
}

// onValue begins a sentence on a point.
func (q *Question) onValue(p *Point) string {
	if q.buysNodes() {
		return "On " + text.Count(p.Nodes(), "node")
	}
	return "With the value " + label(p.Values)
}

// undoneNotes names the jobs that never finish at the answer.
func (f *PolicyResult) undoneNotes() (notes notice.List) {
	p := f.decisive()
	where := "At " + label(p.Values)
	if f.Mix == nil && f.buysOffer() { // it can run jobs that no number of today's nodes could
		p, where = f.chosenHardware(), "With that choice"
	}

	// Point.Undone also counts the jobs that until merely cuts off.
	_, undone := p.extremes(func(s *Seed) float64 {
		jobs, _ := s.outline.Metrics.Get(metrics.UndoneJobs)
		return jobs
	})
	if undone > 0 {
		jobs := text.Count(int(math.Ceil(undone)), "job")
		notes.Add(notice.Doubt(notice.UndoneWork, "%s, %s can never finish.", where, jobs).WithRemedy(". ", "The command run says why"))
	}
	return notes
}

// unfitNotes names a value before the answer at which some jobs never fit.
func (f *PolicyResult) unfitNotes(q *Question) (notes notice.List) {
	smaller, _ := f.aroundAnswer()
	if unfit := lists.Find(smaller, func(p *Point) bool { return p.isRejectedAs(decide.LeavesJobsOut) }); unfit != nil {
		notes.Add(notice.Doubt(onlyUnfit, "%s, the targets are met, but %s can never fit.", q.onValue(unfit), workText(unfit.Undone.NeverFits)).
			WithRemedy("; ", "--allow-never-fits accepts that").
			WithShort("%s, the target is met only because some jobs are too large to run. To accept that, give --allow-never-fits.", q.onValue(unfit)).
			Weighing(f.weightOfRejected()))
	}
	return notes
}

// Verdicts returns the notes on the engine's verdicts at a point, such as starvation.
func (p *Point) Verdicts() notice.List {
	runs := lists.Map(p.Seeds, func(s Seed) *metrics.Run { return s.outline })
	return ranking.RunNotes([]*ranking.Candidate{{Runs: runs}}).Only(notice.EngineVerdict)
}

// purchaseNotes qualifies a recommended number of nodes.
func (f *PolicyResult) purchaseNotes(q *Question) (notes notice.List) {
	p := f.Purchase
	if p == nil {
		return nil
	}
	if p.Basis != ByRecord && !p.MissesBusierMonth && !p.point.suffices() {
		notes.Add(notice.Warning(HeadroomMisses, "The %s with headroom miss the target, although %d meet it. %s",
			text.Count(p.point.Nodes(), "node"), f.sufficient.Nodes(), f.outcome(q, p.point)))
	}
	if f.chosenHardware() == nil && f.Refusal == nil { // otherwise the answer has no headroom of this curve
		notes.Add(p.noHeadroomNotes()...)
	}
	notes.Add(p.quotaNotes...)
	isSample := q.hasLog && !study.IsBatch(q.given)
	if jobs := f.decisive().Seeds[0].demand.Jobs; isSample && jobs < demand.JobsForRate && f.Refusal == nil {
		notes.Add(notice.Doubt(notice.ShortLog, "A log of %s is too short to show your demand.", text.Count(jobs, "job")).WithRemedy(". ", "Use a longer log"))
	}
	if p.pooledLog {
		notes.Add(notice.Doubt(onePool, "In the simulation, all jobs share one pool. Quotas, limits per user and outages make real waits longer.").
			WithRemedy(", so ", "check with backtest that today's cluster gives today's waits").
			WithShort("In the simulation, all jobs share one pool. Limits and outages make real waits longer."))
	}
	return notes
}

// monotoneNotes names the first value after the answer that misses the targets.
func (f *PolicyResult) monotoneNotes(q *Question) notice.List {
	if f.Monotone {
		return nil
	}
	_, larger := f.aroundAnswer()
	p := lists.Find(larger, func(p *Point) bool { return !p.suffices() })
	steady, short := "", "and no value is safe from there on"
	if f.Steady != nil {
		steady = "; from " + label(f.Steady) + " on all evaluated values meet them"
		short = "but all from " + label(f.Steady) + " on meet it"
	}
	n := notice.Doubt(notMonotone, "More is not always better here: %s misses the targets (%s)%s.", label(p.Values), q.at(p), steady)
	return notice.List{n.WithShort("Some values after %s miss the target, %s.", f.sufficient.Label(), short)}
}

// setupNotes says where the simulated cluster is not the one that was asked about. Among several policies, the one
// that ignores a limit may be the only one with an answer.
func (f *PolicyResult) setupNotes(q *Question) (notes notice.List) {
	if ignored := f.decisive().Seeds[0].notices.IgnoredSettings(); f.hasAnswer() && len(ignored) > 0 {
		notes.Add(notice.Doubt(notice.IgnoredSettings, "This answer holds only for a cluster without what %s ignores: %s.", f.Policy, strings.Join(ignored, ", ")))
	}
	switch {
	case f.Mix != nil:
	case q.byKind && len(q.kinds) > 1 && len(q.further) == 0:
		notes.Add(notice.Warning(notice.MixedNodes, "The nodes are of several kinds, which keep their proportions at each size."))
	case len(q.kinds) > 1 && !q.byKind:
		notes.Add(notice.Warning(notice.MixedNodes, "The nodes are of several kinds, which keep their proportions whichever "+
			"kind the jobs need.").WithRemedy(". ", "Without --vary, the search chooses the kinds"))
		notes.Add(q.sizer.Notes(f.decisive().Nodes())...)
	case q.isWhole && q.sizer.KeepsOneRack() && q.given.Config.Fabric != nil:
		notes.Add(notice.Doubt("one-rack", "All nodes share one rack at every size, so no uplink slows a job.").
			WithRemedy(". ", "Give racks, as with --nodes 2x4x8"))
	}
	return notes
}

// searchNotes says on which runs the answer rests.
func (f *PolicyResult) searchNotes(q *Question) (notes notice.List) {
	if p := f.decisive(); !p.differs() {
		p = cmp.Or(f.sufficient, p)
		basis := p.Seeds[0].basis.OfTargets(q.boundsOnlyTimes())
		replaysLog := q.hasLog && q.given.Parsed().Workload.Resample != "days" && p.Seeds[0].basis.Replays == 1
		if replaysLog { // that is the method of every such answer, and no doubt about this one
			basis = basis.Weighing(notice.Background)
		}
		notes.Add(basis)
	}
	n := notice.Assumption(valuesTried, "Evaluated %s.", f.coverage(q))
	if q.seeksFewest() && len(f.Curve) < len(q.Values) {
		n = n.WithRemedy("; ", "--vary with --all tries each")
	}
	return append(notes, n)
}

// gpuJobNotes names the jobs that study.Outcome.KeepGPUJobs leaves out.
func (q *Question) gpuJobNotes() notice.List {
	if !q.hasLog {
		return nil
	}
	jobs := scenario.MeasuredJobs(q.given.Config)
	others := len(lists.Filter(jobs, func(j demand.Job) bool { return j.GPUs == 0 }))
	if others == 0 || others == len(jobs) {
		return nil
	}
	return notice.List{notice.Warning(GPUJobsOnly, "The waits leave out %s without GPUs.", text.Count(others, "job"))}
}
