package ranking

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Steps is a comparison in which each candidate adds one thing to the one before: packing, gang admission, topology.
// The three policies differ in all of these at once, so their ranking does not say which one matters.
type Steps struct {
	All    []*Candidate // beginning with today's scheduler, if that is known
	Enough int          // the position of the simplest step that suffices

	Borrowing *Candidate // the first step with queues that borrow, or nil

	setting    *Candidate // the first step with a setting that is clearly ahead in one delay, or nil
	combined   *Candidate // several levers, which gain far more than each alone, or nil
	exactTimes *Candidate // the first step with exact time limits, or nil

	kueueAlone *Candidate   // gang without packing, if the first step is per-pod
	others     []*Candidate // further schedulers, which the headline never proposes

	tried []*Candidate // all that TryLevers has replayed

	sharesHeadline bool // with that of another scheduler, which leaves less room
}

var stepOrder = []metrics.StepName{metrics.DefaultStep, metrics.PackingStep, metrics.GangStep, metrics.TopologyStep}

// Step returns "" for a candidate that is only a policy of the scenario.
func (c *Candidate) Step() metrics.StepName { return c.Runs[0].Setup.StepName() }

// Label returns the label of the candidate's policy.
func (c *Candidate) Label() string { return c.Runs[0].Policy }

func (c *Candidate) isKueue() bool { return c.Label() == "gang" || c.Label() == "gang-topology" }

// derived returns the candidate with the run that pick finds in each of its own, or nil if one has none.
func (c *Candidate) derived(pick func(*metrics.Run) *metrics.Run) *Candidate {
	runs := lists.Map(c.Runs, pick)
	if slices.Contains(runs, nil) {
		return nil
	}
	return &Candidate{Name: c.Name, Runs: runs, Origin: c.Origin}
}

// withPacking returns the candidate's runs with packing, or nil.
func (c *Candidate) withPacking() *Candidate {
	return c.derived(func(r *metrics.Run) *metrics.Run {
		if r.Packed == nil || r.Packed.Setup.StepName() == "" {
			return nil
		}
		return r.Packed
	})
}

// storedRows returns the rows that are stored with a policy.
func (c *Candidate) storedRows() []*Candidate {
	rows := []*Candidate{c.withPacking()}
	beside := []metrics.StepName{metrics.BorrowingRow, metrics.SettingRow, metrics.AssumedRow, metrics.CombinedRow, metrics.ExactTimesRow}
	for _, name := range slices.Concat(beside, stepOrder) {
		rows = append(rows, c.derived(func(r *metrics.Run) *metrics.Run { return r.FurtherRow(name) }))
	}
	return lists.Filter(rows, func(row *Candidate) bool { return row != nil })
}

// StepsOf returns nil unless the candidates are the policies of one scenario, were run with their steps, and can be ranked.
func StepsOf(policies []*Candidate) *Steps {
	const fewestPolicies = 3
	if len(policies) < fewestPolicies {
		return nil
	}
	return StepsAmong(policies)
}

// StepsAmong is StepsOf for any number of candidates, such as the steps themselves or the one that stores them.
func StepsAmong(policies []*Candidate) *Steps {
	// 1. Sort the runs into the named rows and the other policies.
	rows := map[metrics.StepName]*Candidate{}
	var others []*Candidate
	for _, policy := range policies {
		for i, c := range append([]*Candidate{new(*policy)}, policy.storedRows()...) {
			switch {
			case c.Scenario != policies[0].Scenario, !c.rankable(), c.amount("work.jobs") == 0:
				return nil
			case c.Step() != "" && rows[c.Step()] == nil:
				rows[c.Step()] = c
			case i == 0:
				others = append(others, c)
			}
		}
	}

	// 2. Put the steps in order. Today's scheduler may lack some, but those of Kubernetes lack at most Kueue.
	s := &Steps{Borrowing: rows[metrics.BorrowingRow], setting: rows[metrics.SettingRow], combined: rows[metrics.CombinedRow],
		exactTimes: rows[metrics.ExactTimesRow]}
	for _, name := range stepOrder {
		mayLack := len(s.All) > 0 && (s.BeginsAtToday() || name == metrics.GangStep)
		if c := rows[name]; c != nil {
			s.All = append(s.All, c)
		} else if !mayLack {
			return nil
		}
	}
	if !slices.ContainsFunc(s.All, (*Candidate).finishesAJob) {
		return nil
	}
	s.Enough = FirstEnough(s.All)

	// 3. Choose the rows beside them.
	if assumed := rows[metrics.AssumedRow]; assumed != nil {
		others = append(others, assumed)
	}
	s.chooseOthers(others)
	s.nameRows()
	return s
}

