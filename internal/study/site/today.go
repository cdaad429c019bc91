package site

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file turns the cluster as it was during its log into the cluster as it is today, and chooses the jobs for a decision.

// asItWas takes back what moveToToday has written into a scenario, which may be nil. The period stays, since a stored match or an
// advice rests on it, and counts as the user's once the changes state another.
func asItWas(f *file.File, changes *quickstart.Changes) (*file.File, error) {
	stale := []notice.FactCode{notice.FactAsToday, notice.FactKeptQuotas}
	if changes != nil && changes.Matching(setsPeriod) != nil {
		stale = append(stale, notice.FactSinceChange, notice.FactRecentChange)
	}
	if f == nil || f.AsToday == nil && !f.Facts.Has(stale...) {
		return f, nil
	}
	return record.With(f, file.AsTodayPath, "null", "facts", file.BlockOrNull(f.Facts.Without(stale...)))
}

// moveToToday makes the base of every decision. logged has the site with all its limits, and varied the paths of any axes.
func (s *Site) moveToToday(logged *study.Evaluator, varied []string) error {
	if s.Today().Workload.Trace == nil {
		return nil
	}
	was, _, invalid := record.AsLogged(logged)
	if invalid != nil { // the command completes or refuses it
		return nil
	}
	changes := record.LastingChanges(was)
	isPlainRun := s.Generated == nil && s.WhatIf == nil && varied == nil && s.Purchase == nil
	if isPlainRun && !record.Exists(was) && changes != nil { // without recorded waits, such a scenario is replayed as it is written
		kept := notice.Fact{Code: notice.FactKeptQuotas, Value: inWords(changes, was)}
		return s.edit(func(f *file.File) (*file.File, error) {
			return record.With(f, todayPairs(f, nil, notice.Facts{kept})...)
		})
	}

	// 1. The jobs since the last break decide, if they cover twelve days or follow a rise. Otherwise all jobs do.
	breaks := record.Breaks(was, changes)
	since, facts := s.lastBreak(was, breaks, varied)

	// 2. A quota that changed before those jobs is today's for all of them already.
	if since != nil {
		isOver := func(c record.LastingChange) bool { return c.Event == nil && c.Time <= since.Time }
		because := since.Because
		if since.Change != nil && isOver(*since.Change) {
			because = since.Change.Clause(was) + ", and " + because
		}
		facts = notice.Facts{{Code: notice.FactSinceChange, Field: because, Value: since.From.String()}}.With(facts...)
		changes = slices.DeleteFunc(changes, isOver)
	}

	// 3. The last state of every other change holds from time 0 on, unless the team has adapted to a cut, or the question is about the date.
	var adapted []record.LastingChange
	for _, b := range breaks {
		if b.Change != nil && b.Change.KeepsDate && (since == nil || b.Time > since.Time) {
			adapted = append(adapted, *b.Change)
		}
	}
	if adapted != nil {
		facts = facts.With(notice.Fact{Code: notice.FactKeptQuotas, Value: inWords(adapted, was) + ", and demand fell too"})
	}
	settled := lists.Filter(changes, func(c record.LastingChange) bool {
		return !slices.ContainsFunc(adapted, func(cut record.LastingChange) bool { return cut.Queue == c.Queue }) && !s.asksAbout(c.Event, varied)
	})
	facts = factsOf(settled, was).With(facts...)
	if len(facts) == 0 {
		return nil
	}
	return s.edit(func(f *file.File) (_ *file.File, err error) {
		pairs := todayPairs(f, settled, facts)
		if since != nil {
			pairs = append(pairs, periodField+".from", since.From.String())
			f, err = record.WithoutMatch(f)
		}
		if err != nil {
			return nil, err
		}
		return record.With(f, pairs...)
	})
}

// AsToday returns a scenario that needs no settling as the commands run it.
func AsToday(s *scenario.Scenario) (*scenario.Scenario, error) {
	f, err := asItWas(s.Parsed(), nil)
	if err != nil {
		return nil, err
	}
	f, err = record.WithEventsAsEarlierQuotas(study.EvaluatorOf(s).On(f))
	if err != nil {
		return nil, err
	}
	settled := &Site{Evaluator: study.EvaluatorOf(s).On(f)}
	if err := settled.moveToToday(settled.Evaluator, nil); err != nil || settled.Base == s.Parsed() {
		return s, err
	}
	return s.WithFile(settled.Base)
}

// ForBaseline returns a scenario as it is today, with all its jobs. The edit that the gate tests must not choose the jobs.
func ForBaseline(s *scenario.Scenario) (*scenario.Scenario, error) {
	if s.HasOtherPast() || !record.Exists(s) || s.Parsed().Workload.Trace == nil {
		return s, nil
	}
	f, err := record.WithEventsAsEarlierQuotas(study.EvaluatorOf(s))
	if err != nil {
		return nil, err
	}
	was := s
	if f != s.Parsed() || record.ChangedDemand(f) != nil {
		var invalid error
		was, _, invalid = record.AsLogged(study.EvaluatorOf(s).On(f))
		if invalid != nil {
			return s, nil
		}
	}
	changes := record.LastingChanges(was)
	if changes == nil {
		return s, nil
	}
	f, err = record.With(f, todayPairs(f, changes, factsOf(changes, was))...)
	if err != nil {
		return nil, err
	}
	return s.WithFile(f)
}

const mostNamedChanges = 3

// factsOf returns the fact that names some changes, or nil without any.
func factsOf(changes []record.LastingChange, was *scenario.Scenario) notice.Facts {
	if len(changes) == 0 {
		return nil
	}
	return notice.Facts{{Code: notice.FactAsToday, Value: inWords(changes, was)}}
}

