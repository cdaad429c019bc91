package manifests

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/topology"
)

// This file decides which flavors select a node that comes from no dump, and so lacks the cluster's labels.

// A pool is the nodes that some flavors select.
type pool struct {
	flavors []string
	labels  map[string]string
	quota   int64 // milli-GPU

	models []string // the stated models of the nodes that it selects
}

func hasQuota(p *pool) bool { return p.quota > 0 }

// poolGuesses has what the nodes themselves did not settle.
type poolGuesses struct {
	dividesByQuota bool
	byName         []string // the flavors whose name alone gives their model
	withoutFlavor  []string // the stated models that no flavor selects
}

// poolsOf returns the pools of the flavors that cover GPUs, and the name of that resource.
func poolsOf(d *kube.Dump) (pools []*pool, gpu string) {
	var groups []kube.ResourceGroup
	for i := range d.Queues {
		groups = append(groups, d.Queues[i].T.Spec.ResourceGroups...)
	}
	for i := range d.Cohorts {
		groups = append(groups, d.Cohorts[i].T.Spec.ResourceGroups...)
	}
	quotas := map[string]int64{} // by flavor
	for _, g := range groups {
		for _, f := range g.Flavors {
			for _, r := range lists.Filter(f.Resources, func(r kube.ResourceQuota) bool { return labels.IsGPU(r.Name) }) {
				milli, _ := kube.Quantity(topology.CPU, r.NominalQuota)
				quotas[f.Name] += milli
				gpu = max(gpu, r.Name) // any choice that does not depend on the order
			}
		}
	}

	byLabels := map[string]*pool{}
	for i := range d.Flavors {
		f := &d.Flavors[i]
		quota, coversGPUs := quotas[f.Name]
		if !coversGPUs {
			continue
		}
		key := fmt.Sprint(f.T.Spec.NodeLabels)
		p := cmp.Or(byLabels[key], &pool{labels: f.T.Spec.NodeLabels})
		p.flavors = append(p.flavors, f.Name)
		p.quota += quota
		byLabels[key] = p
	}
	pools = lists.Map(slices.Sorted(maps.Keys(byLabels)), func(key string) *pool { return byLabels[key] })
	return pools, gpu
}

// labelsOfPools returns the labels of its pool for each node.
func labelsOfPools(nodes []topology.Node, pools []*pool) (ofNodes []map[string]string, guesses poolGuesses) {
	// 1. Each pool gets the stated models that it selects.
	guesses.byName = joinModels(pools, statedModels(nodes))

	// 2. Nodes that can be in the same pools are of one kind.
	possible := make([][]*pool, len(nodes))
	for i := range nodes {
		possible[i] = poolsFor(&nodes[i], pools)
	}
	addPoolsWithoutNodes(nodes, possible, pools)
	kindOf := func(node int) string {
		positions := lists.Map(possible[node], func(p *pool) int { return slices.Index(pools, p) })
		return fmt.Sprint(nodes[node].GPUModel, positions)
	}
	all := lists.Order(len(nodes), func(node int) int { return node })

	// 3. The nodes of a kind are divided among its pools by their quota.
	ofNodes = make([]map[string]string, len(nodes))
	for _, kind := range lists.GroupBy(all, kindOf) {
		first, own := &nodes[kind[0]], possible[kind[0]]
		for i, node := range kind {
			ofNodes[node] = poolAt(own, (float64(i)+0.5)/float64(len(kind)))
		}
		if first.Model >= 0 && len(own) > 1 {
			guesses.dividesByQuota = true
		}
		if hasStatedModel(first) && len(own) == 0 && len(pools) > 0 {
			guesses.withoutFlavor = lists.AppendNew(guesses.withoutFlavor, first.GPUModel)
		}
	}
	return ofNodes, guesses
}

func hasStatedModel(n *topology.Node) bool {
	return n.Model >= 0 && n.GPUModel != topology.UnnamedModel
}

func statedModels(nodes []topology.Node) (models []string) {
	for i := range nodes {
		if hasStatedModel(&nodes[i]) {
			models = lists.AppendNew(models, nodes[i].GPUModel)
		}
	}
	return models
}

// product returns the value of the label by which a pool selects a GPU model, or "" if it has no well-known one.
func (p *pool) product() string {
	valuesOf := func(keys []string) []string { return lists.Map(keys, func(key string) string { return p.labels[key] }) }
	ofInstance := lists.Filter(valuesOf(labels.OfInstanceGPU), hardware.NamesModel)
	return cmp.Or(slices.Concat(valuesOf(labels.OfGPUModel), ofInstance)...)
}