// FirstEnough returns the position of the first of some steps that no later one beats. Only the steps that beat the
// very first take part: a step may be too noisy to lose, and still gain nothing. An earlier step with most of the
// winner's gain takes its place, even if its own replays overlap those of the first.
func FirstEnough(steps []*Candidate) int {
	offersGangs := slices.ContainsFunc(steps, func(c *Candidate) bool { return c.Step() == metrics.GangStep })
	isRival := func(later *Candidate) bool {
		c := compared(later, steps[0])
		costsDelay := !prevails(later, steps[0]) && (c.WorkDelay == B || c.JobDelay == B)
		gainsNothing := c.Winner != A && !later.hasLessMeanDelay(steps[0])
		isPoorCure := later.Step() == metrics.PackingStep && (offersGangs && costsDelay || gainsNothing) // gangs can still block each other
		return steps[0].yieldsTo(later) && !isPoorCure
	}
	rivals := append(steps[:1:1], lists.Filter(steps[1:], isRival)...)
	for slices.ContainsFunc(rivals[1:], rivals[0].yieldsTo) {
		rivals = rivals[1:]
	}

	winner := rivals[0]
	return slices.IndexFunc(steps, func(step *Candidate) bool { return step == winner || step.comesCloseTo(winner, steps[0]) })
}

// comesCloseTo reports whether a step has most of the gain in work delay that a later one has over the first, and no drawback.
func (c *Candidate) comesCloseTo(later, first *Candidate) bool {
	gainOf := func(step *Candidate) float64 { return first.amount(metrics.WorkDelay) - step.amount(metrics.WorkDelay) }
	hasMostOfTheGain := c.hasLessMeanDelay(first) && gainOf(c) > clearShare*gainOf(later)
	againstFirst := compared(c, first)
	if againstFirst.JobDelay == B || againstFirst.Undone == B {
		return false
	}
	if hasMostOfTheGain && c.needsNoKueue(later) {
		return true
	}
	if c.leavesLittleTo(later) {
		return hasMostOfTheGain || prevails(c, first)
	}
	return hasMostOfTheGain && (!c.yieldsTo(later) || c.lacksOnlySomeJobDelay(later, first) || c.isTheLeverBefore(later, first))
}

// needsNoKueue reports whether a site without gangs would install Kueue for a later step, and get a longer p95 wait than with packing alone.
func (c *Candidate) needsNoKueue(later *Candidate) bool {
	const p95 = "wait.p95_seconds"
	addsKueue := !c.isKueue() && later.isKueue() && later.step().Start != ""
	return addsKueue && !later.step().HasGangs && later.amount(p95) > c.amount(p95) && compared(later, c).Undone != A
}

// isTheLeverBefore reports whether a site gets nearly all that topology would gain, in both delays, from this earlier step.
func (c *Candidate) isTheLeverBefore(later, first *Candidate) bool {
	const nearlyAll = 0.85
	hasNearlyAll := func(metric string) bool {
		return first.amount(metric)-c.amount(metric) > nearlyAll*(first.amount(metric)-later.amount(metric))
	}
	isTopology := later.Step() == metrics.TopologyStep && later.step().Start == metrics.AtToday
	hasOtherFaults := c.Interventions() > 0 || compared(later, c).Undone == A
	return isTopology && !hasOtherFaults && hasNearlyAll(metrics.WorkDelay) && hasNearlyAll(metrics.JobDelay)
}

// leavesLittleTo reports whether a later step is topology, and adds too little to this one for a change that is hard to undo.
// Jobs that come from no cluster have nothing to undo, and the best step stands.
func (c *Candidate) leavesLittleTo(later *Candidate) bool {
	hasOtherFaults := c.Interventions() > 0 || compared(later, c).Undone == A
	isTopology := later.Step() == metrics.TopologyStep && later.step().Start != ""
	return isTopology && !later.OutweighsRisk(c) && !hasOtherFaults
}

// lacksOnlySomeJobDelay reports whether a later step is better in nothing but the job delay, and this one has most of
// that gain over the first too.
func (c *Candidate) lacksOnlySomeJobDelay(later, first *Candidate) bool {
	gainOf := func(step *Candidate) float64 { return first.amount(metrics.JobDelay) - step.amount(metrics.JobDelay) }
	sides := compared(later, c)
	isLateInMore := slices.Contains([]Side{sides.WorkDelay, sides.Undone, sides.Speed}, A)
	return !isLateInMore && c.Interventions() == 0 && gainOf(later) > 0 && gainOf(c) > clearShare*gainOf(later)
}

