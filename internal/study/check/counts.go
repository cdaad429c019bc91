package check

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// judgeCounts lets a change fail if it limits a namespace to fewer pods or Jobs than that has at once before the change. No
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
			need := needOf(limit, outcomes[0].Result)
			if need.most > limit.Most {
				change.Effect, change.Reason = gate.NotModelled, need.reason(limit)
			}
		}
	}
	return nil
}

// A need is the most pods or Jobs that a namespace has at once.
type need struct {
	most      int64
	isGuessed bool // the log does not show the jobs of the namespace, so this is one job that may be there
}

func (n need) reason(limit gate.CountLimit) string {
	allowed := text.Count(int(limit.Most), "pod")
	if limit.OfJobs {
		allowed = text.Count(int(limit.Most), "Job")
	}
	if n.isGuessed {
		return fmt.Sprintf("it allows %s %s, and the log's largest job needs %d", limit.Namespace, allowed, n.most)
	}
	return fmt.Sprintf("it allows %s %s, and the replay has %d there at once", limit.Namespace, allowed, n.most)
}

func needOf(limit gate.CountLimit, r *sim.Result) need {
	var steps []demand.Step
	var largestUnplaced int64
	for i, row := range r.Rows() {
		count, from := int64(row.Pods), row.FirstAdmit
		if limit.OfJobs { // a Job exists while it waits for admission, and its pods do not
			count, from = 1, row.Submit
		}
		if row.NeverFits || row.State == sim.Future || from < 0 {
			continue
		}

		job := r.Config.Template(i)
		namespace := namespaceOf(job, r.Config)
		switch {
		case namespace == limit.Namespace, namespace == "" && isNamedAfter(job, limit.Namespace):
			steps = demand.Hold(steps, from, max(1, endOf(row, r)-from), count)
		case namespace == "":
			largestUnplaced = max(largestUnplaced, count)
		}
	}
	if steps == nil {
		return need{most: largestUnplaced, isGuessed: true}
	}
	return need{most: demand.Peak(steps)}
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
