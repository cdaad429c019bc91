package verify

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// convertQueues turns quotas into queues; only the resources that are listed are checked.
// A cohort is the name all queues share, or an object with quota of its own.
func (c *scenarioCase) convertQueues(f *file.File, policy string) error {
	shared := asString(c.Queues["cohort"])
	if own, ok := c.Queues["cohort"].(map[string]any); ok {
		shared = "cohort"
		f.Cohorts = append(f.Cohorts, file.Cohort{Name: shared, Quota: quotaOf(own)})
	}
	for _, name := range slices.Sorted(maps.Keys(c.Queues)) {
		if name == "cohort" {
			continue
		}
		q, ok := c.Queues[name].(map[string]any)
		if !ok {
			return cannot("the queue %v", c.Queues[name])
		}
		if name == "root" {
			return c.convertTree(f, q)
		}
		q = maps.Clone(q)
		if p, ok := q["preemption"].(map[string]any); ok { // flatten
			delete(q, "preemption")
			maps.Copy(q, p)
		}
		for _, limit := range []string{"lending_limit", "borrowing_limit"} {
			if v := c.Config[name+"."+limit]; v != nil {
				q[limit] = v
			}
		}
		queue, err := convertQueue(name, shared, q)
		if err != nil {
			return err
		}
		if policy == "kueue-fair-sharing" && queue.Preemption == nil {
			queue.Preemption = &file.Preemption{ReclaimWithinCohort: "Any"}
		}
		f.Queues = append(f.Queues, *queue)
	}
	return nil
}

func convertQueue(name, cohort string, q map[string]any) (*file.Queue, error) {
	err := onlyKeys("queue", q, "quota_gpus", "quota_slots", "quota_cpus", "cohort", "borrowing_limit", "lending_limit",
		"withinClusterQueue", "reclaimWithinCohort", "borrowWithinCohort")
	if err != nil {
		return nil, err
	}
	out := &file.Queue{Name: name, Cohort: cohort, Quota: quotaOf(q)}
	if own := asString(q["cohort"]); own != "" {
		out.Cohort = own
	}
	if q["borrowing_limit"] != nil {
		out.BorrowingLimit = &file.Quota{GPU: milli(q["borrowing_limit"])}
	}
	if q["lending_limit"] != nil {
		out.LendingLimit = &file.Quota{GPU: milli(q["lending_limit"])}
	}
	p := file.Preemption{WithinClusterQueue: asString(q["withinClusterQueue"]), ReclaimWithinCohort: asString(q["reclaimWithinCohort"])}
	if policy := asString(q["borrowWithinCohort"]); policy != "" {
		p.BorrowWithinCohort = &file.BorrowWithinCohort{Policy: policy}
	}
	if p != (file.Preemption{}) {
		out.Preemption = &p
	}
	return out, nil
}

func quotaOf(q map[string]any) *file.Quota {
	quota := &file.Quota{GPU: milli(q["quota_gpus"]), CPU: milli(q["quota_cpus"])}
	if q["quota_slots"] != nil {
		quota.GPU = milli(q["quota_slots"])
	}
	return quota
}

// convertTree converts a cohort tree with fair-sharing weights. All queues may reclaim.
func (c *scenarioCase) convertTree(f *file.File, tree map[string]any) error {
	reclaim := &file.Preemption{ReclaimWithinCohort: "Any"}
	for _, name := range slices.Sorted(maps.Keys(tree)) {
		node, _ := tree[name].(map[string]any)
		queues, isCohort := node["queues"].(map[string]any)
		if !isCohort {
			f.Queues = append(f.Queues, file.Queue{Name: name, Cohort: "root", Quota: quotaOf(node), Preemption: reclaim})
			continue
		}
		f.Cohorts = append(f.Cohorts, file.Cohort{Name: name, Parent: "root", FairWeight: new(number(node["weight"]))})
		for _, q := range slices.Sorted(maps.Keys(queues)) {
			f.Queues = append(f.Queues, file.Queue{Name: q, Cohort: name, Quota: &file.Quota{GPU: new(file.Milli)},
				FairWeight: new(number(queues[q])), Preemption: reclaim})
		}
	}
	return nil
}
