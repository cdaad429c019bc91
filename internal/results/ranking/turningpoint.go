package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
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

// whenTopologyPays words the turning point. It returns "" without probes.
func (s *Steps) whenTopologyPays() string {
	probes := s.Probes()
	recommendsTopology := slices.Contains(s.Recommendation.Changes, string(metrics.TopologyStep))
	agreesWithProbes := recommendsTopology == (s.All[s.Enough].Step() == metrics.TopologyStep) // they have the steps alone
	if len(probes) == 0 || !agreesWithProbes {
		return ""
	}
	guess, turn := s.facts().GuessedUplinks.Oversubscription, s.turningPoint()
	doubtful := lists.Find(probes, func(p *metrics.Probe) bool { return p.MayPay })
	last, enough := s.All[len(s.All)-1], s.All[s.Enough]
	now := compared(last, enough).WorkDelay
	mayPayNow := now == Neither && last.hasLessMeanDelay(enough)
	switch {
	case turn == 0 && now == B:
		return text.Sentence("topology harms: " + changeOf(metrics.WorkDelay, enough, last))
	case mayPayNow && turn > guess:
		return "Topology may already pay at the assumed " + ratioText(guess) + " uplinks, and clearly does at " + ratioText(turn) + "."
	case mayPayNow:
		return "Topology may pay at the assumed " + ratioText(guess) + " uplinks, but the replays overlap."
	case turn == 0 && doubtful != nil:
		return "Topology may pay at " + ratioText(doubtful.Oversubscription) + " uplinks; yours are assumed to be " + ratioText(guess) + "."
	case turn == 0:
		return "Topology adds no clear gain, even with " + ratioText(probes[len(probes)-1].Oversubscription) + " uplinks."
	case turn == 1:
		return "Topology pays even with 1:1 uplinks."
	case turn == guess:
		return "Topology starts to pay at about " + ratioText(turn) + " uplinks, which yours are assumed to be."
	}
	return "Topology starts to pay at about " + ratioText(turn) + " uplinks; yours are assumed to be " + ratioText(guess) + "."
}

// uplinkRemedy asks for the ratio if the answer turns on it.
func (s *Steps) uplinkRemedy() []string {
	if s.whenTopologyPays() == "" || s.turningPoint() <= 1 {
		return nil
	}
	return []string{"State your uplinks with --set " + s.facts().GuessedUplinks.Field + "=N."}
}

func ratioText(ratio float64) string { return tableprint.Decimal(ratio) + ":1" }
