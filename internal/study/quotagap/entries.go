package quotagap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// AreInPolicy reports whether a policy has queues of its own in its parameters, as an imported Volcano or YuniKorn has. A root
// without any setting is none: YuniKorn's default configuration has that, and its queues then follow the scenario's quotas.
func AreInPolicy(policy *scenario.PolicyChoice) bool {
	for _, entry := range entriesOf(policy) {
		isBareRoot := entry.Name == rootQueue && len(entry.Keys()) == 0
		if !isBareRoot && entry.Text(clauses.FromQuota) != "true" {
			return true
		}
	}
	return false
}

func entriesOf(policy *scenario.PolicyChoice) []*clauses.Clause {
	entries, _ := clauses.Parse(policy.Declaration.Complete(policy.Params)["queues"]) // the scenario has validated them
	return entries
}

const rootQueue = "root"

// entryLayers returns the capabilities of Volcano's queues, or the maxima of YuniKorn's.
func entryLayers(policy *scenario.PolicyChoice) []layer {
	entries := lists.Filter(entriesOf(policy), func(c *clauses.Clause) bool { return c.Name != rootQueue })

	// 1. Find out how the scheduler names its limits, and nests its queues.
	key, field, guarantee := "capability", "capability", "guarantee"
	leafOf := func(j *workloads.Job) string { return j.Queue }
	parents := map[string]string{}
	parentOf := func(name string) string { return parents[name] }
	switch {
	case policy.Root() == "yunikorn":
		key, field, guarantee = "max", "resources.max", "guaranteed"
		leafOf = func(j *workloads.Job) string { return rootQueue + "." + strings.TrimPrefix(j.Queue, rootQueue+".") }
		parentOf = func(path string) string { return path[:max(0, strings.LastIndexByte(path, '.'))] }
	case hasHierarchy(policy):
		for _, entry := range entries {
			parents[entry.Name] = entry.Text("parent")
		}
	}

	// 2. List the queues. One without a limit keeps the GPUs that it is promised, also if the log lacks its jobs.
	byName := map[string]*limit{}
	var limits []*limit
	for _, entry := range entries {
		l := &limit{name: entry.Name, flavor: new(topology.Flavor)}
		l.isFixed = entry.Text("state") == "Closed" // Volcano refuses any change of such a queue
		l.guarantee = max(entry.Limits(guarantee)[topology.GPU].N, entry.Limits("deserved")[topology.GPU].N)
		l.holds = func(j *workloads.Job) bool { return slices.Contains(lineage(leafOf(j), parentOf), entry.Name) }

		place := Place{Kind: OfEntry, Owner: entry.Name, Path: fmt.Sprintf("policies[0].queues%s.%s.", file.Entry(entry.Name), field)}
		for _, name := range []string{GPU, CPU, Memory} {
			if stated := entry.Limits(key)[ofNodes[name]]; stated.Set {
				l.amounts = appendAmount(l.amounts, place, name, name, &stated.N)
			}
		}
		byName[entry.Name], limits = l, append(limits, l)
	}
	return []layer{{limits: nest(limits, func(l *limit) *limit { return nearest(byName, lineage(parentOf(l.name), parentOf)) })}}
}

// hasHierarchy reports whether Volcano reads the parents of its queues.
func hasHierarchy(policy *scenario.PolicyChoice) bool {
	tiers, _ := clauses.Tiers.Unpack(policy.Params["tiers"]) // the scenario has validated them
	return slices.ContainsFunc(slices.Concat(tiers...), func(c *clauses.Clause) bool {
		return c.Name == "capacity" && c.Text("enableHierarchy") == "true"
	})
}

// lineage lists a queue or an account, and then those above it.
func lineage(name string, parentOf func(string) string) (names []string) {
	for ; name != "" && !slices.Contains(names, name); name = parentOf(name) {
		names = append(names, name)
	}
	return names
}

// nearest returns the limit of the first of some names that has one, or nil.
func nearest(limits map[string]*limit, names []string) *limit {
	for _, name := range names {
		if limits[name] != nil {
			return limits[name]
		}
	}
	return nil
}
