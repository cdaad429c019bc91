package check

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// judgeCounts lets a change fail if it limits a namespace to fewer pods or jobs than the namespace needs before the change. No
// policy models such a limit, and a gang that lacks a pod never starts.
func judgeCounts(ctx context.Context, r *gate.Review, before *scenario.Scenario) error {
	if !slices.ContainsFunc(r.Changes, func(c gate.FieldChange) bool { return c.Counts != nil }) {
		return nil
	}
	outcomes, err := study.Run(ctx, before.Config, study.Choices(before), study.Options{Parallel: 1})
	if err != nil {
		return err
	}

	r.Changes = slices.Clone(r.Changes)
	for i := range r.Changes {
		change := &r.Changes[i]
		for _, limit := range change.Counts {
			effect, reason := judgeCount(limit, outcomes[0].Result)
			if effect == gate.NotModelled || effect == gate.Untested && change.Effect == gate.Routine {
				change.Effect, change.Reason = effect, reason
			}
		}
	}
	return nil
}

// judgeCount returns the effect of a limit on the jobs of a replay, with its reason. Both are empty if the limit is high enough.
func judgeCount(limit gate.CountLimit, r *sim.Result) (_ gate.Effect, reason string) {
	own, unplaced := objectsOf(limit, r)
	noun := limit.Kind
	if noun == podKind {
		noun = "pod"
	}
	allowed := text.Count(int(limit.Most), noun)

	// 1. The unfinished objects must fit. If the log does not show the jobs of the namespace, any one job may be there.
	var steps []demand.Step
	for _, o := range own {
		steps = demand.Hold(steps, o.created, o.finished-o.created, o.count)
	}
	if atOnce := demand.Peak(steps); atOnce > limit.Most {
		return gate.NotModelled, fmt.Sprintf("it allows %s %s, and the replay has %d there at once", limit.Namespace, allowed, atOnce)
	}
	var largest int64
	for _, o := range unplaced {
		largest = max(largest, o.count)
	}
	if own == nil && largest > limit.Most {
		return gate.NotModelled, fmt.Sprintf("it allows %s %s, and the log's largest job needs %d", limit.Namespace, allowed, largest)
	}
	if !limit.CountsFinished {
		return "", ""
	}

	// 2. Finished objects stay until somebody deletes them, and no log shows whether anybody does.
	if reached, retention, isReached := exhaustion(own, limit.Most); isReached {
		return gate.NotModelled, fmt.Sprintf("it allows %s %s and counts finished ones too, so the log's jobs use it up after %s unless each %s is deleted within %s of its end",
			limit.Namespace, allowed, roundedNanos(reached), noun, roundedNanos(retention))
	}

	// 3. Jobs without any owner may all be in the namespace. The jobs of other teams or queues probably are not.
	reached, _, isReached := exhaustion(unplaced, limit.Most)
	if own != nil || !isReached {
		return "", ""
	}
	reason = fmt.Sprintf("it allows %s %s and counts finished ones too; the log does not show which jobs are in that namespace, and all of them would use it up after %s",
		limit.Namespace, allowed, roundedNanos(reached))
	if slices.ContainsFunc(unplaced, func(o objects) bool { return o.hasOwner }) {
		return gate.Untested, reason
	}
	return gate.NotModelled, reason
}

func roundedNanos(ns int64) string { return tableprint.Rounded(time.Duration(ns).Seconds()) }

const podKind = "Pod"

// objects are those of one job that a limit counts. The times are in ns.
type objects struct {
	count, created, finished int64
	hasOwner                 bool // the job names a team or a queue
}

// objectsOf returns the objects of the jobs in the namespace of a limit, and those of the jobs whose namespace is unknown.
func objectsOf(limit gate.CountLimit, r *sim.Result) (own, unplaced []objects) {
	for i, row := range r.Rows() {
		count, from := int64(row.Pods), row.FirstAdmit
		if limit.Kind != podKind { // a Job exists while it waits for admission, and its pods do not
			count, from = 1, row.Submit
		}
		if row.NeverFits || row.State == sim.Future || from < 0 {
			continue
		}

		job := r.Config.Template(i)
		o := objects{count: count, created: from, finished: max(from+1, endOf(row, r))}
		switch namespace := namespaceOf(job, r.Config); {
		case namespace == limit.Namespace, namespace == "" && isNamedAfter(job, limit.Namespace):
			own = append(own, o)
		case namespace == "":
			o.hasOwner = job.Tenant != "" || job.RecordedQueue != ""
			unplaced = append(unplaced, o)
		}
	}
	return own, unplaced
}

// exhaustion returns the time at which the API server first refuses an object if none is ever deleted, and the longest time for which
// every finished object may stay without such a refusal. isReached is false if all objects together are within the limit.
func exhaustion(all []objects, most int64) (reached, retention int64, isReached bool) {
	byCreation := slices.SortedFunc(slices.Values(all), func(a, b objects) int { return cmp.Compare(a.created, b.created) })
	byEnd := slices.SortedFunc(slices.Values(all), func(a, b objects) int { return cmp.Compare(a.finished, b.finished) })
	retention = math.MaxInt64
	var stored int64
	for _, o := range byCreation {
		stored += o.count
		if stored > most && !isReached {
			reached, isReached = o.created, true
		}
		for stored > most { // the objects that finished first must be gone by now
			stored -= byEnd[0].count
			retention = min(retention, o.created-byEnd[0].finished)
			byEnd = byEnd[1:]
		}
	}
	return reached, retention, isReached
}

func endOf(row *sim.JobRow, r *sim.Result) int64 {
	if row.Finish >= 0 {
		return row.Finish
	}
	return cmp.Or(row.CancelledAt, r.End)
}

// namespaceOf returns the namespace that the log, a LocalQueue or a ResourceQuota gives a job, or "".
func namespaceOf(j *workloads.Job, c *sim.Config) string {
	if j.Namespace != "" {
		return j.Namespace
	}
	for _, l := range c.Locals {
		if namespace, _, hasOne := strings.Cut(l.Name, "/"); hasOne && l.Name == j.Queue {
			return namespace
		}
	}
	for _, queue := range c.ResourceQuotas {
		if c.Queues[queue].Name == j.Queue {
			return j.Queue
		}
	}
	return ""
}

func isNamedAfter(j *workloads.Job, namespace string) bool {
	return slices.ContainsFunc([]string{j.Queue, j.RecordedQueue, j.Tenant}, func(name string) bool { return strings.EqualFold(name, namespace) })
}
