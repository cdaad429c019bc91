package study

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/extension"
)

// whyUncalled gives the usual reason for which a run never calls a hook.
var whyUncalled = map[extension.Hook]string{
	extension.QueueOrder: "no job entered a queue",
	extension.HoldUntil:  "no job reached the head of a queue",
	extension.VictimCost: "Kueue never looked for a victim, which needs queues with preemption and a job that may preempt",
	extension.Domain:     "Kueue assigned no topology",
	extension.Score:      "no pod had a choice of nodes, as under gang-topology, where Domain chooses them",
}

// noteOwnCode adds the notes that only the run of a user's policy can show.
func (o *Outcome) noteOwnCode(log *extension.Log) {
	if log.ExceedsQuota && o.notesOnExcess != nil {
		ignored := o.notesOnExcess()
		o.ofRun = ignored
		o.Notices = notice.Join(o.Notices, ignored)
		o.Setup = new(*o.Setup)
		o.Setup.Ignores = o.Notices.IgnoredSettings()
	}
	for _, hook := range log.Uncalled() {
		n := notice.Doubt(notice.UncalledHook, "%s: its hook %s was never called, because %s", o.Label, hook, whyUncalled[hook])
		n.Policies = []string{o.Label}
		o.ofRun = notice.Join(o.ofRun, notice.List{n})
		o.Doubts = notice.Join(o.Doubts, notice.List{n})
	}
}

// AddWarnings gives an outcome those of a row that is stored with it. The scenario lacks them if the row is none of its policies.
func (o *Outcome) AddWarnings(warnings notice.List) { o.ofRun = notice.Join(o.ofRun, warnings) }

// OwnNotes returns the notes that only the run could give: the quotas that it has ignored, and the hooks that it has not called.
func (o *Outcome) OwnNotes() notice.List { return o.ofRun }

// UncalledInAll takes the OwnNotes of some runs of one policy, and returns those on the hooks that none has called.
func UncalledInAll(ofRuns []notice.List) notice.List {
	if len(ofRuns) == 0 {
		return nil
	}
	return ofRuns[0].Only(notice.UncalledHook).Where(func(n notice.Note) bool {
		hasCalled := func(notes notice.List) bool { return !slices.Contains(notes.Strings(), n.String()) }
		return !slices.ContainsFunc(ofRuns, hasCalled)
	})
}

// warningsOf adds the notes of the runs to the warnings of their scenario.
func warningsOf(ofScenario notice.List, outcomes []Outcome) notice.List {
	for i := range outcomes {
		ofScenario.Add(outcomes[i].ofRun...)
	}
	return ofScenario
}
