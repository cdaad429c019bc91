package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/decide"
	"github.com/gangplan/gangplan/topology"
)

// offersWithHeadroom adds the question's headroom to a choice that buys an offer. Its nodes may have other GPUs than today's, so
// the headroom is a share of all GPUs, weighted by their speeds. It goes to the lots that the choice buys, in their proportions
// and in whole units.
//
// A large unit may bring the headroom with it. likeToday shows that: it is the size that suffices with today's kind of node, or
// nil. The result is nil if no cluster that the log supports holds in a busier month, as in forBusierMonth.
func (s *search) offersWithHeadroom(chosen Lots, likeToday *Point) (Lots, error) {
	const rounding = 1e-9
	q := s.q
	needed := q.weightedGPUs(chosen)
	if today := chosen.ofToday(); likeToday != nil && len(today) == 1 {
		today[0].Nodes = likeToday.Nodes()
		needed = min(needed, max(q.weightedGPUs(today), q.weightedGPUs(q.withoutLastUnits(chosen))))
	}

	// 1. Add the share of the headroom.
	lots := chosen
	for q.weightedGPUs(lots) < float64(needed*(1+q.Headroom))-rounding {
		lots = q.withNextUnit(lots, chosen)
	}
	if !s.supportsLots(lots) {
		return nil, nil
	}
	if q.Headroom == 0 {
		return lots, nil
	}

	// 2. Add further units while those miss the targets in a busier month.
	ladder := []Lots{lots}
	for {
		lots = q.withNextUnit(lots, chosen)
		if q.weightedGPUs(lots) > float64(needed*q.mostFactor())+rounding || !s.supportsLots(lots) {
			break
		}
		ladder = append(ladder, lots)
	}
	at, err := decide.Least(0, decide.Doubling(0, len(ladder)-1), func(at int) (bool, error) {
		return s.holdsWhenBusier(ladder[at].nodes(), Premise{choice: &Choice{Owned: ladder[at]}})
	})
	if at == decide.None {
		return nil, unlessInvalid(err)
	}
	return ladder[at], nil
}

// withNextUnit returns a copy of some lots with one more unit, of the bought lot that has grown least beyond a choice.
func (q *Question) withNextUnit(lots, chosen Lots) Lots {
	growth := func(i int) float64 { return float64(lots[i].added()) / float64(chosen[i].added()) }
	next := -1
	for i := range chosen {
		if chosen[i].added() > 0 && (next < 0 || growth(i) < growth(next)) {
			next = i
		}
	}

	more := slices.Clone(lots)
	_, unit := q.nodeOf(lots[next])
	more[next].Nodes += unit
	return more
}

func (s *search) supportsLots(lots Lots) bool {
	var milli int64
	for _, l := range lots {
		gpus, _ := s.q.nodeOf(l)
		milli += int64(l.Nodes*gpus) * topology.Milli
	}
	return s.supportsGPUs(milli, s.q.given)
}

// withoutLastUnits takes one unit from each lot that is bought. A cheapest purchase needs more than what is left.
func (q *Question) withoutLastUnits(chosen Lots) Lots {
	lots := slices.Clone(chosen)
	for i := range lots {
		if _, unit := q.nodeOf(lots[i]); lots[i].added() > 0 {
			lots[i].Nodes -= unit
		}
	}
	return lots
}

// ofToday returns a copy of the lots of which the site has nodes.
func (lots Lots) ofToday() Lots { return lists.Filter(lots, func(l Lot) bool { return l.Today > 0 }) }

// weightedGPUs counts the GPUs of some lots in those of the model on which the durations were measured.
func (q *Question) weightedGPUs(lots Lots) (sum float64) {
	for _, l := range lots {
		gpus, _ := q.nodeOf(l)
		sum += float64(float64(l.Nodes*gpus) * q.catalogue.speedOf(l.GPUModel))
	}
	return sum
}

// nodeOf returns the GPUs of one node of a lot, and the number of its nodes that are sold together.
func (q *Question) nodeOf(l Lot) (gpus, unit int) {
	if l.IsOffer {
		offer := lists.Find(q.catalogue.offers, func(o *file.Offer) bool { return o.Name == l.Name })
		return offer.GPUs, offer.Unit()
	}
	return lists.Find(q.kinds, func(k *clusters.Kind) bool { return k.Name == l.Name }).GPUs, 1
}
