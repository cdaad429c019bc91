package levers

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// The queues of Volcano, YuniKorn and the policy backfill have upper limits from two sources: the
// scenario's quotas, and the entries of the policy's parameter queues, which an import writes.

const oversizedJobsRisk = "Before the undo, end the waiting jobs that exceed the old limit of their queue."

// queueEntries returns the entries of the policy's parameter queues, which the scenario has validated.
func (s *Setup) queueEntries() []*clauses.Clause {
	entries, _ := clauses.Parse(s.param("queues"))
	return entries
}

// entryOf returns the entry of a scenario's queue, or nil. An entry's name may be a path.
func (s *Setup) entryOf(queue string) *clauses.Clause {
	for _, c := range s.queueEntries() {
		isPath := s.Policy().Name == "yunikorn" && strings.HasSuffix(c.Name, "."+queue)
		if c.Name == queue || isPath {
			return c
		}
	}
	return nil
}

// derivesQueue reports whether the policy derives a queue from its quota.
func (s *Setup) derivesQueue(name string) bool {
	entry := s.entryOf(name)
	return entry == nil || entry.Text(clauses.FromQuota) == "true"
}

// isUnlimitedTier reports whether a queue has all idle GPUs, and so no limit that a site could remove.
func (s *Setup) isUnlimitedTier(name string) bool {
	isOfTier := func(q file.Queue) bool { return q.Name == name && q.RunsOnIdleGPUs() && q.Quota == nil }
	return slices.ContainsFunc(s.File.Queues, isOfTier)
}

// sawQueue reports whether an entry is a queue of the real cluster.
func (s *Setup) sawQueue(entry *clauses.Clause) bool {
	return s.File.Cluster.Imported && entry.Text(clauses.FromQuota) != "true"
}

// liftQuotaLimits ends the limits that the policy derives from quotas, if one of them is below the
// cluster's capacity. It returns the queues that had such a limit; the others' would bind on more nodes.
func (e *Edit) liftQuotaLimits(s *Setup) (queues []string) {
	if len(s.File.Queues) < 2 || s.param("quotaLimits") == "off" {
		return nil
	}
	tree := quota.NewTree(s.Config.Queues, s.Config.Cohorts)
	capacity := scenario.InService(s.Config).Total()
	capacity[topology.Pods] = 0 // a limit on their number is no reason for the change

	binds := false
	for q := range int32(tree.Len()) {
		if !s.derivesQueue(tree.Name(q)) || s.isUnlimitedTier(tree.Name(q)) {
			continue
		}
		queues = append(queues, tree.Name(q))
		binds = binds || !needs.QuotaIsCluster(tree, q, capacity)
	}
	if !binds {
		return nil
	}
	e.setParam("quotaLimits", "off")
	return queues
}

// liftEntryLimits removes the limits under a key from the entries that have any and that are not exempt,
// and returns these entries. An override reaches the key by path.
func (e *Edit) liftEntryLimits(s *Setup, key, path string, exempt func(*clauses.Clause) bool) (lifted []*clauses.Clause) {
	if len(s.Config.Queues) < 2 {
		return nil
	}
	for _, c := range s.queueEntries() {
		limits := c.Limits(key)
		forbids := slices.Contains(limits[:], quota.Max(0)) // a limit of 0 is a ban, and no share
		if limits == (clauses.Limits{}) || forbids || exempt(c) {
			continue
		}
		e.set("null", "policies[0].queues%s.%s", file.Entry(c.Name), path)
		lifted = append(lifted, c)
	}
	// An import repeats the limit of each leaf as a borrowing limit, for the other policies.
	for i, q := range s.File.Queues {
		entry := s.entryOf(q.Name)
		isLifted := entry != nil && slices.ContainsFunc(lifted, func(c *clauses.Clause) bool { return c.Name == entry.Name })
		if isLifted && s.sawQueue(entry) && q.BorrowingLimit != nil {
			e.set("null", "queues[%d].borrowingLimit", i)
		}
	}
	return lifted
}

// realLimits returns those of an entry as the cluster has them. Beside a log, the entry lacks the GPUs that services hold.
func (s *Setup) realLimits(entry *clauses.Clause, key string) clauses.Limits {
	limits := entry.Limits(key)
	held := s.File.ServiceQuota(strings.TrimPrefix(entry.Name, "root."))
	limits[topology.GPU].N += int64(math.Round(held * topology.Milli))
	return limits
}

// quantities returns limits as Kubernetes writes them, by resource. cpu is the scheduler's name for CPUs.
func (s *Setup) quantities(limits clauses.Limits, cpu string) object {
	names := [topology.NumResources]string{topology.GPU: s.gpuResource(), topology.CPU: cpu, topology.Memory: "memory", topology.Pods: "pods"}
	amounts := object{}
	for r, l := range limits {
		n, suffix := l.N, ""
		switch r := topology.Resource(r); {
		case !l.Set:
			continue
		case r == topology.Memory && n%topology.GiB == 0:
			n, suffix = n/topology.GiB, "Gi"
		case r == topology.Memory || r == topology.Pods:
		case n%topology.Milli == 0:
			n /= topology.Milli
		default:
			suffix = "m"
		}
		amounts[names[r]] = strconv.FormatInt(n, 10) + suffix
	}
	return amounts
}

// sayUnseenLimits gives the removal of limits in words, for queues that the cluster may not have.
func sayUnseenLimits(do, undo Instructions, limit string, queues []string) {
	if queues == nil {
		return
	}
	do.Say("No import has seen these queues, so there are no commands for them. To get some, advise on the\n"+
		"scenario of `gangplan cluster import`. Write down %s of what each name stands for, and remove it:", limit)
	for _, name := range queues {
		do.Say("  %q", name)
	}
	undo.Say("Set %s to the values that you wrote down.", limit)
}

// object is a Kubernetes object, or a part of one.
type object map[string]any

func (o object) String() string { return tableprint.MustMarshal(o) }
