package ranking

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Steps is a comparison in which each candidate adds one thing to the one before: packing, gang admission, topology.
// The three policies differ in all of these at once, so their ranking does not say which one matters.
type Steps struct {
	All []*Candidate // beginning with today's scheduler, if that is known

	Borrowing *Candidate // the first step with queues that borrow, or nil

	// Recommendation is for the scheduler of the first step, and nil if the runs have none. Recommended is its row, which is that step
	// without changes.
	Recommendation *metrics.Recommendation
	Recommended    *Candidate

	added      *Candidate // Recommended if that is no other row, and otherwise nil
	exactTimes *Candidate // the first step with exact time limits, or nil

	kueueAlone *Candidate   // gang without packing, if the step of gangs is gang with packing
	native     *Candidate   // the first step with native gangs, if that is per-pod
	others     []*Candidate // further schedulers, which the headline never proposes
}

// FewestPolicies is the number from which a comparison has steps.
const FewestPolicies = 3

var stepOrder = []metrics.StepName{metrics.DefaultStep, metrics.PackingStep, metrics.GangStep, metrics.TopologyStep}

// Step returns "" for a candidate that is only a policy of the scenario.
func (c *Candidate) Step() metrics.StepName { return c.Runs[0].Setup.StepName() }

// Label returns the label of the candidate's policy.
func (c *Candidate) Label() string { return c.Runs[0].Policy }

func (c *Candidate) isKueue() bool { return c.Label() == "gang" || c.Label() == TopologyPolicy }

// derived returns the candidate with the run that pick finds in each of its own, or nil if one has none.
func (c *Candidate) derived(pick func(*metrics.Run) *metrics.Run) *Candidate {
	runs := lists.Map(c.Runs, pick)
	if slices.Contains(runs, nil) {
		return nil
	}
	return &Candidate{Name: c.Name, Runs: runs, Origin: c.Origin, isSetting: c.isSetting, isQuoted: c.isQuoted, NamedByLabel: c.isNamedByLabel()}
}

// StepsOf is NewSteps for stored runs, in which each row that is no policy lies with one. No other function lifts them out.
func StepsOf(policies []*Candidate) *Steps {
	if len(policies) < FewestPolicies {
		return nil
	}

	beside := []metrics.StepName{metrics.BorrowingRow, metrics.NativeRow, metrics.SettingRow, metrics.AssumedRow, metrics.CombinedRow, metrics.ExactTimesRow}
	var rows []*Candidate
	for _, policy := range policies {
		rows = append(rows, policy.derived(func(r *metrics.Run) *metrics.Run { return r.Packed }))
		for _, name := range slices.Concat(beside, stepOrder) {
			rows = append(rows, policy.derived(func(r *metrics.Run) *metrics.Run { return r.FurtherRow(name) }))
		}
	}
	return NewSteps(policies, lists.Filter(rows, func(row *Candidate) bool { return row != nil && row.Step() != "" }))
}