// yieldsTo reports whether a step is not enough beside a later one. The delays of a step with interventions rest
// on how soon the operator comes, which is an assumption. Jobs that never finish are no cure for that.
func (c *Candidate) yieldsTo(later *Candidate) bool {
	endsBlocking := c.Interventions() > 0 && later.Interventions() == 0
	return prevails(later, c) || endsBlocking && compared(later, c).Undone != B
}

// Interventions returns how often an operator separated gangs: the mean of the replays, rounded up.
func (c *Candidate) Interventions() int {
	counts := observations(metrics.Interventions, c.Runs...)
	if counts == nil {
		return 0
	}
	return int(math.Ceil(stats.Mean(counts)))
}

func (c *Candidate) step() *metrics.Step { return c.setup().Step }

func (s *Steps) facts() *metrics.Step { return s.All[0].step() }

// OtherStart returns nil unless a guess about the start of the log changes the answer.
func (s *Steps) OtherStart() *metrics.OtherStart { return s.facts().OtherStart }

// BeginsAtToday reports whether the cluster is known to run the scheduler of the first step.
func (s *Steps) BeginsAtToday() bool { return s.facts().Start == metrics.AtToday }

// IsConditional reports whether the jobs come from a cluster that may run another scheduler than that of the first step.
func (s *Steps) IsConditional() bool { return s.facts().Start == metrics.AtKubernetes }

// BatchScheduler is what a headline calls the assumed one, since most batch sites run that.
const BatchScheduler = "Slurm"

// DependsOnScheduler reports whether a conditional headline needs a second answer, for BatchScheduler. It does not if it is about
// real waiting that no replay has, or if hardly a job is late.
func (s *Steps) DependsOnScheduler() bool {
	return s.IsConditional() && !s.MissesRecordedWaits() && !s.LittleIsAtStake()
}

// AssumedRow returns that of the scheduler which a log is assumed to come from, or nil.
func (s *Steps) AssumedRow() *Candidate {
	at := slices.IndexFunc(s.others, func(c *Candidate) bool { return c.Step() == metrics.AssumedRow })
	if at < 0 {
		return nil
	}
	return s.others[at]
}

// hidesPerPod reports whether kube-scheduler has no row. It ignores the quotas, so its short waits are no choice
// that the site has.
func (s *Steps) hidesPerPod() bool {
	if s.BeginsAtToday() {
		return s.facts().HasQuotas && s.All[0].Label() != "per-pod"
	}
	return len(s.All) < len(stepOrder)
}

// chooseOthers leaves out the policies that a step stands for, and those that the site cannot choose.
func (s *Steps) chooseOthers(policies []*Candidate) {
	first := s.All[0]
	stepsCoverKubernetes := first.Label() == "per-pod" || first.isKueue()
	for _, c := range policies {
		isKueueAlone := c.withPacking() != nil && c.Step() == "" || first.Label() == "per-pod" && c.Label() == "gang"
		switch {
		case isKueueAlone && s.kueueAlone == nil && !s.hidesPerPod() && !s.lendsQuotas():
			s.kueueAlone = c
		case c.Label() == "per-pod" && s.hidesPerPod():
		case s.BeginsAtToday() && stepsCoverKubernetes && (c.Label() == "per-pod" || c.isKueue()):
		default:
			s.others = append(s.others, c)
		}
	}
}

func (s *Steps) nameRows() {
	first := s.All[0]
	switch {
	case s.BeginsAtToday():
		first.Name = SchedulerOf(first.Label())
	case s.hidesPerPod():
		first.Name = "Kueue"
	default:
		first.Name = "kube-scheduler"
	}
	for _, c := range s.All[1:] {
		c.Name = "+ " + s.addition(c)
	}

	if s.kueueAlone != nil {
		s.kueueAlone.Name = "Kueue alone"
	}
	if s.Borrowing != nil {
		s.Borrowing.Name = "borrowing alone"
	}
	if s.setting != nil {
		s.setting.Name = s.setting.step().Setting + " alone"
	}
	if s.combined != nil {
		s.combined.Name = s.nameOfCombined()
	}
	if s.exactTimes != nil {
		s.exactTimes.Name = "exact time limits"
	}
	for _, c := range s.others {
		if s.BeginsAtToday() || c.Step() == metrics.AssumedRow {
			c.Name = SchedulerOf(c.Label())
		}
	}
}

// addition names what a step after the first adds.
func (s *Steps) addition(step *Candidate) string {
	switch {
	case step.Step() != metrics.GangStep:
		return string(step.Step())
	case s.addsKueue(step):
		return "Kueue"
	}
	return "gang admission"
}

// addsKueue reports whether a step runs Kueue, which the first one does not.
func (s *Steps) addsKueue(step *Candidate) bool {
	if s.BeginsAtToday() {
		return step.isKueue() && s.All[0].Label() == "per-pod"
	}
	return !s.hidesPerPod() && step.Step() != metrics.PackingStep
}

