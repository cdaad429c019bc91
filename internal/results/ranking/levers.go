package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Trials runs the scheduler of the first step with some changes: steps, metrics.BorrowingRow among them, and a setting.
// Each row must have a metrics.Step of its own, with the Setting. Only a row that is printed needs its Action.
type Trials interface {
	// Settings runs each setting once, on top of some steps. It returns none if they are not worth the runs.
	Settings(steps []metrics.StepName) ([]*Candidate, error)

	// Replayed runs all replays. setting is "" or one of Settings. The row is nil if the change cannot be tried.
	Replayed(steps []metrics.StepName, setting string) (*Candidate, error)
}

// TryLevers adds the rows beside the steps, and returns those that it has added. Every command that proposes a change
// calls it, so that all propose the same. One lever can hide the gain of another, so it tries:
//
//  1. Borrowing alone.
//  2. Each setting alone.
//  3. Borrowing with the steps up to the one that is enough, and with each later one.
//  4. Each setting on top of the best row so far, and then on top of packing and borrowing too.
//
// The last two compete for one row.
func (s *Steps) TryLevers(t Trials) (added []*Candidate, err error) {
	before := s.Rows()
	for _, try := range []func(Trials) error{s.tryBorrowing, s.trySettings, s.tryBorrowingWithSteps, s.trySettingsOnTop} {
		if err := try(t); err != nil {
			return nil, err
		}
	}
	if !s.borrowingMatters() && !slices.Contains(before, s.Borrowing) {
		s.Borrowing = nil
	}

	s.nameRows()
	return lists.Filter(s.Rows(), func(row *Candidate) bool { return !slices.Contains(before, row) }), nil
}

// RepeatProposal runs all changes of the headline in the trials of another scenario. It returns nil if they do not apply there.
func (s *Steps) RepeatProposal(t Trials) (*Candidate, error) {
	proposed := s.Reached()
	steps, setting := s.stepsOfRow(proposed), ""
	if proposed != s.kueueAlone {
		setting = proposed.step().Setting
	}

	if setting != "" {
		once, err := t.Settings(steps)
		if !slices.ContainsFunc(once, func(c *Candidate) bool { return c.step().Setting == setting }) {
			return nil, err
		}
	}
	return t.Replayed(steps, setting)
}

// MayBorrow reports whether a run keeps quotas, which borrowing could lift.
func MayBorrow(first *metrics.Setup) bool { return first.Step.HasQuotas && !first.IgnoresQuotas() }

// tryBorrowing does not ask the causes of waiting first. They can hide that borrowing helps, as when an operator
// suspends the gangs that a quota has left incomplete.
func (s *Steps) tryBorrowing(t Trials) (err error) {
	if s.Borrowing == nil && MayBorrow(s.All[0].setup()) {
		s.Borrowing, err = s.replayed(t, []metrics.StepName{metrics.BorrowingRow}, "")
	}
	return err
}

// borrowingMatters reports whether the row of borrowing tells the reader something.
func (s *Steps) borrowingMatters() bool {
	return s.BorrowingHelps() || s.All[0].WaitsForQuota() || s.Proposed().WaitsForQuota() || s.combined != nil && s.combinedBorrows()
}

// trySettings keeps a setting that wins against the proposed row. Where nothing is proposed, a trade-off is enough.
func (s *Steps) trySettings(t Trials) error {
	first, rival := s.All[0], s.Proposed()
	row, err := s.bestSetting(t, nil, rival)
	if row != nil && (rival == first || beats(row, rival) && beats(row, first)) {
		s.setting = row
	}
	return err
}

