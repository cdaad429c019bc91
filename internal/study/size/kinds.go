package size

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// A Lot is some nodes of one of today's kinds, or of one offer.
type Lot struct {
	Name     string `json:"name"` // as in scale.nodes, or in offers
	IsOffer  bool   `json:"is_offer"`
	GPUModel string `json:"gpu_model"`
	Today    int    `json:"today"`
	Nodes    int    `json:"nodes"` // with today's, and without spares

	HasSlices bool `json:"has_slices,omitempty"` // the nodes offer parts of their GPUs
}

// Lots are the owned nodes of a cluster.
type Lots []Lot

func (l Lot) added() int { return l.Nodes - l.Today }

func (lots Lots) nodes() int { return lists.Sum(lists.Map(lots, func(l Lot) int { return l.Nodes })) }

// Bought returns the lots that have more nodes than today.
func (lots Lots) Bought() Lots { return lists.Filter(lots, func(l Lot) bool { return l.added() > 0 }) }

// HasOffer reports whether some nodes are those of an offer.
func (lots Lots) HasOffer() bool {
	return slices.ContainsFunc(lots, func(l Lot) bool { return l.IsOffer && l.Nodes > 0 })
}

// words names a number of the lot's nodes with their GPU model, if that has a name.
func (l Lot) words(nodes int) string {
	words, isNamed := text.Count(nodes, "node"), l.GPUModel != "" && l.GPUModel != topology.UnnamedModel
	switch {
	case l.IsOffer:
		words += " of " + l.Name
	case isNamed, l.Name != l.GPUModel:
		words += " " + clusters.OfKind(l.Name, l.GPUModel)
	}
	if isNamed && !strings.Contains(strings.ToLower(l.Name), strings.ToLower(l.GPUModel)) {
		words += " (" + l.GPUModel + ")"
	}
	if l.HasSlices {
		words += clusters.WithSlices
	}
	return words
}

// Purchase words the nodes that the lots add to today's.
func (lots Lots) Purchase() string {
	return text.List(lists.Map(lots.Bought(), func(l Lot) string {
		if l.Name == topology.UnnamedModel && lots.HasOffer() {
			return l.words(l.added()) + " like today's"
		}
		return l.words(l.added())
	}))
}

// ShortPurchase is Purchase for a title. It counts the nodes of each GPU model together, and names no host.
func (lots Lots) ShortPurchase() string {
	bought := lots.Bought()
	if lots.HasOffer() || slices.ContainsFunc(bought, func(l Lot) bool { return l.HasSlices }) {
		return lots.Purchase()
	}
	shortModel := func(l Lot) string { return hardware.ShortModel(l.GPUModel) }
	return text.List(lists.Map(lists.GroupBy(bought, shortModel), func(same []Lot) string {
		nodes := lists.Sum(lists.Map(same, Lot.added))
		if model := same[0].GPUModel; model == "" || model == topology.UnnamedModel {
			return text.Count(nodes, "node")
		}
		return text.Count(nodes, shortModel(same[0])+" node")
	}))
}

// kindsOf returns today's kinds of node, with the most GPUs first. A cluster that lists no nodes can own those of its
// first pool.
func kindsOf(s *scenario.Scenario) []clusters.Kind {
	kinds := s.KindsByGPUs()
	if kinds == nil {
		pool := &s.Parsed().Rented[0]
		model := clusters.ModelOf(&file.Offer{GPUModel: pool.GPUModel}, s.Config.Cluster)
		return []clusters.Kind{{Name: model, Model: model, GPUs: pool.GPUs, Nodes: s.Nodes()}}
	}
	return kinds
}

// adding returns the search for the fewest nodes in which further nodes are of some kinds, in an order that repeats.
// Without any, and below today's size, the kinds keep their proportions. Neither depends on the order of the node list.
func (q *Question) adding(kinds []int) *Question {
	other := *q
	other.byKind, other.further = true, kinds
	other.Build = func(i int) (*scenario.Scenario, error) { return other.withNodes(other.nodesAt(i)) }
	return &other
}

// lotsAt divides a number of nodes among the kinds. It returns nil if the search does not choose among several.
func (q *Question) lotsAt(nodes int) Lots {
	if len(q.kinds) != 1 && !q.byKind {
		return nil
	}
	lots := Lots(lists.Map(q.kinds, func(k clusters.Kind) Lot {
		return Lot{Name: k.Name, GPUModel: k.Model, HasSlices: k.HasSlices, Today: k.Nodes, Nodes: k.Nodes}
	}))
	if more := nodes - lots.nodes(); more >= 0 && len(q.further) > 0 {
		for i := range more {
			lots[q.further[i%len(q.further)]].Nodes++
		}
		return lots
	}
	for kind, count := range clusters.Divide(q.kinds, nodes) {
		lots[kind].Nodes = count
	}
	return lots
}

// owning returns the paths and values that give the scenario some lots.
func (q *Question) owning(lots Lots) (pairs []string) {
	if isToday := !slices.ContainsFunc(lots, func(l Lot) bool { return l.added() != 0 }); isToday {
		return nil
	}
	counts := map[string]int{}
	var offers []file.Offer
	for _, l := range lots {
		if !l.IsOffer {
			counts[l.Name] = l.Nodes
		} else if l.Nodes > 0 {
			offer := *lists.Find(q.catalogue.offers, func(o *file.Offer) bool { return o.Name == l.Name })
			offer.Buy = l.Nodes / offer.Unit()
			offers = append(offers, offer)
		}
	}
	pairs = q.sharing(lots)
	if offers != nil {
		pairs = append(pairs, "offers", file.Block(offers))
	}
	switch {
	case !q.evaluator.Base.Cluster.ListsNoNodes():
		return append(pairs, q.sizer.ToKinds(counts)...)
	case lots[0].Nodes == 0:
		return append(pairs, "scale.cluster", "null")
	}
	return append(pairs, "scale.cluster", strconv.Itoa(lots[0].Nodes))
}
