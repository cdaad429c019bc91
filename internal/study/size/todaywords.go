package size

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file has the sentences of a screen on today's nodes.

// shortToday judges today's nodes by the record where that is theirs, and else by the simulation. The verdict has the role.
func (f *PolicyResult) shortToday(q *Question, role answer.Role) []answer.Sentence {
	t := f.Today
	if t == nil {
		return nil
	}
	verdict := func(sentence string, isMet bool) []answer.Sentence {
		own := answer.Sentence{Role: role, Text: sentence}
		if isMet {
			own.Code = answer.TargetIsMet
		}
		return []answer.Sentence{own}
	}
	if !f.hasOwnRecord(q) {
		return append(verdict(f.simulatedToday(q), t.Met && t.suffices()), t.missWithoutChanges(q)...)
	}

	objection := ""
	switch {
	case t.suffices() == *t.RecordedMet: // the sizes that follow are corrected, and agree with the record
	case t.point.Overloaded:
		objection = "More work arrives than " + cmp.Or(t.point.OverloadedPart(), "the nodes") + " can do, however."
	case t.Met && !*t.RecordedMet:
		objection = "The simulation meets the target, so the sizes that it finds are too small."
	case !t.Met && *t.RecordedMet:
		objection = "The simulation misses the target, so the sizes that it finds are too large."
	}
	return append(verdict(t.recordedSentence(q), *t.RecordedMet), answer.Reservation.Of(objection)...)
}

func (t *Today) recordedSentence(q *Question) string {
	title, value := t.recordedFigure(q)
	return fmt.Sprintf("%s %s the target, as the %s was %s.", q.todaysSubject(t.Nodes), meetOrMiss(t.Nodes, *t.RecordedMet), title, value)
}

func (f *PolicyResult) simulatedToday(q *Question) string {
	t := f.Today
	nodes := q.todaysSubject(t.Nodes)
	verb := meetOrMiss(t.Nodes, t.Met)

	switch {
	case t.Met != t.suffices():
		return fmt.Sprintf("%s %s the target in the simulation, but not with corrected waits.", nodes, verb)
	case t.point.Overloaded:
		return fmt.Sprintf("%s %s the target, because more work arrives than %s can do.", nodes, verb, cmp.Or(t.point.OverloadedPart(), "they"))
	case t.point.Excluded:
		return fmt.Sprintf("%s %s the target, and %s can never fit.", nodes, verb, text.Count(t.point.Undone.NeverFits.Jobs, "job"))
	case t.Met && f.Match == record.Poor:
		return fmt.Sprintf("%s %s the target in the simulation.", nodes, verb)
	case t.Met && q.limits == record.LimitsUnknown:
		return fmt.Sprintf("%s %s the target if all queues share one pool.", nodes, verb)
	}
	return fmt.Sprintf("%s %s the target.", nodes, verb)
}

// missWithoutChanges has the record of a cluster that the scenario changes, if that misses a target.
func (t *Today) missWithoutChanges(q *Question) []answer.Sentence {
	if !t.missedInRecord() {
		return nil
	}
	title, value := t.recordedFigure(q)
	return answer.Reservation.Of(fmt.Sprintf("As recorded, without this scenario's changes, the %s was %s.", title, value))
}

// todaysSubject begins a sentence on today's nodes.
func (q *Question) todaysSubject(nodes int) string {
	if q.isWhatIf() {
		return "With your changes, " + text.Count(nodes, "node")
	}
	if len(q.changes) > 0 {
		return fmt.Sprintf("With the recommended changes (%s), today's %s", strings.Join(q.changes, ", then "), text.Count(nodes, "node"))
	}
	if nodes == 0 {
		return "Today's rented nodes"
	}
	if q.rents {
		return "With the rented ones, today's " + text.Count(nodes, "node")
	}
	return "Today's " + text.Count(nodes, "node")
}

func meetOrMiss(nodes int, met bool) string {
	if met {
		return text.Plural(nodes, "meets", "meet")
	}
	return text.Plural(nodes, "misses", "miss")
}

// hasOwnRecord reports whether the record covers a target, and is that of the setup in today's row.
func (f *PolicyResult) hasOwnRecord(q *Question) bool {
	if f.Today == nil || f.Today.RecordedMet == nil || f.poolsAreNew {
		return false
	}
	return q.difference.With(f.Record, f.Today.Nodes, f.Policy).Allows(record.ForSimulation)
}

// recordedFigure gives the recorded value of the first target that the record misses, or else of the first.
func (t *Today) recordedFigure(q *Question) (title, value string) {
	name := t.Recorded[0].Name
	missed := slices.IndexFunc(q.Targets, func(target Target) bool { return t.Recorded.Has(target.Metric) && !target.Meets(t.Recorded) })
	if missed >= 0 {
		name = q.Targets[missed].Metric
	}
	return metrics.Title(name), shortValue(t.Recorded, name)
}

// comparedToday is shortToday for several policies.
func (a *Answer) comparedToday() []answer.Sentence {
	q := a.question
	if recorded := lists.Find(a.Policies, func(f *PolicyResult) bool { return f.hasOwnRecord(q) }); recorded != nil {
		return recorded.shortToday(q, answer.Decision)
	}
	t := a.Policies[0].Today
	if t == nil {
		return nil
	}

	met := lists.Filter(a.Policies, func(f PolicyResult) bool { return f.Today.suffices() })
	nodes := q.todaysSubject(t.Nodes)
	if q.isWhatIf() { // the headline begins with its changes
		nodes = text.Count(t.Nodes, "node")
	}
	verdict := fmt.Sprintf("%s %s the target", nodes, meetOrMiss(t.Nodes, len(met) > 0))
	if 0 < len(met) && len(met) < len(a.Policies) {
		verdict += " only under " + text.List(policiesOf(met))
	}
	return append(answer.Decision.Of(verdict+"."), t.missWithoutChanges(q)...)
}
