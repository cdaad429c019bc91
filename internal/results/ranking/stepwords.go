package ranking

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// GuessClause ends a sentence that claims a gain from guessed training models.
const GuessClause = ", if the guessed training models are right"

// Noun returns what a step adds. Without gangs, Kueue and its topology mode can only order and place single pods.
func (s *Steps) Noun(step *Candidate) string {
	switch {
	case step.Step() == metrics.PackingStep:
		return "packing"
	case step.Step() == metrics.GangStep:
		return "Kueue"
	case step.Step() == metrics.TopologyStep && s.hasGangs():
		return "topology"
	case step.Step() == metrics.TopologyStep:
		return "Kueue's choice of nodes"
	}
	return step.Name
}

// Headline names the simplest setup that suffices, and what it saves.
func (s *Steps) Headline() []string {
	if s.Enough == 0 {
		return []string{s.noGain()}
	}
	first, chosen := s.All[0], s.chosen()
	sentence := s.action() + ": " + gainOver(first, chosen)
	if s.RestsOnGuess() {
		sentence += GuessClause
	}
	return slices.DeleteFunc([]string{sentence + ".", saving(first, chosen)}, isEmpty)
}

// RestsOnGuess reports whether the step that is enough beats an earlier one with the help of guessed models.
func (s *Steps) RestsOnGuess() bool {
	enough := s.All[s.Enough]
	return slices.ContainsFunc(s.All[:s.Enough], func(c *Candidate) bool { return beats(enough, c) && enough.LeadsByGuess(c) })
}

// LeadsByGuess is GainsByGuessedModels, unless the stalls are a small part of all the badput that c avoids.
func (c *Candidate) LeadsByGuess(other *Candidate) bool {
	avoided := other.amount(badputMetric) - c.amount(badputMetric)
	return c.GainsByGuessedModels(other) && other.stalledHours()-c.stalledHours() > leastShare*avoided
}

// chosen returns the step that is enough, or Kueue alone if that does as well without packing.
func (s *Steps) chosen() *Candidate {
	enough, alone := s.All[s.Enough], s.kueueAlone()
	if enough.Step() != metrics.GangStep || alone == nil || alone.Interventions() > 0 {
		return enough
	}
	mayBeBetter := func(step *Candidate) bool {
		c := compared(step, alone)
		return c.Overlap || slices.Contains([]Side{c.JobDelay, c.WorkDelay, c.Undone}, A)
	}
	if slices.ContainsFunc(s.All[s.Enough:], mayBeBetter) {
		return enough
	}
	return alone
}

// Proposed returns the name of the row that the headline proposes.
func (s *Steps) Proposed() string { return s.chosen().Name }

// Lateness is a clause on the work delay of the proposed row, beside that of the first if they are different rows.
func (s *Steps) Lateness() string {
	first := s.All[0]
	metric := metrics.JobDelay
	if first.hasWorkDelay() {
		metric = metrics.WorkDelay
	}
	if s.Enough > 0 {
		return changeOf(metric, first, s.chosen())
	}
	return fmt.Sprintf("%s finishes %s late", lateSubjects[metric], rounded(first, metric))
}

func (s *Steps) action() string {
	admit, place := "admit whole gangs", "Use Kueue with topology"
	if !s.hasGangs() {
		admit, place = "queue jobs in Kueue", "Let Kueue choose the nodes"
	}
	switch s.chosen().Step() {
	case metrics.PackingStep:
		return "Pack pods onto few nodes"
	case metrics.GangStep:
		return "Pack pods and " + admit
	case metrics.TopologyStep:
		return place
	}
	return strings.TrimSuffix(text.Sentence(admit), ".")
}

// changeOf words one delay before and after a step.
func changeOf(metric string, before, after *Candidate) string {
	return fmt.Sprintf("%s finishes %s late instead of %s", lateSubjects[metric], rounded(after, metric), rounded(before, metric))
}

// gainOver gives the measure in which a step gains most clearly, and any delay that it lengthens.
func gainOver(before, after *Candidate) (gain string) {
	c := compared(after, before)
	switch {
	case c.Outright && c.Undone == A:
		return fmt.Sprintf("%s GPU-hours stay undone instead of %s", hours(after.amount(metrics.UndoneWork)), hours(before.amount(metrics.UndoneWork)))
	case c.WorkDelay == A:
		gain = changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == A:
		gain = changeOf(metrics.JobDelay, before, after)
	case before.Interventions() > after.Interventions():
		gain = "without that, " + before.Blocking()
	default:
		return lateness([]*Candidate{after})
	}
	switch {
	case c.WorkDelay == B:
		gain += "; but with it, " + changeOf(metrics.WorkDelay, before, after)
	case c.JobDelay == B:
		gain += "; but with it, " + changeOf(metrics.JobDelay, before, after)
	}
	return gain
}

