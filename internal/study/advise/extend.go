package advise

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// The search judges a change by the mean delays on today's nodes. This file lets a caller with another measure add one.

// An Extension is a change that can be made on top of an advice.
type Extension struct {
	File  *file.File // the advised scenario with the change
	Risks []levers.RiskKind
	// Harms says that the change raised a delay, or left work undone, when the search last tried it.
	Harms bool
}

// Harms reports whether a change has raised a delay, or may have left work undone.
func (r Result) Harms() bool { return r != Wins && r != Same && r != Uncertain }

// Extension returns what a candidate would add to an answer of Find. It returns nil if the candidate is part of that answer,
// does not apply, or is forbidden or refused.
func (a *Answer) Extension(q *Question, name string) *Extension {
	if a.steps == nil || slices.Contains(NamesOf(a.Changes), name) {
		return nil
	}
	if name == levers.NativeGangs && !a.choice.search.today.ServesNativeGangs() {
		return nil
	}
	st, err := q.apply(name, a.advised)
	if st == nil || err != nil {
		return nil
	}
	x := &Extension{File: st.to.File}
	for _, e := range st.edits {
		x.Risks = append(x.Risks, lists.Map(e.Risks, func(r levers.Risk) levers.RiskKind { return r.Kind })...)
	}
	for _, t := range a.Tried {
		if t.Name == name && slices.Equal(t.Includes, st.includes) {
			x.Harms = t.Result.Harms()
		}
	}
	return x
}

// Require returns a copy of an answer of Find with all of some changes. It fails if one cannot be made, or excludes another.
func (a *Answer) Require(ctx context.Context, q *Question, names []string) (with *Answer, err error) {
	if a.steps == nil { // it has refused to advise
		return a, nil
	}
	if a.choice.search.today.Policy().Root() == KubeScheduler && !slices.Contains(names, levers.NativeGangs) { // a first Kueue has its Topology
		names = lists.Distinct(lists.Map(names, func(name string) string {
			if name == levers.Topology {
				return levers.GangAdmission
			}
			return name
		}))
	}
	// Native gangs take the place of Kueue and of all that needs it, so the other changes have to come on top of them.
	if slices.Contains(names, levers.NativeGangs) && a.advises(levers.GangAdmission) {
		names = lists.Distinct(slices.Concat([]string{levers.NativeGangs}, names))
	}

	with = a
	for i, name := range names {
		if with, err = with.With(ctx, q, name); err != nil {
			return nil, err
		}
		for _, earlier := range names[:i] {
			if !with.advises(earlier) {
				return nil, fmt.Errorf("--require %s and %s: expected only one of them, because native gangs and Kueue are two ways "+
					"to admit whole gangs, and each takes the place of the other", earlier, name)
			}
		}
	}
	return with, nil
}

// cannotRequire says why a change does not apply to the advised setup.
func (a *Answer) cannotRequire(name string) error {
	policy := a.advised.Policy().Root()
	others := lists.Filter(levers.Names(), func(other string) bool { return other != name && levers.LookUp(other, policy) != nil })
	reason := policy + " has no such change"
	switch {
	case a.advised.WaitsForKueue(name):
		return fmt.Errorf("--require %s: this change is no part of a first Kueue: install Kueue, take a new dump, and ask again", name)
	case levers.LookUp(name, policy) != nil:
		reason = "it is in place already, or can have no effect on these jobs under " + policy
	case name == levers.NativeGangs && policy == "native-gang":
		reason = "the jobs are native gangs already"
	case name == levers.NativeGangs:
		reason = "gangplan tries native gangs only for a cluster that runs kube-scheduler alone, and this one runs " + policy
	}
	if len(others) == 0 {
		return fmt.Errorf("--require %s: %s", name, reason)
	}
	return fmt.Errorf("--require %s: %s; the other changes of %s are %s", name, reason, policy, strings.Join(others, ", "))
}

// With returns a copy of an answer of Find with a further change, whether or not that lowers the delays. It fails if the
// change cannot be made.
func (a *Answer) With(ctx context.Context, q *Question, name string) (*Answer, error) {
	if a.steps == nil { // it has refused to advise
		return a, nil
	}

	b := *a
	b.notes = a.notes.Only(notice.GuessedQuotas, notice.QueuesPooled)
	if stepWith(name) == metrics.TopologyStep {
		b.withholdsPatches = false
	}
	if a.advises(name) {
		b.conclude()
		return &b, nil
	}

	// Kueue and native gangs are two ways to the same end, so the required one takes the place of the other.
	other, err := a.otherWayToGangs(ctx, name)
	if err != nil {
		return nil, err
	}
	if other != nil {
		b.withholdsPatches = false // the topology that rested on a guess has gone with Kueue
		b.Holds, b.Changes, b.FromSteps, b.edits = nil, nil, nil, nil
		b.Warnings, b.steps, b.advised = slices.Clone(a.Warnings), slices.Clone(a.steps[:1]), a.choice.search.today.Setup
		if err := b.addChanges(ctx, q, other.steps...); err != nil {
			return nil, err
		}
		b.conclude()
		return &b, nil
	}

	q = new(*q)
	q.hasFairShare = false // whoever requires it knows better
	st, err := q.apply(name, a.advised)
	if err != nil {
		return nil, fmt.Errorf("--require %s: %w", name, err)
	}
	if st == nil {
		return nil, a.cannotRequire(name)
	}

	b.Holds = nil // its tests lack the change
	b.Changes = slices.Clone(a.Changes)
	b.FromSteps = slices.Clone(a.FromSteps)
	b.Warnings = slices.Clone(a.Warnings)
	b.steps = slices.Clone(a.steps)
	b.edits = slices.Clone(a.edits)
	if err := b.addChanges(ctx, q, st); err != nil {
		return nil, fmt.Errorf("--require %s: %w", name, err)
	}

	tried := triedOf(append(slices.Clone(st.includes), name), NamesOf(a.Changes), b.lastStep(), a.lastStep())
	b.Tried = append(slices.Clone(a.Tried), tried)
	b.conclude()
	return &b, nil
}