// inWords names the latest of some changes, and counts the others.
func inWords(changes []record.LastingChange, was *scenario.Scenario) string {
	clauses := lists.Map(changes, func(c record.LastingChange) string { return c.Clause(was) })
	if more := len(clauses) - mostNamedChanges; more > 1 {
		clauses = append(clauses[more:], fmt.Sprintf("there were %d earlier changes", more))
	}
	if last := len(clauses) - 1; last > 0 {
		clauses[last] = "and " + clauses[last]
	}
	return strings.Join(clauses, ", ")
}

// todayPairs returns the paths and values that let some changes hold from time 0 on in a file, and that add some facts.
func todayPairs(f *file.File, changes []record.LastingChange, facts notice.Facts) []string {
	var today file.AsToday
	for _, c := range changes {
		if c.Event == nil {
			today.Queues = lists.AppendNew(today.Queues, c.Queue)
		} else if at := slices.IndexFunc(f.Events, func(e file.Event) bool { return reflect.DeepEqual(e, c.Event.Event) }); at >= 0 {
			today.Events = append(today.Events, at) // a what-if may have other events
		}
	}

	pairs := []string{"facts", file.BlockOrNull(f.Facts.With(facts...))}
	if today.Queues != nil || today.Events != nil {
		pairs = append(pairs, file.AsTodayPath, file.Block(today))
	}
	return pairs
}

// asksAbout reports whether a what-if or an axis moves an event. The event then keeps its time
// in every row, since the question would otherwise have no effect. e may be nil.
func (s *Site) asksAbout(e *scenario.LastingEvent, varied []string) bool {
	if e == nil {
		return false
	}

	isVaried := func(path string) bool {
		return path == "events" || strings.HasPrefix(path, fmt.Sprintf("events[%d]", e.Position))
	}
	isMoved := false
	if e.Position < len(s.Base.Events) {
		asked := s.Base.Events[e.Position]
		isMoved, asked.At = asked.At != e.At, e.At
		isMoved = isMoved && reflect.DeepEqual(asked, e.Event)
	}
	return isMoved || slices.ContainsFunc(varied, isVaried)
}

// lastBreak returns the one from which the jobs decide, or nil for all jobs. The fact is on the dated changes after which the log is
// too short. A break without a dated change is no news then, since the log more likely shows a wrong limit.
func (s *Site) lastBreak(was *scenario.Scenario, breaks []record.Break, varied []string) (since *record.Break, _ notice.Facts) {
	if !record.MayChooseJobs(was) {
		return nil, nil
	}

	last := record.PeriodOf(was).Last
	var recent []record.LastingChange
	for _, b := range breaks {
		isLongAgo := b.Time+record.LeastAfterBreak <= last
		keepsDate := b.Change != nil && b.Change.KeepsDate

		// Only the later jobs can meet another value of a quota that keeps its date, however few they are.
		isAsked := keepsDate && s.asksAboutQuota(b.Change.Queue, varied) && b.Time <= last
		if (isLongAgo || isAsked || b.IsRise) && !s.asksAboutTimeBefore(b, was, varied) {
			since = &b
		}
		if !isLongAgo && b.Change != nil {
			recent = append(recent, *b.Change)
		}
	}
	if recent == nil {
		return since, nil
	}
	return since, notice.Facts{{Code: notice.FactRecentChange, Value: "the log ends soon after " + inWords(recent, was)}}
}

// asksAboutQuota reports whether a what-if or an axis changes that of a queue.
func (s *Site) asksAboutQuota(queue string, varied []string) bool {
	quotaIn := func(f *file.File) *file.Quota {
		return file.Or(lists.Find(f.Queues, func(q *file.Queue) bool { return q.Name == queue }), file.Queue{}).Quota
	}
	return !reflect.DeepEqual(quotaIn(s.Base), quotaIn(s.Today())) || slices.Contains(varied, file.PathOf("quota."+queue))
}

// asksAboutTimeBefore reports whether a what-if has an outage, an event or a job before a break, or an axis may have one.
func (s *Site) asksAboutTimeBefore(b record.Break, was *scenario.Scenario, varied []string) bool {
	isDated := func(path string) bool {
		return slices.ContainsFunc([]string{"outage", "events", "workload.jobs"}, func(field string) bool { return strings.HasPrefix(path, field) })
	}
	if slices.ContainsFunc(varied, isDated) {
		return true
	}
	if s.WhatIf == nil {
		return false
	}

	if outage, none := file.ParseOutage(s.Base.Outage); none == nil && outage.At.Since(was.Start) < b.Time {
		return true
	}
	for _, e := range s.Base.Events {
		isAsked := !slices.ContainsFunc(s.Today().Events, func(own file.Event) bool { return reflect.DeepEqual(own, e) })
		if isAsked && e.Every == 0 && e.At.Since(was.Start) < b.Time {
			return true
		}
	}
	if s.Base.Workload.Jobs == nil && s.Base.Workload.Synthetic == nil {
		return false
	}

	// A team that is added throughout loses its earlier jobs as the others do.
	asked, _, invalid := s.Resolve(nil)
	if invalid != nil {
		return false
	}
	var earlier, later int
	for j, isAdded := range asked.AddedJobs() {
		if isAdded && asked.Config.Job(j).Submit < b.Time {
			earlier++
		} else if isAdded {
			later++
		}
	}
	return earlier > 0 && (later == 0 || s.Base.Workload.Jobs != nil)
}
