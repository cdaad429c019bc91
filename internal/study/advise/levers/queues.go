package levers

import (
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// sharing is what it takes for all queues to borrow each other's unused quota without limits.
type sharing struct {
	root    string   // the cohort that then holds all queues
	queues  []string // that join it
	cohorts []string // that get it as their parent
}

// shareQuota adds the overrides by which the scenario's queues share their quota.
func (e *Edit) shareQuota(f *file.File) (s sharing) {
	if len(f.Queues) < 2 {
		return s
	}
	roots := rootCohorts(f)
	s.root = unusedCohortName(f)
	if len(roots) == 1 {
		s.root = roots[0]
	}
	for i := range f.Queues {
		q := &f.Queues[i]
		if q.Cohort == "" && !file.NeedsNoCohort(q, f.Queues) {
			e.set(strconv.Quote(s.root), "queues[%d].cohort", i)
			s.queues = append(s.queues, q.Name)
		}
		e.removeLimits(i, q)
	}
	if cohorts := f.CohortsWithNew(s.root); len(roots) == 0 && cohorts != nil {
		e.set(file.Inline(cohorts), "cohorts")
	}
	if len(roots) > 1 {
		s.cohorts = roots
		e.setParents(f, roots, s.root)
	}
	return s
}

// limitUnlimitedQueues gives the first queue that has the whole cluster only the GPUs that no other queue has, and any further
// one none. Otherwise the cohort would lend GPUs that do not exist, and Kueue would admit gangs that find no nodes.
func (e *Edit) limitUnlimitedQueues(s *Setup) (instructions []string) {
	if len(s.File.Queues) < 2 {
		return nil
	}

	rest := s.UnassignedGPUs()
	for i, q := range s.File.Queues {
		if q.Quota != nil || q.ResourceGroups != nil || file.NeedsNoCohort(&q, s.File.Queues) {
			continue
		}
		gpus := strconv.FormatFloat(float64(rest)/topology.Milli, 'f', -1, 64)
		e.set("{gpu: "+gpus+"}", "queues[%d].quota", i)
		instructions = append(instructions, "Give the queue "+q.Name+" a GPU quota of "+gpus+", which is what the other quotas leave of the cluster.")
		rest = 0
	}
	return instructions
}

// rootCohorts returns the cohorts without a parent that have queues below them.
func rootCohorts(f *file.File) (roots []string) {
	parents := map[string]string{}
	for _, c := range f.Cohorts {
		parents[c.Name] = c.Parent
	}
	for _, q := range f.Queues {
		root := q.SharingCohort()
		for parents[root] != "" {
			root = parents[root]
		}
		if root != "" && !slices.Contains(roots, root) {
			roots = append(roots, root)
		}
	}
	return roots
}

func unusedCohortName(f *file.File) string {
	name := "shared"
	taken := func() bool {
		return slices.ContainsFunc(f.Queues, func(q file.Queue) bool { return q.Cohort == name || q.Name == name }) ||
			slices.ContainsFunc(f.Cohorts, func(c file.Cohort) bool { return c.Name == name || c.Parent == name })
	}
	for taken() {
		name += "-all"
	}
	return name
}

// setParents replaces the list of cohorts, because an override cannot add an entry to it.
func (e *Edit) setParents(f *file.File, roots []string, parent string) {
	cohorts := slices.Clone(f.Cohorts)
	for _, root := range roots {
		at := slices.IndexFunc(cohorts, func(c file.Cohort) bool { return c.Name == root })
		if at < 0 {
			at, cohorts = len(cohorts), append(cohorts, file.Cohort{Name: root})
		}
		cohorts[at].Parent = parent
	}
	e.set(file.Inline(cohorts), "cohorts")
}

// removeLimits lifts the borrowing and lending limits of the i-th queue, except for its bans.
func (e *Edit) removeLimits(i int, q *file.Queue) {
	remove := func(path string, quota, borrowing, lending *file.Quota) {
		switch bans := bansIn(quota, borrowing); {
		case len(resourcesIn(bans, "gpu")) == len(resourcesIn(borrowing, "gpu")):
		case bans == nil:
			e.set("null", "queues[%d].%sborrowingLimit", i, path)
		default:
			e.set(file.Inline(bans), "queues[%d].%sborrowingLimit", i, path)
		}
		if lending != nil {
			e.set("null", "queues[%d].%slendingLimit", i, path)
		}
	}
	remove("", q.Quota, q.BorrowingLimit, q.LendingLimit)
	for g, group := range q.ResourceGroups {
		for k, f := range group.Flavors {
			remove("resourceGroups["+strconv.Itoa(g)+"].flavors["+strconv.Itoa(k)+"].", f.Quota, f.BorrowingLimit, f.LendingLimit)
		}
	}
}

// reclaimQuota adds the overrides by which every queue of a cohort reclaims, and returns those that did not.
func (e *Edit) reclaimQuota(f *file.File) (queues []string) {
	for i, q := range f.Queues {
		reclaims := q.Preemption != nil && q.Preemption.ReclaimWithinCohort == "Any"
		if len(f.Queues) > 1 && q.SharingCohort() != "" && !reclaims {
			e.set("Any", "queues[%d].preemption.reclaimWithinCohort", i)
			queues = append(queues, q.Name)
		}
	}
	return queues
}

const (
	borrowingText = "Let every queue borrow the quota that the others do not use."
	reclaimText   = "Let a queue take its quota back by evicting the jobs that borrowed it."
	reclaimCaveat = "An evicted job loses its progress since its last checkpoint, and must be able to start again."
)

// orNil returns the edit if it changes something, and otherwise nil.
func (e *Edit) orNil() *Edit {
	if len(e.Sets) == 0 {
		return nil
	}
	return e
}
