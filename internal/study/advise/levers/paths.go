package levers

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/study/firstkueue"
)

// candidatePaths has the fields of a scenario that each candidate may set under any scheduler, and the switches that stand for
// those fields. A path covers all below it, and has no brackets.
var candidatePaths = map[string][]string{
	"packing":         {"policies", "packing"},
	"native-gangs":    {"policies", "policy"},
	"gang-admission":  append([]string{"policies", "policy", "facts", "resources", "workload.queues"}, firstkueue.ReplacedFields()...),
	"topology":        {"policies", "policy", "cluster.topology", "flavors", "slurm.topology"},
	"locality":        {"policies"},
	"strategy":        {"policies", "queues.strategy", "slurm.scheduler.type"},
	"backfill-window": {"slurm.scheduler.bfWindow", "slurm.scheduler.bfMaxJobTest"},
	"fair-share":      {"policies", "slurm.priority.weightFairShare"},
	"borrowing":       {"policies", "borrowing", "queues", "cohorts", "slurm.accounts", "slurm.qos"},
	"quotas":          {"queues.quota", "queues.resourceGroups"},
	"user-limits":     {"slurm.qos", "userLimits"},
	"reclaim":         {"policies", "preemption", "queues.preemption"},
	"timeout":         {"policies", "waitForPodsReady"},
	"longer-timeout":  {"waitForPodsReady"},
}

var brackets = regexp.MustCompile(`\[[^\]]*\]`)

// MaySet reports whether some candidate sets the field of a path, a part of it, or a field that contains it. A sweep that
// varies such a field cannot apply one recommendation to all its cells.
func MaySet(path string) bool {
	for name := range candidatePaths {
		if sets(name, path) {
			return true
		}
	}
	return false
}

func sets(candidate, path string) bool {
	path = brackets.ReplaceAllString(path, "") + "."
	overlaps := func(own string) bool { return strings.HasPrefix(path, own+".") || strings.HasPrefix(own+".", path) }
	return slices.ContainsFunc(candidatePaths[candidate], overlaps)
}