// lendsQuotas reports whether the steps with Kueue also let the queues borrow.
func (s *Steps) lendsQuotas() bool {
	return s.BeginsAtToday() && s.facts().HasQuotas && s.All[0].Label() == "per-pod"
}

// Rows returns the steps, and then the rows beside them.
func (s *Steps) Rows() []*Candidate {
	beside := lists.Filter([]*Candidate{s.kueueAlone, s.setting, s.Borrowing, s.combined, s.exactTimes}, func(c *Candidate) bool { return c != nil })
	return slices.Concat(s.All, beside, s.others)
}

// IsOtherScheduler reports whether a row has a scheduler that is not the first step's with some changes.
func (s *Steps) IsOtherScheduler(row *Candidate) bool { return slices.Contains(s.others, row) }

// KeepRows leaves out the later rows whose names are not among some. It always leaves out the rows for which each
// comparison has its own reason: a setting, a combination and exact time limits.
func (s *Steps) KeepRows(kept []string) {
	isKept := func(c *Candidate) bool { return c != nil && slices.Contains(kept, c.Name) }
	s.All = append(s.All[:1:1], lists.Filter(s.All[1:], isKept)...)
	s.Enough = FirstEnough(s.All)
	s.others = lists.Filter(s.others, isKept)
	s.setting, s.combined, s.exactTimes = nil, nil, nil

	if !isKept(s.Borrowing) {
		s.Borrowing = nil
	}
	if !isKept(s.kueueAlone) {
		s.kueueAlone = nil
	}
}

// StepsIn returns the steps of a finding, or nil.
func StepsIn(f *Finding) *Steps { return f.steps }

// Notes returns what qualifies the setup of the headline.
func (s *Steps) Notes() notice.List {
	first, proposed, other := s.All[0], s.Reached(), s.OtherStart()
	notes := MinorVerdicts([]*Candidate{proposed})
	for i, n := range notes {
		needsGuessedJobs := n.Code == notice.Overloaded && other != nil && !other.IsOverloaded
		if needsGuessedJobs {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	if s.hidesOverload() && !notes.Has(notice.Overloaded) {
		notes.Add(notice.Doubt(notice.Overloaded, "The cluster is overloaded: many jobs were still pending when the log ended. They are left out, so real delays are longer."))
	}
	notes.Add(HoldNotes(lists.Distinct([]*Candidate{first, proposed}), first)...)

	notes.Add(s.lossNotes()...)
	if enough := s.All[s.Enough]; len(enough.Runs) == 1 && enough.Runs[0].RanOnce() {
		notes.Add(notice.Warning(notice.Chance, OneReplay))
	}
	return notes
}

// lossNotes names the groups that lose by the proposed row. A queue or size class belongs in the headline if its delay
// rises by more than both an hour and today's work delay, or more than doubles and rises by more than one of them.
func (s *Steps) lossNotes() notice.List {
	const hour = 3600
	first, proposed := s.All[0], s.Reached()
	losses := Losses(proposed, first)
	if proposed == first || len(losses) == 0 {
		return nil
	}

	isSevere := func(l Loss) bool {
		rise, today := l.Value-l.AgainstValue, first.amount(metrics.WorkDelay)
		isLarge := rise > max(hour, today) || rise > max(l.AgainstValue, min(hour, today))
		return l.Kind != metrics.ByTenant && l.Metric == metrics.JobDelay && isLarge
	}
	at := slices.IndexFunc(losses, isSevere)
	switch {
	case s.concern() != noConcern: // the headline is about something else
		return notice.List{notice.Warning(notice.GroupsLose, "If you %s, %s.", s.action(proposed), shortLosses(losses))}
	case at < 0:
		return notice.List{notice.Warning(notice.GroupsLose, "With the change, %s.", shortLosses(losses))}
	}
	severeFirst := slices.Concat(losses[at:at+1], losses[:at], losses[at+1:])
	return notice.List{notice.Doubt(notice.GroupsLose, "But %s.", shortLosses(severeFirst))}
}

// MinorVerdicts is RunNotes that keeps the verdicts out of the headline if every job ends, since the delays then show their cost.
func MinorVerdicts(all []*Candidate) notice.List {
	notes := RunNotes(all)
	allEnd := !slices.ContainsFunc(all, func(c *Candidate) bool { return c.mostUndoneJobs() > 0 || c.verdict(deadlock) != nil })
	for i, n := range notes {
		if allEnd && n.Code == notice.EngineVerdict {
			notes[i] = n.Weighing(notice.MayChange)
		}
	}
	return notes
}
