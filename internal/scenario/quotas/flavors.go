package quotas

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// MaxFlavors is how many flavors fit the bit sets of the engine.
const MaxFlavors = 64

func resolveFlavors(flavors []file.Flavor, cluster *clusters.Cluster, r *stage.Report) (resolved []topology.Flavor) {
	if len(flavors) > MaxFlavors {
		r.Fail(decode.At("flavors"), "there are %d flavors, at most %d are supported", len(flavors), MaxFlavors)
		return nil
	}
	var named []string
	for i := range flavors {
		named = append(named, flavors[i].GPUModels...)
	}
	spell := cluster.ModelSpeller(named)

	seen := map[string]bool{}
	for i := range flavors {
		f, p := &flavors[i], decode.At("flavors", i)
		r.CheckUnique(p, "flavor", f.Name, seen)
		taints, problem := clusters.TaintsOf(f.NodeTaints)
		if problem != "" {
			r.Fail(p.To("nodeTaints"), "%s", problem)
		}
		for k, model := range f.GPUModels {
			if hardware.SameModelsAmong(model, named, cluster.KnownModels()) == nil {
				r.Fail(p.To("gpuModels", k), "%s: the cluster has no such GPUs%s", decode.Quote(model), text.Hint(model, cluster.Models))
			}
		}
		out := topology.Flavor{Name: f.Name, Labels: selectingLabels(f.NodeLabels, cluster.Nodes), Models: spell(f.GPUModels), Taints: taints,
			Tolerations:  clusters.TolerationsOf(p.To("tolerations"), f.Tolerations, r),
			TopologyName: f.TopologyName, TopologyLabels: f.TopologyLabels}
		if !slices.ContainsFunc(cluster.Nodes, func(n topology.Node) bool { return out.Has(&n) }) {
			r.Warn("flavor-without-nodes", "flavor %s has no nodes: jobs admitted with it are never bound", f.Name)
		}
		resolved = append(resolved, out)
	}
	return resolved
}

// selectingLabels returns the nodeLabels of a flavor, but without kubernetes.io/os=linux if some node has no operating system and
// none has another. The kubelet gives every node that label, so a node that lacks it is only a shape or an offer.
func selectingLabels(labels map[string]string, nodes []topology.Node) map[string]string {
	const os = "kubernetes.io/os"
	if labels[os] != "linux" {
		return labels
	}
	isUnlabelled := func(n topology.Node) bool { return n.Labels[os] == "" }
	runsOther := func(n topology.Node) bool { return n.Labels[os] != "" && n.Labels[os] != "linux" }
	if !slices.ContainsFunc(nodes, isUnlabelled) || slices.ContainsFunc(nodes, runsOther) {
		return labels
	}
	labels = maps.Clone(labels)
	delete(labels, os)
	return labels
}

// quotaOwner describes the queue or cohort whose limits are validated.
type quotaOwner struct {
	root  bool // it has no cohort or parent to borrow from or lend to
	queue bool // a queue lends only its own quota; a cohort also lends its children's
}

// resolveGroups reads the resource groups of a queue or cohort. No two of them may share a
// resource or a flavor.
func resolveGroups(p decode.Path, given []file.ResourceGroup, owner quotaOwner, flavors []file.Flavor, gpuResource string, r *stage.Report) (groups []quota.Group) {
	var covered [quota.Resources]bool
	used := map[int32]bool{}
	for i := range given {
		g := resolveGroup(p.To(i), &given[i], owner, used, flavors, gpuResource, r)
		for k := range covered {
			if covered[k] && g.Covers[k] {
				r.Fail(p.To(i), "%s is covered by another group too", topology.Resource(k))
			}
			covered[k] = covered[k] || g.Covers[k]
		}
		for _, e := range g.Extended {
			if slices.ContainsFunc(groups, func(o quota.Group) bool { return o.CoversExtended(e.Name) }) {
				r.Fail(p.To(i), "%s is covered by another group too", e.Name)
			}
		}
		groups = append(groups, g)
	}
	return groups
}

