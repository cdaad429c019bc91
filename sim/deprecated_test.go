//lint:file-ignore SA1019 this file proves that programs written with the old names compile

package sim_test

import (
	"testing"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

type oldWitness struct{ sim.Transitions }

func (oldWitness) See(sim.Sight) {}

var (
	_ sim.Witness = &oldWitness{}
	_ error       = &sim.Broken{What: "x"}
	_             = sim.Action{Do: sim.Deed(0)}
	_             = sim.Sight{Kind: sim.SightKind(sim.SawGone)}
	_             = sim.Config{Usage: sim.UsageFairness{HalfLife: 1}}
	_             = sim.Stalls{Locality: [sim.NumPlaces]ledger.Uint128{sim.PlaceNIC: {Lo: 1}}}

	_ func(*sim.Bounds) (sim.Place, bool)                      = (*sim.Bounds).Bottleneck
	_ func(sim.View, func(*sim.Leaving))                       = sim.View.EachLeaving
	_ func(sim.View) *sim.UsageFairness                        = sim.View.UsageFairness
	_ func(sim.View, sim.Plane, int32, topology.Resources)     = sim.View.Pretend
	_ func(*ledger.Ledger, int, ledger.Account) ledger.Uint128 = (*ledger.Ledger).Sum
	_ func(*ledger.Uint128, ledger.Uint128)                    = (*ledger.Uint128).Add
	_ func(int64) ledger.Uint128                               = ledger.Shl32
)

func TestDeferStoresItsReason(t *testing.T) {
	var got sim.Reason
	onPendingPod(t, func(tx *sim.Tx) {
		tx.Defer(0, sim.ReasonTopology)
		got = tx.Deferred(0)
	})
	same(t, "reason", got, sim.ReasonTopology)
}
