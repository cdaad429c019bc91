package file

import (
	"cmp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// Offer is a kind of node that can be [bought](../guides/hardware.md). `size` and `plan` find the
// cheapest purchase. The new nodes take labels, taints, partitions, and CPU and memory per GPU from
// one of today's nodes, if possible of the same GPU model.
type Offer struct {
	Name     string `yaml:"name,required"` // identifies the offer in the answer
	GPUs     int    `yaml:"gpus,required"` // of one node
	GPUModel string `yaml:"gpuModel"`      // the model of its GPUs; default: the model of today's nodes
	// sold together, as one rack; default: 1
	Nodes int `yaml:"nodes,positive" json:",omitzero"`
	// the full cost of one node for one hour, whether it works or not
	NodeHour float64 `yaml:"nodeHour,required"`
	// units that the cluster gets, to run a purchase that `size` has found; default: 0
	Buy int `yaml:"buy" json:",omitzero"`
	// the kind of today's nodes that a purchase extends as `scale.nodes` does; default: new racks
	Kind string `yaml:"kind" json:",omitzero"`
}

// Unit returns the number of nodes that are sold together.
func (o *Offer) Unit() int { return cmp.Or(o.Nodes, 1) }

// Buys reports whether an override sets the units that are bought of one offer.
func (o *Override) Buys() bool {
	return o.Field() == "offers" && strings.HasSuffix(o.Path.String(), ".buy")
}

// SpellOutPurchases turns an override of whole offers into one that buys nothing, and one for each purchase. The offers describe
// the site, whereas a purchase is a what-if. Any other override stays as it is.
func (o Override) SpellOutPurchases() []Override {
	if o.Field() != "offers" {
		return []Override{o}
	}

	var purchases []Override
	withoutPurchase := func(offer *yaml.Node) *yaml.Node {
		name, units := decode.Child(offer, "name"), decode.Child(offer, "buy")
		if name == nil || units == nil || units.Value == "0" {
			return offer
		}
		path := WithText(o.Path.Node, "offers"+namedEntry(name.Value)+".buy")
		purchases = append(purchases, Override{Value{o.Path.Origin, path}, Value{o.Value.Origin, units}})
		return withoutKey(offer, "buy")
	}

	offers := *withoutPurchase(o.Value.Node)
	if offers.Kind == yaml.SequenceNode {
		offers.Content = lists.Map(offers.Content, withoutPurchase)
	}
	return append([]Override{{o.Path, Value{o.Value.Origin, &offers}}}, purchases...)
}

func withoutKey(mapping *yaml.Node, key string) *yaml.Node {
	rest := *decode.Resolve(mapping)
	pairs := slices.Collect(slices.Chunk(rest.Content, 2))
	rest.Content = slices.Concat(slices.DeleteFunc(pairs, func(pair []*yaml.Node) bool { return pair[0].Value == key })...)
	return &rest
}
