package clusters

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// addBought checks the offers, and appends the nodes that are bought of them to the list. Those of one
// of today's kinds are there already; see scale.
func (cluster *Cluster) addBought(list *nodeList, offers []file.Offer, flavors []file.Flavor, r *stage.Report) {
	seen := map[string]bool{}
	for i := range offers {
		offer, p := &offers[i], decode.At("offers", i)
		before := r.Errors.Len()
		checkOffer(offer, p, seen, r)
		if offer.Kind != "" {
			cluster.checkKind(offer, p.To("kind"), r)
			continue
		}
		if offer.Buy == 0 || r.Errors.Len() > before {
			continue
		}
		bought := addition{at: p, name: offer.Name + "-bought", model: offer.GPUModel, gpus: offer.GPUs, count: offer.Buy * offer.Unit()}
		bought.labels = labelsOfFlavors(flavors, likeNode(cluster.Declared, offer.GPUModel))
		if offer.Unit() > 1 {
			bought.perRack = offer.Unit()
		}
		for _, name := range cluster.addNodes(list, bought, r) {
			cluster.Bought[name] = offer
		}
		r.Assume("bought-nodes", "the cluster has %s of the offer %s, in new racks, which accept the same jobs as the node %s",
			text.Count(bought.count, "node"), offer.Name, likeNode(cluster.Declared, offer.GPUModel).Name)
	}
}

// KindsLike returns the names of the kinds whose nodes have the GPUs of an offer.
func KindsLike(offer *file.Offer, kinds []Kind) (names []string) {
	for _, k := range kinds {
		hasModel := offer.GPUModel == "" || offer.GPUModel == k.Model
		if hasModel && offer.GPUs == k.GPUs {
			names = append(names, k.Name)
		}
	}
	return names
}

func (cluster *Cluster) checkKind(offer *file.Offer, p decode.Path, r *stage.Report) {
	var names []string
	if cluster.Kinds != nil {
		names = KindsLike(offer, cluster.Kinds())
	}
	if names == nil {
		r.Fail(p, "none of today's nodes has the GPUs of this offer: remove the kind")
	} else if !slices.Contains(names, offer.Kind) {
		r.Fail(p, "no such kind of node has the GPUs of this offer: expected one of %s", text.ListAndHint(offer.Kind, names))
	}
}

// boughtByKind returns the offer of each node that is bought of today's kinds. It leaves out an offer that checkOffer
// refuses for its size.
func boughtByKind(offers []file.Offer) map[string][]*file.Offer {
	bought := map[string][]*file.Offer{}
	for i := range offers {
		o := &offers[i]
		buysSome := o.Buy > 0 && o.Buy <= limits.Nodes.Int()/o.Unit()
		if o.Kind != "" && buysSome {
			bought[o.Kind] = append(bought[o.Kind], slices.Repeat([]*file.Offer{o}, o.Buy*o.Unit())...)
		}
	}
	return bought
}

// labelsOfFlavors returns the labels that put a node into its flavors. Bought nodes keep them whatever their model,
// since no queue has quota for a model that the site does not own yet.
func labelsOfFlavors(flavors []file.Flavor, n *topology.Node) (kept map[string]string) {
	for i := range flavors {
		if flavor := (topology.Flavor{Labels: flavors[i].NodeLabels}); flavor.Has(n) {
			kept = lists.Merged(kept, flavor.Labels)
		}
	}
	copied := resized(n, 1).Labels
	maps.DeleteFunc(kept, func(key, value string) bool { return copied[key] != value })
	return kept
}

func checkOffer(offer *file.Offer, p decode.Path, seen map[string]bool, r *stage.Report) {
	const highestPrice = 1e12
	most := limits.Nodes.Int()
	r.CheckUnique(p.To("name"), "offer", offer.Name, seen)
	if offer.GPUs < 1 || offer.GPUs > topology.MaxGPUsPerHost {
		r.Fail(p.To("gpus"), "%d: expected 1 to %d GPUs for each node", offer.GPUs, topology.MaxGPUsPerHost)
	}
	if !(offer.NodeHour > 0 && offer.NodeHour <= highestPrice) {
		r.Fail(p.To("nodeHour"), "%g: expected the cost of one node for one hour, above 0", offer.NodeHour)
	}
	if offer.Unit() > most {
		r.Fail(p.To("nodes"), "%d: expected at most %d", offer.Nodes, most)
	} else if offer.Buy > most/offer.Unit() {
		r.Fail(p.To("buy"), "the cluster would have %v", limits.Nodes.Exceeded())
	}
}

// ModelOf returns the GPU model of an offer's nodes, as in the Models of a cluster.
func ModelOf(offer *file.Offer, c *topology.Cluster) string {
	like := likeNode(c, offer.GPUModel)
	switch {
	case offer.GPUModel != "":
		return offer.GPUModel
	case like.Model < 0:
		return topology.UnnamedModel
	}
	return c.Models[like.Model]
}
