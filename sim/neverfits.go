package sim

import (
	"cmp"
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// whyNever returns the detail of the verdict NeverFits. A cause other than size goes first.
func (e *Engine) whyNever(j int32) string {
	jb := &e.jobs[j]
	if e.policy.Readiness && e.tx.Stopped(j) {
		return "its queue " + e.template(j).Queue + " is stopped"
	}
	if members := e.template(j).MinMember; e.lacksQuorum(j) && members > jb.slots {
		return fmt.Sprintf("gang needs %d pods but the job has only %d", members, jb.slots)
	} else if e.lacksQuorum(j) {
		return fmt.Sprintf("dependency cycle: gang needs %d pods but only %d can exist before it is ready", members, e.initialPods(j))
	}
	why := ""
	for i := range e.template(j).PodSets {
		ps := &e.template(j).PodSets[i]
		if e.policy.Readiness {
			why = cmp.Or(why, e.uncovered(ps, jb.queue))
		} else if e.fewestAtOnce(jb.setBase+int32(i)) == 0 {
			continue // the job can finish without these pods
		}
		why = cmp.Or(why, e.unmatched(ps))
		if e.policy.Readiness {
			why = cmp.Or(why, e.withoutFlavor(&e.sets[jb.setBase+int32(i)], ps, jb.queue))
		}
		why = cmp.Or(why, e.untolerated(ps))
	}
	switch {
	case why != "":
		return why
	case !e.fitsEmpty(j):
		return e.whyTooLarge(j)
	case e.exceedsUserLimit(j):
		return e.describeUserLimit(j)
	case e.exceedsResourceQuota(j):
		return "its pods together exceed the ResourceQuota of its queue " + e.quota.Name(jb.queue)
	}
	return cmp.Or(e.diagnose(j), e.whyNeverBound(j), "the scheduler would not admit it even on the empty cluster")
}

// gangBinder is a Binder with rules for whole jobs. WhyNeverBound names the one by which a job cannot
// start even on the empty cluster, or returns "".
type gangBinder interface {
	WhyNeverBound(v View, job int32) string
}

func (e *Engine) whyNeverBound(j int32) string {
	if b, ok := e.policy.Binder.(gangBinder); ok {
		return b.WhyNeverBound(e.tx.View, j)
	}
	return ""
}

// withdrawNeverFits corrects the verdict on a job that finishes. Admitter.CanEver may rest on a greedy
// search, which can fail on the empty cluster and succeed on a busy one.
func (e *Engine) withdrawNeverFits(j int32) {
	if !e.jobs[j].neverFits {
		return
	}
	e.jobs[j].neverFits = false
	e.findings = slices.DeleteFunc(e.findings, func(f Finding) bool { return f.Kind == NeverFits && f.Jobs[0] == j })
}

func (e *Engine) anyNode(has func(n *topology.Node) bool) bool {
	for n := range e.cfg.Cluster.Nodes {
		if has(&e.cfg.Cluster.Nodes[n]) {
			return true
		}
	}
	return false
}

// unmatched names a label or a resource of a PodSet that no node has.
func (e *Engine) unmatched(ps *workloads.PodSet) string {
	for i, r := range ps.NodeSelector {
		if !e.anyNode(func(n *topology.Node) bool { return topology.MatchAll(ps.NodeSelector[i:i+1], n.Labels) }) {
			return fmt.Sprintf("no node matches its selector %s=%s", r.Key, strings.Join(r.Values, ","))
		}
	}
	if !e.anyNode(func(n *topology.Node) bool { return ps.NodeAffinity.Allows(n.Labels) }) {
		return "no node matches its node affinity"
	}
	for _, name := range slices.Sorted(maps.Keys(ps.Extended)) {
		if !e.anyNode(func(n *topology.Node) bool { return n.Extended[name] > 0 }) {
			return "no node offers " + name
		}
	}
	return ""
}

// untolerated names a taint, if taints keep a PodSet off every node that it selects and fits.
func (e *Engine) untolerated(ps *workloads.PodSet) string {
	tolerations := slices.Clip(ps.Tolerated())
	for i := 0; e.policy.Readiness && i < len(e.cfg.Flavors); i++ {
		tolerations = append(tolerations, e.cfg.Flavors[i].Tolerations...)
	}
	var taint *topology.Taint
	if e.anyNode(func(n *topology.Node) bool {
		if !ps.Request.FitsIn(&n.Allocatable) || !topology.MatchAll(ps.NodeSelector, n.Labels) || !ps.NodeAffinity.Allows(n.Labels) {
			return false
		}
		taint = topology.Untolerated(n.Taints, tolerations)
		return taint == nil
	}) || taint == nil {
		return ""
	}
	return "every node that could hold its pods has a taint that they do not tolerate, such as " + taint.Key
}

// uncovered names a resource of a PodSet that needs quota and that the queue does not list.
func (e *Engine) uncovered(ps *workloads.PodSet, queue int32) string {
	if !e.cfg.Check.BlockUndeclared {
		return ""
	}
	const prefix = "its ClusterQueue has no quota for "
	charge := ps.Charged()
	for r := range topology.Pods {
		if charge.Request[r] > 0 && !e.cfg.Check.Excluded[r] && !e.quota.Lists(queue, int(r)) {
			return prefix + [...]string{"GPUs", "cpu", "memory"}[r]
		}
	}
	for _, name := range slices.Sorted(maps.Keys(charge.Extended)) {
		if !slices.ContainsFunc(e.quota.Groups(queue), func(g quota.Group) bool { return g.CoversExtended(name) }) {
			return prefix + name
		}
	}
	return ""
}

// withoutFlavor says why the flavors of a queue give a PodSet no nodes, or fewer than they select.
func (e *Engine) withoutFlavor(st *set, ps *workloads.PodSet, queue int32) string {
	if st.variants != nil && len(st.suited) == 0 {
		why := ""
		if e.tasByFlavor {
			why = e.whyNoTASFlavor(st, ps, queue)
		}
		return cmp.Or(why, "no flavor of its ClusterQueue suits its selector, tolerations and topology request")
	}
	for _, i := range st.suited {
		for _, f := range e.flavorsOf(st.variants[i].flavors) {
			if len(st.suited) == 1 && !e.anyNode(f.Has) {
				return fmt.Sprintf("flavor %s has no nodes", f.Name)
			}
			label := ""
			if e.tasByFlavor && e.anyNode(func(n *topology.Node) bool {
				label = missingLevelLabel(f, n)
				return label != "" && f.Has(n)
			}) {
				return fmt.Sprintf("flavor %s is too small without its nodes that lack the label %s", f.Name, label)
			}
		}
	}
	return ""
}

// whyNoTASFlavor says how the topologyNames of a queue's flavors leave a PodSet without a choice of
// flavors, or returns "".
func (w *clusterState) whyNoTASFlavor(s *set, ps *workloads.PodSet, queue int32) string {
	var with, without []string // a flavor of each group in which all have a topologyName, or none
	charge, drawsOnAny := ps.Charged(), false
	for _, g := range w.quota.Groups(queue) {
		if !w.drawsOn(&charge, &g) {
			continue
		}
		drawsOnAny = true
		name := w.cfg.Flavors[g.Flavors[0].Flavor].Name
		switch count := bits.OnesCount64(w.tasFlavors(g)); {
		case count == len(g.Flavors):
			with = append(with, name)
		case count == 0 && coversNodeResource(&g, ps):
			without = append(without, name)
		}
	}
	switch {
	case len(with) > 1 && w.oneTASFlavor:
		return fmt.Sprintf("its pods draw on the flavors %s and %s, and Kueue admits no pod with two flavors that have a topologyName", with[0], with[1])
	case len(with) > 0 && len(without) > 0:
		return fmt.Sprintf("its pods draw on the flavors %s and %s, and Kueue admits no pod if only one of them has a topologyName", with[0], without[0])
	case len(with) > 0 && s.outsideTAS:
		return fmt.Sprintf("flavor %s has a topologyName and others of its ClusterQueue have none, so its pods need a topology request", with[0])
	case !drawsOnAny:
		return "some of its pods request nothing that has quota, so they get no flavor for topology-aware scheduling"
	}
	return ""
}