// Blocking is a clause on a candidate with Interventions.
func (c *Candidate) Blocking() string {
	counts := observations(metrics.Interventions, c.Runs...)
	affected := len(lists.Filter(counts, func(n float64) bool { return n > 0 }))
	if affected < len(counts) {
		return fmt.Sprintf("gangs block each other in %d of %d replays", affected, len(counts))
	}
	if c.Interventions() == 1 {
		return "gangs block each other once"
	}
	return "gangs block each other " + text.Count(c.Interventions(), "time")
}

// saving prices the badput that a step avoids. It returns "" without prices or without a saving.
func saving(before, after *Candidate) string {
	const cost = "cost.badput"
	saved := before.amount(cost) - after.amount(cost)
	if saved < 1 || before.stopsEarly() || after.stopsEarly() {
		return ""
	}
	currency := Currency(after.Runs[0])
	worth := tableprint.Money(math.Round(saved), currency)
	if currency == "" {
		worth += " at your price"
	}
	return fmt.Sprintf("That avoids %s idle or stalled GPU-hours, worth %s.", hours(before.amount(badputMetric)-after.amount(badputMetric)), worth)
}

// noGain is the headline if the first step is enough.
func (s *Steps) noGain() string {
	first := s.All[0]
	if rival := s.rival(); rival != "" {
		return "No step is clearly better than " + first.Name + ". " + rival
	}
	if first.Interventions() > 0 {
		return "No step helps, although " + first.Blocking() + "."
	}
	if s.beginsAtKueue() { // the quotas are a setting of the scheduler, and no step changes them
		return "With these quotas, " + s.Lateness() + ", and no step helps."
	}
	if first.amount("preemptions") > 0 { // so is preemption
		return "With these priorities, " + s.Lateness() + ", and no step helps."
	}
	return "The scheduler is not the problem: " + s.Lateness() + ", and no step helps."
}

// rival describes the first later step that is better in some respect but does not win, or returns "".
func (s *Steps) rival() string {
	enough := s.All[s.Enough]
	for _, later := range s.All[s.Enough+1:] {
		guess := ""
		if later.LeadsByGuess(enough) {
			guess = GuessClause
		}
		c := compared(later, enough)
		if c.WorkDelay == A || c.JobDelay == A {
			return text.Sentence(s.Noun(later) + " is a trade-off: " + gainOver(enough, later) + guess)
		}
		for _, metric := range []string{metrics.WorkDelay, metrics.JobDelay} {
			_, overlaps := lowerDelay(metric, later, enough)
			if overlaps && later.amount(metric) < clearShare*enough.amount(metric) {
				return fmt.Sprintf("With %s, %s%s, but the replays overlap.", s.Noun(later), changeOf(metric, enough, later), guess)
			}
		}
	}
	return ""
}

// clearShare is the share of a delay below which a gain is worth naming although it may be chance.
const clearShare = 0.75

// Reasons say what the steps before and after the one that is enough would do, and why jobs still wait.
func (s *Steps) Reasons() []string {
	return slices.DeleteFunc([]string{s.earlierSteps(), s.laterSteps(), s.remainingWait()}, isEmpty)
}

func (s *Steps) earlierSteps() string {
	first, packed, chosen := s.All[0], s.All[1], s.chosen()
	if s.Enough < 2 {
		return ""
	}
	c := compared(chosen, first)
	metric := metrics.WorkDelay
	if c.WorkDelay != A {
		metric = metrics.JobDelay
	}
	shareOf := func(step *Candidate) float64 {
		return (first.amount(metric) - step.amount(metric)) / (first.amount(metric) - chosen.amount(metric))
	}
	share, blocks := shareOf(packed), packed.Interventions() > 0
	previous := s.All[s.Enough-1]
	kueueComesClose := previous.Step() == metrics.GangStep && previous.Interventions() == 0 && shareOf(previous) > 1-leastShare
	claimsDelay := !c.Outright && (c.WorkDelay == A || c.JobDelay == A)
	switch {
	case claimsDelay && kueueComesClose && (blocks || share <= 0.5):
		return fmt.Sprintf("Packing and Kueue give nearly all of that: %s finishes %s late.", lateSubjects[metric], rounded(previous, metric))
	case claimsDelay && share > 0.5 && blocks:
		return "Packing gives most of the gain, but then " + packed.Blocking() + "."
	case claimsDelay && share > 0.5:
		return "Packing alone gives most of the gain."
	case blocks:
		return "With packing alone, " + packed.Blocking() + "."
	case claimsDelay:
		return fmt.Sprintf("With packing alone, %s finishes %s late.", lateSubjects[metric], rounded(packed, metric))
	}
	return ""
}

