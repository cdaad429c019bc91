package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
)

const unrankedSettings notice.Code = "unranked-settings"

// notes returns what qualifies the verdicts.
func (r caveats) notes() notice.List {
	// A ranking at one point of the sweep has notes on loops too, but only the whole review knows which setup is advised.
	return append(r.loopNotes(), r.notesBesideLoops().Without(ranking.LoopCodes...)...)
}

func (r caveats) notesBesideLoops() notice.List {
	stopped := r.stoppedNotes()
	if stopped == nil {
		return r.notesOnVerdicts()
	}

	// The undone work and the verdicts of a stopped run follow from its stop, so only the other runs get notes on theirs.
	onRuns := []notice.Code{notice.UndoneWork, notice.EngineVerdict}
	others := lists.Filter(r.Shown(), func(s *Setup) bool { return !s.wasStopped() })
	return slices.Concat(stopped, ranking.MinorVerdicts(candidatesOf(others)).Only(onRuns...), r.notesOnVerdicts().Without(onRuns...))
}

func (r caveats) notesOnVerdicts() (notes notice.List) {
	if len(r.Dimensions) == 0 {
		return ranking.Notes(ranking.Rank([]ranking.Candidate{r.Base.Candidate}))
	}
	if len(r.Dimensions) == 1 && r.Dimensions[0].Role == ChoiceRole && r.rankings != nil {
		return r.notesOf(r.rankings[0])
	}

	// Another scheduler's faults are no doubt about today's.
	all := candidatesOf(r.Shown())
	if r.steps != nil && r.baseSteps().BeginsAtToday() {
		all = lists.Filter(all, func(c *ranking.Candidate) bool { return c.Step() != "" })
	}
	base := &r.Base.Candidate
	spokenOf := lists.Filter(r.Setups, func(s *Setup) bool { return !r.advises() || r.Policy().IsToday(s) })
	notes = append(verdictsFrom(base, all), ranking.HoldNotes(notSmaller(base, candidatesOf(spokenOf)), nil)...)

	notes.Add(ranking.DeclinedNotes(r.recommendation())...)
	if r.steps != nil {
		notes.Add(r.stepNotes()...)
	} else {
		notes.Add(ranking.TimeLimitNotes(all)...)
	}
	if !notes.Has(notice.LostFromStart) {
		notes.Add(ranking.CheckpointNotes(all)...)
	}
	if recommended := r.recommendation(); recommended.HasChanges() && len(recommended.Losers) > 0 && !notes.Has(notice.GroupsLose) {
		notes.Add(notice.Doubt(notice.GroupsLose, "%s", ranking.WorstLoser(recommended.Losers)))
	}
	if setup := base.Runs[0].Setup; r.WithRole(NetworkRole) != nil && setup != nil && setup.GuessedModels {
		notes.Add(notice.Doubt(notice.GuessedModels, "The slowdowns rest on guessed network traffic.").WithRemedy(". ", "Before you buy a network, state your jobs' training models in workload.rules"))
	}
	notes.Add(r.refusalNotes()...)
	notes.Add(r.sizeNotes()...)
	notes.Add(r.fixedQuotaNotes()...)
	notes.Add(r.busierMonthNotes()...)
	if r.named != nil && !notes.Has(notice.ShortReplay) {
		notes.Add(ranking.ShortReplayNotes("", r.named.floor())...)
	}
	if !notes.Has(notice.ExcessQuotas) {
		notes.Add(ranking.RunNotes(all).Only(notice.ExcessQuotas)...)
	}
	for _, f := range r.rankings {
		notes.Add(r.notesOf(f).Where(func(n notice.Note) bool { return n.Weight > notice.Background && !notes.Has(n.Code) })...)
	}
	if r.hasDelays() && ranking.BasisOf([]ranking.Candidate{*base}).Replays == 1 && !notes.Has(notice.Chance) {
		notes.Add(notice.Warning(notice.Chance, ranking.OneReplay))
	}
	return notes
}

// sizeNotes warns of sizes that got different jobs of one log, whose delays do not compare.
func (r caveats) sizeNotes() notice.List {
	axes := r.sizeAxes()
	if axes == nil {
		return nil
	}
	line := r.sizesOf(r.Chosen)
	if !ranking.HasDifferentJobs(rank(evenlySpaced(line, mostRanked), axes...)) {
		return nil
	}
	return notice.Each(unrankedSettings, notice.MayReverse, ranking.WhyOneLogDiffers(candidatesOf(line)))
}

// busierMonthNotes keeps a reader from taking a size for a forecast, unless the size has a chance.
func (r caveats) busierMonthNotes() notice.List {
	namesSize := func(v Verdict) bool { return v.Role == SizeRole && v.Chosen != "" && !r.isAnsweredByEffect(v) }
	hasSize := slices.ContainsFunc(r.verdicts, namesSize) || r.keepsDelay()
	log := r.Base.Runs[0].Log
	coversPeriod := log != nil && log.Seconds > 0 // a batch is the whole workload
	if !hasSize || r.cannotTellSizes() || !coversPeriod || r.oddsOf(r.named) != nil {
		return nil
	}
	return notice.List{record.BusierMonthNote()}
}

func (r caveats) stepNotes() (notes notice.List) {
	if r.recommendsForBase() {
		notes.Add(r.baseSteps().whole.LossNotes()...)
		notes.Add(ranking.BlockingNotes(&r.Base.Candidate, r.Answer())...)
	}
	return notes
}

// verdictsFrom is ranking.MinorVerdicts that keeps the faults of sizes below a base out of the headline, unless the sweep has only such others.
func verdictsFrom(base *ranking.Candidate, all []*ranking.Candidate) notice.List {
	notes, measured := ranking.MinorVerdicts(all), notSmaller(base, all)
	isLarger := func(c *ranking.Candidate) bool { return c.Amount("gpus.capacity") > base.Amount("gpus.capacity") }
	if !slices.ContainsFunc(measured, isLarger) {
		return notes
	}

	ofMeasured := ranking.MinorVerdicts(measured).OfWeight(notice.MayReverse)
	for i, n := range notes {
		if n.Weight == notice.MayReverse && !ofMeasured.Has(n.Code) {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	return notes
}

func notSmaller(base *ranking.Candidate, all []*ranking.Candidate) []*ranking.Candidate {
	return lists.Filter(all, func(c *ranking.Candidate) bool { return c.Amount("gpus.capacity") >= base.Amount("gpus.capacity") })
}
