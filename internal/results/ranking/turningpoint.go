package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Rival is a row of a comparison of policies that does without topology.
type Rival struct {
	Label    string // of its policy
	IsPacked bool   // it is the row in which that policy packs pods
}

// RivalOfTopology returns the row without topology that has the lowest score, or nil if all eligible rows have topology.
func RivalOfTopology(f *Finding) *Rival {
	rows := lists.Filter(WithPackedRows(f, f.all), func(c *Candidate) bool { return !c.usesTopology() })
	if len(rows) == 0 {
		return nil
	}
	best := slices.MinFunc(rows, byScore)
	if best.plain != nil {
		return &Rival{Label: best.plain.Label(), IsPacked: true}
	}
	return &Rival{Label: best.Label()}
}

// hasTopologyForGangs reports whether the last step adds topology, and some job has several pods for it to place.
func (s *Steps) hasTopologyForGangs() bool {
	return s.All[len(s.All)-1].Step() == metrics.TopologyStep && s.Facts().HasGangs
}

// advisesTopology reports whether that is among the recommended changes.
func (s *Steps) advisesTopology() bool {
	if !s.NeedsChange() {
		return false
	}
	r := s.Recommendation
	return slices.Contains(r.Changes, topology) || installsKueue(r.Policy, r.Changes) && slices.Contains(r.Changes, locality)
}

// TopologyPaysAtRatio reports whether it would win if the user stated the ratio that the racks have in the scenario. That would
// remove any guessed flows, so a win that needs them does not count.
func (s *Steps) TopologyPaysAtRatio() bool {
	if s.Recommendation != nil && s.Recommendation.NarrowUplinks != nil {
		return s.Recommendation.NarrowUplinks.Flows == 0
	}
	return s.advisesTopology()
}

// NeedsProbes reports whether the uplinks decide on topology. They do not if it is advised although it avoids hardly any stall.
func (s *Steps) NeedsProbes() bool {
	if !s.hasTopologyForGangs() || !s.advisesTopology() {
		return s.hasTopologyForGangs()
	}
	before, last := s.All[len(s.All)-2], s.All[len(s.All)-1]
	avoidsStalls := before.stalledHours()-last.stalledHours() > leastStallShare*before.Amount(submittedWork)
	return avoidsStalls || before.Amount("allreduce_slowdown.mean") >= 1+leastShare
}

// Probes returns the runs with other uplinks than the guessed ones, in the order in which they were made.
func (s *Steps) Probes() []metrics.Probe { return s.Facts().Probes }

// turningPoint returns the lowest ratio with which topology pays, or 0 if there is none. The steps must have probes.
func (s *Steps) turningPoint() (ratio float64) {
	if s.TopologyPaysAtRatio() {
		ratio = s.Facts().GuessedUplinks.Oversubscription
	}
	for _, p := range s.Probes() {
		if p.Pays {
			ratio = p.Oversubscription
		}
	}
	return ratio
}

// whenTopologyPays is a sentence on the turning point, without its full stop. It is "" without probes.
func (s *Steps) whenTopologyPays() string {
	probes := s.Probes()
	if len(probes) == 0 {
		return ""
	}

	// The headline may say that topology pays on the guessed network already. The probes then speak of another one.
	subject := "Topology-aware placement"
	if r := s.Recommendation; r != nil && r.NarrowUplinks != nil && r.NarrowUplinks.Flows > 0 {
		subject = "With adaptive routing, as on InfiniBand, topology-aware placement"
	}

	doubtful := lists.Find(probes, func(p *metrics.Probe) bool { return p.MayPay })
	switch turn := s.turningPoint(); {
	case turn > 0:
		return fmt.Sprintf("%s shortens delays if the uplinks carry about %s of that bandwidth (%s) or less", subject, shareOfBandwidth(turn), ratioText(turn))
	case doubtful != nil:
		return fmt.Sprintf("%s may shorten delays if the uplinks carry %s of that bandwidth (%s)", subject, shareOfBandwidth(doubtful.Oversubscription), ratioText(doubtful.Oversubscription))
	}
	narrowest := probes[len(probes)-1].Oversubscription
	return fmt.Sprintf("%s does not clearly shorten delays even if the uplinks carry only %s of that bandwidth (%s)", subject, shareOfBandwidth(narrowest), ratioText(narrowest))
}

// onNarrowUplinks says when topology pays, and how to state the uplinks. It is nil for nil. where names the point of a sweep
// that has the delays, with its preposition, and may be "".
func onNarrowUplinks(narrow *metrics.NarrowUplinks, where string) []answer.Sentence {
	if narrow == nil {
		return nil
	}
	if narrow.Flows > 0 {
		gain := fmt.Sprintf("If your network is ordinary Ethernet, topology does better still: with topology, %s.", delaysClause(narrow.Delays))
		if where != "" { // the headline may quote another point, with shorter delays than these
			gain = fmt.Sprintf("If your network is ordinary Ethernet, topology is the best choice %s: with topology, %s.", where, delaysClause(narrow.Delays))
		}
		return append(answer.Reservation.Of(gain, "You have not stated your network, so gangplan does not recommend topology yet."),
			answer.Sentence{Role: answer.Remedy, Code: answer.StatesNetwork, Text: fmt.Sprintf("To state that network, give --set fabric.flows=%d.", narrow.Flows)})
	}
	ratio := ratioText(narrow.Oversubscription)
	return answer.Reservation.Of(
		fmt.Sprintf("Topology pays with narrow uplinks: with the guessed %s%s, %s.", ratio, phrase(" ", where), delaysClause(narrow.Delays)),
		fmt.Sprintf("State your ratio, as in --set uplinks=%s.", ratio))
}

func ratioText(ratio float64) string { return tableprint.Decimal(ratio) + ":1" }