func (s *Steps) laterSteps() string {
	later := lists.Map(s.All[s.Enough+1:], s.Noun)
	rival := s.rival()
	switch {
	case s.Enough == 0:
		return ""
	case rival != "":
		return rival
	case len(later) > 0 && !s.hasGangs():
		return "Every job is one pod, and the later steps add no clear gain."
	case len(later) > 0:
		return text.Sentence(text.List(later) + text.Plural(len(later), " adds", " add") + " no clear gain")
	}
	before, last := s.All[s.Enough-1], s.All[s.Enough]
	if before.stalledHours()-last.stalledHours() <= leastStallShare*before.amount(submittedWork) {
		return "The last step helps by fitting jobs to nodes, not by a faster network."
	}
	return ""
}

// remainingWait names the main cause of waiting if the steps leave most of the delay.
func (s *Steps) remainingWait() string {
	enough := s.All[s.Enough : s.Enough+1]
	if enough[0].amount(metrics.WorkDelay) < s.All[0].amount(metrics.WorkDelay)/2 {
		return ""
	}
	cause, _ := (&Finding{all: enough, best: enough}).causeOfWaits()
	return cause
}

// Terms states the assumptions on which some steps differ. It returns nil if there are none.
func Terms(steps []*Candidate) []string {
	var terms []string
	setup := steps[0].setup()
	if slices.ContainsFunc(steps, func(c *Candidate) bool { return c.Interventions() > 0 || c.amount("evictions.notice") > 0 }) {
		terms = append(terms, "an operator clears blocked gangs after "+tableprint.Duration(setup.Step.OperatorSeconds))
	}
	if ratio := setup.Step.Oversubscription; ratio > 1 {
		terms = append(terms, "uplinks are "+tableprint.Decimal(ratio)+":1")
	}
	if setup.GuessedModels && setup.Step.Oversubscription > 0 {
		terms = append(terms, "jobs train language models")
	}
	if terms == nil {
		return nil
	}
	return []string{"Assumed: " + strings.Join(terms, "; ") + "."}
}

// brief is Brief for the steps.
func (s *Steps) brief(more ...Measure) *answer.Brief {
	b := &answer.Brief{Subject: Subject(s.All), Headline: s.Headline(), Reasons: s.Reasons(), TableLeads: true, OpensMarkdown: true}
	b.Table, b.Legend = BriefTable([]string{""}, lists.Map(s.Rows(), namedRow), more...)
	b.Legend = append(Terms(s.All), b.Legend...)
	alone := s.kueueAlone()
	if alone != nil && beats(s.All[0], alone) && causeOfLoss(alone, s.All[0]) == admitsMisfits {
		b.Remarks = []string{"Kueue alone loses because " + admitsMisfits + "."}
	}
	once := lists.Filter(s.Rows(), func(c *Candidate) bool { return c.Runs[0].Replays == nil })
	switch {
	case len(once) == 0:
		b.Remarks = append(b.Remarks, "Delays are means of several replays, and the other figures are of the first.")
	case len(once) < len(s.Rows()):
		b.Remarks = append(b.Remarks, "The best rows have the mean delays of several replays; the others ran once.")
	}
	s.ExplainRows(b)
	return b
}

// ExplainRows spares a brief the caveats on what kube-scheduler ignores, where the steps account for that.
func (s *Steps) ExplainRows(b *answer.Brief) {
	if s.beginsAtKueue() {
		b.Legend = append(b.Legend, "kube-scheduler alone has no row, because it ignores the quotas.")
	}
	b.ExplainsIgnored = func(policy string, ignored notice.Setting) bool {
		isKueuesTimeout := ignored.Name == "waitForPodsReady"
		return policy == "per-pod" && (s.beginsAtKueue() || isKueuesTimeout)
	}
}

// Table has the rows of the brief, for a page.
func (s *Steps) Table() tableprint.Grid {
	rows := lists.Map(s.Rows(), namedRow)
	columns, _ := BriefMeasures(rows)
	return gridOf([]string{"step"}, rows, columns)
}