func (s *Steps) tryBorrowingWithSteps(t Trials) error {
	if s.Borrowing == nil || !s.borrowingMatters() && s.Enough == 0 {
		return nil
	}

	before := s.Borrowing
	for _, last := range s.All[max(1, s.Enough):] {
		row, err := s.replayed(t, append(s.stepsOfRow(last), metrics.BorrowingRow), "")
		if err != nil {
			return err
		}
		if row == nil {
			continue
		}

		// Topology is hard to undo, so it must not take the credit of the steps before it.
		isRisky := last.Step() == metrics.TopologyStep && s.BeginsAtToday() && !row.OutweighsRisk(before)
		isBest := s.combined == nil || row.isClearlyAhead(s.combined)
		if isBest && !isRisky && s.gainsByCombining(row) {
			s.combined = row
		}
		before = row
	}
	return nil
}

func (s *Steps) trySettingsOnTop(t Trials) error {
	best := s.stepsToCombine()
	if base := cmp.Or(s.combined, s.largerLever()); base == s.combined || base == s.Borrowing {
		best = s.stepsOfRow(base)
	}
	// Topology that gains nothing by itself would only take the credit of a setting.
	if addsIdleTopology := s.Enough == 0 && slices.Equal(best, []metrics.StepName{metrics.TopologyStep}); addsIdleTopology {
		best = nil
	}

	if isTradeOff := s.Borrowing != nil && s.Borrowing.HasFarLowerMean(s.All[0]) && len(best) == 0; isTradeOff { // whose cost a setting may remove
		best = s.stepsOfRow(s.Borrowing)
	}

	for _, steps := range slices.CompactFunc([][]metrics.StepName{best, s.withPackingAndBorrowing(best)}, slices.Equal) {
		if len(steps) == 0 {
			continue
		}
		row, err := s.bestSetting(t, steps, cmp.Or(s.combined, s.Proposed()))
		if err != nil {
			return err
		}
		if row != nil && s.gainsByCombining(row) {
			s.combined = row
		}
	}
	return nil
}

// withPackingAndBorrowing adds both to some steps, if today's scheduler lacks both and its jobs wait for quota. Otherwise it
// returns the steps as they are.
func (s *Steps) withPackingAndBorrowing(steps []metrics.StepName) []metrics.StepName {
	canPack := len(s.All) > 1 && s.All[1].Step() == metrics.PackingStep
	if !canPack || s.Borrowing == nil || !s.borrowingMatters() {
		return steps
	}
	others := lists.Filter(steps, func(step metrics.StepName) bool { return step != metrics.PackingStep && step != metrics.BorrowingRow })
	return slices.Concat([]metrics.StepName{metrics.PackingStep}, others, []metrics.StepName{metrics.BorrowingRow})
}

// stepsToCombine returns the steps up to the one that is enough. That is at least one, whose gain another lever may hide.
func (s *Steps) stepsToCombine() []metrics.StepName {
	last := min(max(1, s.Enough), len(s.All)-1)
	return s.stepsOfRow(s.All[last])
}

// stepsOfRow returns what a row adds to the first step beside any setting, as Trials takes it.
func (s *Steps) stepsOfRow(row *Candidate) []metrics.StepName {
	switch row {
	case s.Borrowing:
		return []metrics.StepName{metrics.BorrowingRow}
	case s.kueueAlone:
		return []metrics.StepName{metrics.GangStep}
	case s.setting, s.combined:
		return slices.Clone(row.step().Includes)
	}
	last := max(0, slices.Index(s.All, row))
	return lists.Map(s.All[1:last+1], (*Candidate).Step)
}

// Changes names all that a row adds to the first step, so that the rows of two comparisons can be matched.
func (s *Steps) Changes(row *Candidate) []string {
	changes := lists.Map(s.stepsOfRow(row), func(step metrics.StepName) string { return string(step) })
	if row == s.setting || row == s.combined && row.step().Setting != "" {
		changes = append(changes, row.step().Setting)
	}
	return changes
}

