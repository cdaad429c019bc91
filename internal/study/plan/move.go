package plan

import (
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/record"
)

// moveTarget is the scheduler that a plan sets against a purchase: it admits whole gangs, packs them and keeps them close.
const moveTarget = "gang-topology"

// weighMove sizes the cluster under moveTarget, if no change of today's scheduler leads there. A site should not buy nodes
// without knowing that another scheduler would spare many. Only a log alone can be replayed under any scheduler.
func (s *steps) weighMove(ctx context.Context, p *Plan) error {
	isKubernetesOwn := slices.Contains([]string{"per-pod", "gang", moveTarget}, s.today.Policies[0].Name)
	isForbidden := slices.ContainsFunc(s.Forbid, func(name string) bool { return name == "packing" || name == gangAdmission || name == "topology" })
	isUnlikeReplay := p.Record != nil && p.Record.Match == record.Poor // it may already have what the move would gain
	if !p.buys() || isUnlikeReplay || isForbidden || !s.LogAlone || isKubernetesOwn || p.Offers != nil {
		return nil
	}
	pairs := []string{"policies", "[" + moveTarget + "]"}
	if r := s.asIs.result.Record; r != nil && s.today.Tiers() != nil {
		// The match of the backtest lacks the tiers of the targets, so what those gain would count as an error of the simulation.
		pairs = append(pairs, "record.match", file.Block(r.Stored()))
	}
	moved, err := record.With(s.site.Base, pairs...)
	if err != nil {
		return err
	}

	// One run tells whether the move saves a tenth of the cluster, and only then is it worth a search.
	decided := s.decided(p)
	fewer := max(s.today.Nodes(), decided.Needed-decided.Needed/10-1)
	tried, err := s.size(ctx, moved, sizingOthers, only(fewer))
	if err != nil {
		return err
	}
	if point := tried.at(fewer); point == nil || !point.MeetsAsSimulated() {
		return nil
	}

	found, err := s.size(ctx, moved, sizingOthers)
	if err == nil && found.need().savesMuch(decided.need(), s.today.Nodes(), false) {
		s.moved = found
	}
	return err
}

func (s *steps) moveSentences(p *Plan) []string {
	if s.moved == nil {
		return nil
	}
	return []string{"Under " + ranking.SchedulerOf(moveTarget) + ", the target would take " + purchaseOf(s.moved, p) + "."}
}