func resolveGroup(p decode.Path, given *file.ResourceGroup, owner quotaOwner, used map[int32]bool, flavors []file.Flavor, gpuResource string, r *stage.Report) (g quota.Group) {
	for i := range given.Flavors {
		f, p := &given.Flavors[i], p.To("flavors", i)
		index := flavorIndex(p.To("name"), f.Name, flavors, r)
		if used[index] {
			r.Fail(p.To("name"), "flavor %s has its quota already", decode.Quote(f.Name))
		}
		used[index] = true
		if owner.root {
			refuseLimits(p, "quota outside a cohort", f.BorrowingLimit, f.LendingLimit, r)
		}
		if owner.queue && f.LendingLimit != nil && exceeds(f.LendingLimit, f.Quota) {
			r.Fail(p.To("lendingLimit"), "the limit exceeds the quota")
		}
		nominal, covers := ResolveQuota(p.To("quota"), f.Quota, r)
		if i > 0 && covers != g.Covers || !slices.Equal(slices.Sorted(maps.Keys(f.Quota.Resources)), slices.Sorted(maps.Keys(given.Flavors[0].Quota.Resources))) {
			r.Fail(p.To("quota"), "expected the resources of the flavor before it: a job takes them all from one flavor")
			g.Covers = covers
			continue
		}
		g.Covers = covers
		limited := groupWithLimits(p, nominal, covers, f.BorrowingLimit, f.LendingLimit, r).Flavors[0]
		limited.Flavor = index
		g.Flavors = append(g.Flavors, limited)
		addExtendedQuota(p, &g, f.Quota, f.BorrowingLimit, f.LendingLimit, gpuResource, r)
	}
	return g
}

func flavorIndex(p decode.Path, name string, flavors []file.Flavor, r *stage.Report) int32 {
	names := lists.Map(flavors, func(f file.Flavor) string { return f.Name })
	i := slices.Index(names, name)
	if i < 0 {
		r.Fail(p, "%s: there is no such flavor%s", decode.Quote(name), text.Hint(name, names))
		return 0
	}
	return int32(i)
}

func fungibilityOf(p decode.Path, given *file.FlavorFungibility, r *stage.Report) (out quota.Fungibility) {
	if given == nil {
		return out
	}
	out.BorrowTriesNext = stage.Enum(r, p.To("whenCanBorrow"), given.WhenCanBorrow, []string{"MayStopSearch", "TryNextFlavor"}, false, true)
	out.PreemptStops = stage.Enum(r, p.To("whenCanPreempt"), given.WhenCanPreempt, []string{"TryNextFlavor", "MayStopSearch"}, false, true)
	out.LevelFirst = stage.Enum(r, p.To("preference"), given.Preference, []string{"BorrowingOverPreemption", "PreemptionOverBorrowing"}, false, true)
	return out
}

// addExtendedQuota appends the extended resources of a group's last flavor.
func addExtendedQuota(p decode.Path, g *quota.Group, nominal, borrowing, lending *file.Quota, gpuResource string, r *stage.Report) {
	amounts := file.Or(nominal, file.Quota{}).Resources
	limits := func(field string, given *file.Quota) map[string]quota.Limit {
		out := map[string]quota.Limit{}
		for _, name := range slices.Sorted(maps.Keys(file.Or(given, file.Quota{}).Resources)) {
			if _, covered := amounts[name]; !covered {
				r.Fail(p.To(field), "the limit is on %s, which the quota does not cover", name)
			}
			out[name] = quota.Max(int64(given.Resources[name]))
		}
		return out
	}
	borrow, lend := limits("borrowingLimit", borrowing), limits("lendingLimit", lending)
	for i, name := range slices.Sorted(maps.Keys(amounts)) {
		if clusters.IsBuiltIn(name) || name == gpuResource {
			r.Fail(p.To("quota", "resources", name), "expected it as gpu, cpu, memory or pods, beside resources")
		}
		if i == len(g.Extended) {
			g.Extended = append(g.Extended, quota.ExtendedQuota{Name: name})
		}
		q := quota.Quota{Nominal: int64(amounts[name]), Borrowing: borrow[name], Lending: lend[name]}
		g.Extended[i].Quota = append(g.Extended[i].Quota, q)
	}
}