// NewSteps takes the policies of one scenario, and the further rows of their comparison. It returns nil unless they have their
// steps, and can be ranked.
func NewSteps(policies, further []*Candidate) *Steps {
	// 1. Sort the runs into the named rows and the other policies.
	rows := map[metrics.StepName]*Candidate{}
	var others []*Candidate
	for i, given := range slices.Concat(policies, further) {
		switch c := new(*given); { // it gets the name of its row
		case c.lacksFigures():
			others = append(others, c)
		case c.Scenario != policies[0].Scenario, !c.rankable(), c.Amount("work.jobs") == 0:
			return nil
		case c.Step() != "" && rows[c.Step()] == nil:
			rows[c.Step()] = c
		case i < len(policies):
			others = append(others, c)
		}
	}

	// 2. Put the steps in order. Today's scheduler may lack some, but those of Kubernetes lack at most Kueue.
	s := &Steps{Borrowing: rows[metrics.BorrowingRow], native: rows[metrics.NativeRow], exactTimes: rows[metrics.ExactTimesRow]}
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

	// 3. Choose the rows beside them.
	if assumed := rows[metrics.AssumedRow]; assumed != nil {
		others = append(others, assumed)
	}
	s.chooseOthers(others)
	s.nameRows()

	// 4. Find the recommended one.
	s.Recommend(s.Facts().Recommendation, cmp.Or(rows[metrics.CombinedRow], rows[metrics.SettingRow]))
	return s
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

// Facts returns what holds for the whole comparison. A change to it is stored with the first step.
func (s *Steps) Facts() *metrics.Step { return s.All[0].step() }

// OtherStart returns nil unless a guess about the start of the log changes the answer.
func (s *Steps) OtherStart() *metrics.Held { return s.All[0].setup().Holds.DecidingStart() }

// BeginsAtToday reports whether the cluster is known to run the scheduler of the first step.
func (s *Steps) BeginsAtToday() bool { return s.Facts().Start == metrics.AtToday }

// IsConditional reports whether the jobs come from a cluster that may run another scheduler than that of the first step.
func (s *Steps) IsConditional() bool { return s.Facts().Start == metrics.AtKubernetes }

// BatchScheduler is what a headline calls the assumed one, since most batch sites run that.
const BatchScheduler = "Slurm"

// DependsOnScheduler reports whether a conditional headline needs a second answer, for BatchScheduler. It does not if it is about
// real waiting that no replay has, or if hardly a job is late.
func (s *Steps) DependsOnScheduler() bool {
	return s.IsConditional() && !s.missesRecordedWaits() && !s.LittleIsAtStake()
}

// AssumedRow returns that of the scheduler which a log is assumed to come from, or nil.
func (s *Steps) AssumedRow() *Candidate {
	at := slices.IndexFunc(s.others, func(c *Candidate) bool { return c.Step() == metrics.AssumedRow })
	if at < 0 {
		return nil
	}
	return s.others[at]
}

// beginsWithQueues reports whether the scheduler of the first step keeps the site's quotas in queues of its own.
func (s *Steps) beginsWithQueues() bool {
	if s.BeginsAtToday() {
		return s.Facts().HasQuotas && s.All[0].Label() != "per-pod"
	}
	return s.All[0].isKueue()
}

// chooseOthers leaves out the policies that a step stands for, and those that the site cannot choose.
func (s *Steps) chooseOthers(policies []*Candidate) {
	first := s.All[0]
	stepsCoverKubernetes := first.Label() == "per-pod" || first.isKueue()
	for _, c := range policies {
		isPackedInGangStep := func(step *Candidate) bool { return step.Step() == metrics.GangStep && step.Label() == c.Label() }
		isKueueAlone := c.Label() == "gang" && slices.ContainsFunc(s.All, isPackedInGangStep)
		switch {
		case isKueueAlone && s.kueueAlone == nil && !s.beginsWithQueues() && !s.lendsQuotas():
			s.kueueAlone = c
		case c.Label() == "per-pod" && s.beginsWithQueues() && !c.hasResourceQuotas(): // its short waits are no choice that the site has
		case c.Label() == "per-pod" && s.BeginsAtToday() && first.Label() == "native-gang": // it is today's scheduler too
		case s.BeginsAtToday() && stepsCoverKubernetes && (c.Label() == "per-pod" || c.isKueue()):
		case first.Label() == "per-pod" && c.Label() == "gang": // a site without Kueue is offered only a Kueue with a Topology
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
	case s.beginsWithQueues():
		first.Name = "Kueue"
	default:
		first.Name = "kube-scheduler"
	}

	var changes []string
	for _, c := range s.All[1:] {
		changes = s.changesOf(c, changes)
		c.NameByChanges(first.Label(), changes)
	}

	if s.kueueAlone != nil {
		s.kueueAlone.NameByChanges(first.Label(), []string{gangAdmission})
	}
	if s.native != nil {
		s.native.NameByChanges(first.Label(), changesOfNativeRow(s.Facts().Recommendation))
	}
	if s.Borrowing != nil {
		changes := []string{borrowing}
		if first.hasResourceQuotas() { // which cannot lend
			changes = []string{gangAdmission, borrowing}
		}
		s.Borrowing.NameByChanges(first.Label(), changes)
	}
	if s.exactTimes != nil {
		s.exactTimes.Name = "exact time limits"
	}
	for _, c := range s.others {
		if s.BeginsAtToday() || c.Step() == metrics.AssumedRow || c.hasResourceQuotas() {
			c.Name = SchedulerOf(c.Label())
		}
	}
}

// changesOf returns all in which a later step differs from the first, given the changes of the step before it.
func (s *Steps) changesOf(step *Candidate, earlier []string) []string {
	changes := slices.Clone(earlier)
	// A first Kueue needs no packing. Where today's scheduler is unknown, the last step is the policy gang-topology as it comes.
	if s.addsKueue(step) && (step.Step() == metrics.GangStep && step.usesTopology() || step.Step() == metrics.TopologyStep && !s.BeginsAtToday()) {
		changes = nil
	}
	if step.Step() == metrics.GangStep || s.addsKueue(step) {
		changes = lists.AppendNew(changes, gangAdmission)
	}
	if step.Step() != metrics.GangStep {
		changes = append(changes, string(step.Step()))
	}
	if s.addsKueue(step) && s.lendsQuotas() {
		changes = lists.AppendNew(changes, borrowing)
	}
	return changes
}

// addsKueue reports whether a step runs Kueue, which the first one does not.
func (s *Steps) addsKueue(step *Candidate) bool {
	if s.BeginsAtToday() {
		return step.isKueue() && s.All[0].Label() == "per-pod"
	}
	return !s.beginsWithQueues() && step.Step() != metrics.PackingStep
}

// lendsQuotas reports whether the steps with Kueue also let the queues borrow, because the first step ignores the quotas.
func (s *Steps) lendsQuotas() bool {
	keepsNoQuotas := s.All[0].Label() == "per-pod" && !s.All[0].hasResourceQuotas()
	return s.BeginsAtToday() && s.Facts().HasQuotas && keepsNoQuotas
}

// Rows returns the steps, and then the rows beside them.
func (s *Steps) Rows() []*Candidate {
	beside := lists.Filter([]*Candidate{s.kueueAlone, s.native, s.Borrowing, s.added, s.exactTimes}, func(c *Candidate) bool { return c != nil })
	return slices.Concat(s.All, beside, s.others)
}

// isOtherScheduler reports whether a row has a scheduler that is not the first step's with some changes.
func (s *Steps) isOtherScheduler(row *Candidate) bool { return slices.Contains(s.others, row) }

// KeepRows leaves out the later rows whose names are not among some. It always leaves out the rows for which each
// comparison has its own reason: an added recommendation and exact time limits.
func (s *Steps) KeepRows(kept []string) {
	isKept := func(c *Candidate) bool { return c != nil && slices.Contains(kept, c.Name) }
	s.All = append(s.All[:1:1], lists.Filter(s.All[1:], isKept)...)
	s.others = lists.Filter(s.others, isKept)
	s.added = nil
	s.exactTimes = nil

	if !isKept(s.Borrowing) {
		s.Borrowing = nil
	}
	if !isKept(s.native) {
		s.native = nil
	}
	if !isKept(s.kueueAlone) {
		s.kueueAlone = nil
	}
}

// StepsIn returns the steps of a finding, or nil.
func StepsIn(f *Finding) *Steps { return f.steps }
