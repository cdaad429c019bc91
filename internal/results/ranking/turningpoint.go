package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// hasTopologyForGangs reports whether the last step adds topology, and some job has several pods for it to place.
func (s *Steps) hasTopologyForGangs() bool {
	return s.All[len(s.All)-1].Step() == metrics.TopologyStep && s.facts().HasGangs
}

// NeedsProbes reports whether the uplinks decide on topology. They do not if it wins already, but adds too little to be needed.
func (s *Steps) NeedsProbes() bool {
	winsAlready := s.Enough < len(s.All)-1 && beats(s.All[len(s.All)-1], s.All[s.Enough])
	return s.hasTopologyForGangs() && !s.topologyOnlyFits() && !winsAlready
}

// topologyOnlyFits reports whether topology is needed, although it avoids hardly any stall. The uplinks then decide nothing.
func (s *Steps) topologyOnlyFits() bool {
	if s.All[s.Enough].Step() != metrics.TopologyStep {
		return false
	}
	before, last := s.All[s.Enough-1], s.All[s.Enough]
	avoidsFewStalls := before.stalledHours()-last.stalledHours() <= leastStallShare*before.amount(submittedWork)
	return avoidsFewStalls && before.amount("allreduce_slowdown.mean") < 1+leastShare
}

// Probes returns the runs with other uplinks than the guessed ones, in the order in which they were made.
func (s *Steps) Probes() []metrics.Probe { return s.facts().Probes }

// turningPoint returns the lowest ratio with which topology is needed, or 0 if there is none. The steps must have probes.
func (s *Steps) turningPoint() (ratio float64) {
	if s.All[s.Enough].Step() == metrics.TopologyStep {
		ratio = s.facts().GuessedUplinks.Oversubscription
	}
	for _, p := range s.Probes() {
		if p.Enough == metrics.TopologyStep {
			ratio = p.Oversubscription
		}
	}
	return ratio
}

// whenTopologyPays is a clause on the turning point. It is "" without probes, and if they disagree with the recommendation, as they
// have only the steps. They know no price of a change either, so the clause promises no recommendation.
func (s *Steps) whenTopologyPays() string {
	probes := s.Probes()
	recommendsTopology := slices.Contains(s.Recommendation.Changes, string(metrics.TopologyStep))
	if len(probes) == 0 || recommendsTopology != (s.All[s.Enough].Step() == metrics.TopologyStep) {
		return ""
	}

	doubtful := lists.Find(probes, func(p *metrics.Probe) bool { return p.MayPay })
	switch turn := s.turningPoint(); {
	case turn > 0:
		return "topology helps if they are about " + ratioText(turn) + " or slower"
	case doubtful != nil:
		return "topology may shorten the delays at " + ratioText(doubtful.Oversubscription)
	}
	return "topology does not clearly shorten the delays even at " + ratioText(probes[len(probes)-1].Oversubscription)
}

func ratioText(ratio float64) string { return tableprint.Decimal(ratio) + ":1" }
