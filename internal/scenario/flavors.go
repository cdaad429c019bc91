package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// maxFlavors is how many flavors fit the bit sets of the engine.
const maxFlavors = 64

func (r *resolver) resolveFlavors() {
	if len(r.Flavors) > maxFlavors {
		r.fail(decode.At("flavors"), "there are %d flavors, at most %d are supported", len(r.Flavors), maxFlavors)
		return
	}
	for i := range r.Flavors {
		f, p := &r.Flavors[i], decode.At("flavors", i)
		if slices.ContainsFunc(r.Flavors[:i], func(o file.Flavor) bool { return o.Name == f.Name }) {
			r.fail(p.To("name"), "%s is the name of another flavor too", decode.Quote(f.Name))
		}
		taints, problem := taintsOf(f.NodeTaints)
		if problem != "" {
			r.fail(p.To("nodeTaints"), "%s", problem)
		}
		for k, model := range f.GPUModels {
			if !slices.Contains(r.cluster.Models, model) {
				r.fail(p.To("gpuModels", k), "%s: the cluster has no such GPUs%s", decode.Quote(model), text.Hint(model, r.cluster.Models))
			}
		}
		out := topology.Flavor{Name: f.Name, Labels: f.NodeLabels, Models: f.GPUModels, Taints: taints,
			Tolerations:  r.tolerations(p.To("tolerations"), f.Tolerations),
			TopologyName: f.TopologyName, TopologyLabels: f.TopologyLabels}
		if !slices.ContainsFunc(r.cluster.Nodes, func(n topology.Node) bool { return out.Has(&n) }) {
			r.warn("flavor-without-nodes", "flavor %s has no nodes: jobs admitted with it are never bound", f.Name)
		}
		r.out.Config.Flavors = append(r.out.Config.Flavors, out)
	}
}

// quotaOwner describes the queue or cohort whose limits are validated.
type quotaOwner struct {
	root  bool // it has no cohort or parent to borrow from or lend to
	queue bool // a queue lends only its own quota; a cohort also lends its children's
}

// resolveGroups reads the resource groups of a queue or cohort. No two of them may share a
// resource or a flavor.
func (r *resolver) resolveGroups(p decode.Path, given []file.ResourceGroup, owner quotaOwner) (groups []quota.Group) {
	var covered [quota.Resources]bool
	used := map[int32]bool{}
	for i := range given {
		g := r.resolveGroup(p.To(i), &given[i], owner, used)
		for k := range covered {
			if covered[k] && g.Covers[k] {
				r.fail(p.To(i), "%s is covered by another group too", topology.Resource(k))
			}
			covered[k] = covered[k] || g.Covers[k]
		}
		for _, e := range g.Extended {
			if slices.ContainsFunc(groups, func(o quota.Group) bool { return o.CoversExtended(e.Name) }) {
				r.fail(p.To(i), "%s is covered by another group too", e.Name)
			}
		}
		groups = append(groups, g)
	}
	return groups
}

func (r *resolver) resolveGroup(p decode.Path, given *file.ResourceGroup, owner quotaOwner, used map[int32]bool) (g quota.Group) {
	for i := range given.Flavors {
		f, p := &given.Flavors[i], p.To("flavors", i)
		index := r.flavorIndex(p.To("name"), f.Name)
		if used[index] {
			r.fail(p.To("name"), "flavor %s has its quota already", decode.Quote(f.Name))
		}
		used[index] = true
		if owner.root {
			r.refuseLimits(p, "quota outside a cohort", f.BorrowingLimit, f.LendingLimit)
		}
		if owner.queue && f.LendingLimit != nil && exceeds(f.LendingLimit, f.Quota) {
			r.fail(p.To("lendingLimit"), "the limit exceeds the quota")
		}
		nominal, covers := r.resolveQuota(p.To("quota"), f.Quota)
		if i > 0 && covers != g.Covers || !slices.Equal(sortedKeys(f.Quota.Resources), sortedKeys(given.Flavors[0].Quota.Resources)) {
			r.fail(p.To("quota"), "expected the resources of the flavor before it: a job takes them all from one flavor")
			g.Covers = covers
			continue
		}
		g.Covers = covers
		limited := r.groupWithLimits(p, nominal, covers, f.BorrowingLimit, f.LendingLimit).Flavors[0]
		limited.Flavor = index
		g.Flavors = append(g.Flavors, limited)
		r.addExtendedQuota(p, &g, f.Quota, f.BorrowingLimit, f.LendingLimit)
	}
	return g
}

func (r *resolver) flavorIndex(p decode.Path, name string) int32 {
	names := make([]string, len(r.Flavors))
	for i := range r.Flavors {
		names[i] = r.Flavors[i].Name
	}
	i := slices.Index(names, name)
	if i < 0 {
		r.fail(p, "%s: there is no such flavor%s", decode.Quote(name), text.Hint(name, names))
		return 0
	}
	return int32(i)
}

func (r *resolver) fungibility(p decode.Path, given *file.FlavorFungibility) (out quota.Fungibility) {
	if given == nil {
		return out
	}
	out.BorrowTriesNext = enum(r, p.To("whenCanBorrow"), given.WhenCanBorrow, []string{"MayStopSearch", "TryNextFlavor"}, false, true)
	out.PreemptStops = enum(r, p.To("whenCanPreempt"), given.WhenCanPreempt, []string{"TryNextFlavor", "MayStopSearch"}, false, true)
	out.LevelFirst = enum(r, p.To("preference"), given.Preference, []string{"BorrowingOverPreemption", "PreemptionOverBorrowing"}, false, true)
	return out
}

// addExtendedQuota appends the extended resources of a group's last flavor.
func (r *resolver) addExtendedQuota(p decode.Path, g *quota.Group, nominal, borrowing, lending *file.Quota) {
	amounts := file.Or(nominal, file.Quota{}).Resources
	limits := func(field string, given *file.Quota) map[string]quota.Limit {
		out := map[string]quota.Limit{}
		for _, name := range sortedKeys(file.Or(given, file.Quota{}).Resources) {
			if _, covered := amounts[name]; !covered {
				r.fail(p.To(field), "the limit is on %s, which the quota does not cover", name)
			}
			out[name] = quota.Max(int64(given.Resources[name]))
		}
		return out
	}
	borrow, lend := limits("borrowingLimit", borrowing), limits("lendingLimit", lending)
	for i, name := range sortedKeys(amounts) {
		if isBuiltIn(name) || name == r.gpuResource() {
			r.fail(p.To("quota", "resources", name), "expected it as gpu, cpu, memory or pods, beside resources")
		}
		if i == len(g.Extended) {
			g.Extended = append(g.Extended, quota.ExtendedQuota{Name: name})
		}
		q := quota.Quota{Nominal: int64(amounts[name]), Borrowing: borrow[name], Lending: lend[name]}
		g.Extended[i].Quota = append(g.Extended[i].Quota, q)
	}
}