// bestSetting runs each setting once on top of some steps. It replays those that may be ahead of a rival, the best first, and
// returns the first that stays ahead, or nil.
func (s *Steps) bestSetting(t Trials, steps []metrics.StepName, rival *Candidate) (*Candidate, error) {
	if !s.BeginsAtToday() { // the settings of a supposed scheduler are anyone's guess
		return nil, nil
	}
	once, err := t.Settings(steps)
	if err != nil {
		return nil, err
	}

	ahead := lists.Filter(once, func(c *Candidate) bool { return c.mayBeAhead(rival) })
	slices.SortStableFunc(ahead, byAmount(metrics.WorkDelay))
	for _, c := range ahead {
		row, err := s.replayed(t, steps, c.step().Setting)
		if err != nil {
			return nil, err
		}
		if row != nil && (row.isClearlyAhead(rival) || rival == s.All[0] && row.tradesForHalfTheJobDelay(rival)) {
			return row, nil
		}
	}
	return nil, nil
}

// isClearlyAhead reports whether a row has a quarter less of one delay than a rival. It may have more of the other, if
// that costs less than it gains.
func (c *Candidate) isClearlyAhead(rival *Candidate) bool {
	return clearlyLowerDelay(c, rival) != "" && compared(c, rival).Undone != B && c.hasLessOfBothDelays(rival)
}

// tradesForHalfTheJobDelay reports whether a row halves a rival's job delay, and adds less than half to its work delay. A site
// that cares for its small jobs would take that, although it may cost more hours than it gains.
func (c *Candidate) tradesForHalfTheJobDelay(rival *Candidate) bool {
	return farLowerDelay(c, rival) == metrics.JobDelay && c.amount(metrics.WorkDelay) < mostWorkDelayRise*rival.amount(metrics.WorkDelay)
}

// mayBeAhead reports whether the one replay of a row has a quarter less of one delay than a rival's worst. Where replays
// vary much, one of a far better row can be no better than the rival's mean.
func (c *Candidate) mayBeAhead(rival *Candidate) bool {
	isLower := func(metric string) bool {
		own, worst := c.amount(metric), slices.Max(append(observations(metric, rival.Runs...), 0))
		return FarApart(own, worst) && own < clearShare*worst
	}
	losesMore := compared(c, rival).WorkDelay == B && !c.hasLessOfBothDelays(rival) && !c.tradesForHalfTheJobDelay(rival)
	return (isLower(metrics.WorkDelay) || isLower(metrics.JobDelay)) && compared(c, rival).Undone != B && !losesMore
}

// gainsByCombining reports whether a combination beats the first step, and is far better than every lever alone, at least in
// the mean.
func (s *Steps) gainsByCombining(combined *Candidate) bool {
	first := s.All[0]
	isAsGood := func(alone *Candidate) bool {
		if alone == nil || combined.HasFarLowerMean(alone) {
			return false
		}
		isFarBetter := clearlyLowerDelay(combined, alone) != "" || combined.hasFarMoreGain(alone, first)
		return !beats(combined, alone) || !isFarBetter
	}
	return beats(combined, first) && !slices.ContainsFunc([]*Candidate{s.chosen(), s.Borrowing, s.setting}, isAsGood)
}

// hasFarMoreGain reports whether a row takes a quarter off the first row's work delay, and another has under three quarters of that gain.
func (c *Candidate) hasFarMoreGain(other, first *Candidate) bool {
	gainOf := func(row *Candidate) float64 { return first.amount(metrics.WorkDelay) - row.amount(metrics.WorkDelay) }
	return c.HasFarLowerMean(first) && gainOf(other) < clearShare*gainOf(c)
}

// replayed is Trials.Replayed that names the row. It also returns nil for a row that cannot be ranked.
func (s *Steps) replayed(t Trials, steps []metrics.StepName, setting string) (*Candidate, error) {
	row, err := t.Replayed(steps, setting)
	if row == nil || !row.rankable() {
		return nil, err
	}

	step := row.step()
	switch {
	case len(steps) == 0:
		step.Name = metrics.SettingRow
	case len(steps) == 1 && setting == "":
		step.Name = steps[0]
	default:
		step.Name, step.Includes = metrics.CombinedRow, steps
	}
	s.tried = append(s.tried, row)
	return row, nil
}