// joinModels sets the models of the pools. It returns the flavors whose labels name none, but whose own name does.
func joinModels(pools []*pool, stated []string) (byName []string) {
	join := func(of []*pool, namesOf func(*pool) []string) {
		all := slices.Concat(lists.Map(of, namesOf)...)
		for _, p := range of {
			for _, name := range namesOf(p) {
				p.models = append(p.models, hardware.SameModelsAmong(name, all, stated)...)
			}
		}
	}

	// A site may write the model under a key of its own, but a well-known key decides alone.
	withProduct := lists.Filter(pools, func(p *pool) bool { return p.product() != "" })
	join(withProduct, func(p *pool) []string { return []string{p.product()} })
	others := lists.Filter(pools, func(p *pool) bool { return p.product() == "" && len(p.labels) > 0 })
	join(others, func(p *pool) []string { return slices.Collect(maps.Values(p.labels)) })

	// A flavor that selects a machine type or a node group is usually called after its model.
	unjoined := lists.Filter(others, func(p *pool) bool { return p.models == nil })
	join(unjoined, func(p *pool) []string { return p.flavors })
	for _, p := range unjoined {
		if p.models != nil {
			byName = append(byName, p.flavors...)
		}
	}
	return byName
}

// poolsFor returns the pools that a node can be in.
func poolsFor(n *topology.Node, pools []*pool) []*pool {
	// 1. The node's own labels say most.
	selecting := lists.Filter(pools, func(p *pool) bool { return p.selects(n) })
	if selecting != nil {
		return selecting[:1] // the node needs no further label, so any of them serves
	}
	pools = lists.Filter(pools, func(p *pool) bool { return !p.contradicts(n) })

	// 2. A node with a stated model belongs to the flavors of that model.
	ofModel := lists.Filter(pools, func(p *pool) bool { return slices.Contains(p.models, n.GPUModel) })
	if ofModel != nil {
		return preferQuota(ofModel)
	}

	// 3. If it has none, it is in no flavor of another model, and neither is a node without GPUs.
	pools = lists.Filter(pools, hasQuota)
	if n.GPUModel != topology.UnnamedModel {
		return lists.Filter(pools, (*pool).takesAnyModel)
	}

	// 4. The nodes of an unknown model go to the flavors that have no others.
	empty := lists.Filter(pools, func(p *pool) bool { return p.models == nil })
	if empty != nil {
		return empty
	}
	return pools
}

// addPoolsWithoutNodes lets a flavor of no model, such as one for spot instances, share the nodes with GPUs if it would have
// none. Its jobs did run somewhere. possible has the pools of each node.
func addPoolsWithoutNodes(nodes []topology.Node, possible [][]*pool, pools []*pool) {
	for _, p := range pools {
		hasNodes := false
		for i := range nodes {
			hasNodes = hasNodes || nodes[i].Model >= 0 && (slices.Contains(possible[i], p) || p.selects(&nodes[i]))
		}
		needsLabels := hasQuota(p) && len(p.labels) > 0
		if hasNodes || !needsLabels || !p.takesAnyModel() {
			continue
		}

		for i := range nodes {
			if nodes[i].Model >= 0 && !p.contradicts(&nodes[i]) {
				possible[i] = append(possible[i], p)
			}
		}
	}
}

func (p *pool) takesAnyModel() bool { return p.models == nil && p.product() == "" }

// selects reports whether a pool has labels, and a node has them all.
func (p *pool) selects(n *topology.Node) bool {
	flavor := topology.Flavor{Labels: p.labels}
	return len(p.labels) > 0 && flavor.Has(n)
}

// contradicts reports whether a node has another value for one of the pool's labels.
func (p *pool) contradicts(n *topology.Node) bool {
	for key, value := range p.labels {
		own, has := n.Labels[key]
		if has && own != value {
			return true
		}
	}
	return false
}

// preferQuota leaves out the pools without quota, unless none has any. A change may give such a pool its first quota.
func preferQuota(pools []*pool) []*pool {
	if slices.ContainsFunc(pools, hasQuota) {
		return lists.Filter(pools, hasQuota)
	}
	return pools
}

// poolAt divides the range from 0 to 1 among the pools by their quota, and returns the labels at a position.
func poolAt(pools []*pool, position float64) map[string]string {
	weightOf := func(p *pool) int64 { return max(1, p.quota) }
	rest := position * float64(lists.Sum(lists.Map(pools, weightOf)))
	for _, p := range pools {
		rest -= float64(weightOf(p))
		if rest < 0 {
			return p.labels
		}
	}
	return nil
}

func (g *poolGuesses) notes() (notes notice.List) {
	if g.withoutFlavor != nil {
		models := text.Few(slices.Sorted(slices.Values(g.withoutFlavor)), maxListed)
		notes.Add(notice.Doubt("model-without-flavor", "no flavor is known to select the nodes of %s", models).
			WithRemedy(": ", "write their gpuModel as the flavor's label has it, or give --nodes the output of kubectl get nodes -o json"))
	}
	if g.byName != nil {
		flavors := text.Few(slices.Sorted(slices.Values(g.byName)), maxListed)
		notes.Add(notice.Warning("nodes-by-flavor-name", "a flavor that is called after a GPU model selects the nodes of that model (%s)", flavors))
	}
	if g.dividesByQuota {
		notes.Add(notice.Warning("nodes-by-quota", "the nodes are divided among today's flavors in proportion to their GPU quota"))
	}
	return notes
}
