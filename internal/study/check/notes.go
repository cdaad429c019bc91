package check

import (
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
)

// reviewFindings adds the notes of an outcome and of its scenarios to those of the manifests.
func reviewFindings(own notice.List, o *gate.Outcome, before, after *scenario.Scenario) notice.Findings {
	idle := lists.Filter(o.Queues, func(q gate.Queue) bool { return 2*q.Stuck > q.Jobs })
	if idle != nil && !own.Has("unmatched-queues") && !slices.Contains(o.Harms, gate.NothingRuns) {
		names := lists.Map(idle, func(q gate.Queue) string { return q.Name })
		own.Add(notice.Doubt("queue-never-runs", "most jobs of %s finish neither before nor after the change, so the replays say little about them", text.Few(names, 3)))
	}
	if slices.ContainsFunc(o.Lost, func(j gate.LostJob) bool { return j.Cause == gate.QueueMissing }) {
		own.Add(notice.Doubt("jobs-keep-queue", "gangplan assumes that jobs name the same queue as today").
			WithRemedy(": ", "if they move to another, give --queue OLD=NEW"))
	}
	const noticeable = 0.05
	slowdownMoves := o.Slowdown.Before != nil && o.Slowdown.After != nil && math.Abs(*o.Slowdown.After-*o.Slowdown.Before) > noticeable
	if slowdownMoves && o.Lost == nil && before.Parsed().Workload.GuessesModels() {
		own.Add(notice.Doubt("guessed-slowdown", "the delays include a slowdown that rests on guessed network traffic").
			WithRemedy(": ", "--set workload.models=null leaves it out"))
	}
	return notice.Collect(own, nil, notice.Join(before.Assumptions, after.Assumptions), notice.Join(before.Warnings, after.Warnings))
}
