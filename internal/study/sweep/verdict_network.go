package sweep

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// onGuessedRoutes is the condition of fewer uplinks. Collisions slow the jobs even at 1:1, and so can hide what fewer uplinks cost.
const onGuessedRoutes = "This holds only if your network hashes its routes, as most Ethernet does, which gangplan has guessed. " +
	"For InfiniBand, repeat the sweep with --set fabric.flows=0."

// decideNetwork finds the slowest network that is enough, under the chosen policy and under its rival.
func (r judging) decideNetwork(v *Verdict, d *Dimension, line []*Setup) {
	if f := rank(line, d); f.Outcome == ranking.Unranked {
		r.rankings = append(r.rankings, f)
		v.Sentence = unranked(f, d, line)
		return
	}

	good, worse := d.divideNetworks(line)
	v.quoted = slices.Concat(good[:min(1, len(good))], good[max(0, len(good)-1):], worse[:min(1, len(worse))])
	v.Best = lists.Map(slices.DeleteFunc(slices.Clone(line), d.worseNetwork(line)), d.value)
	if d.fastestFirst(line) != nil && good != nil {
		v.Chosen = d.value(good[len(good)-1])
	}

	sentences := r.networkSentences(d, line, answer.Decision)
	if other := r.lineOfRival(d); len(other) > 1 {
		r.cited = append(r.cited, other...)
		sentences = append(sentences, r.networkSentences(d, other, answer.Reservation)...)
	}
	if len(good) > 1 && d.isRatio() && r.scenario.Guesses(file.FlowsField) {
		sentences = append(sentences, answer.Reservation.Of(onGuessedRoutes)...)
	}
	v.state(answer.Statement{Sentences: sentences})
}

// networkSentences answers for the policy of a line. The first sentence has the role.
func (r judging) networkSentences(d *Dimension, line []*Setup, role answer.Role) []answer.Sentence {
	return slices.Concat(
		role.Of(text.Sentence(r.under(line[0])+d.networkClause(line))),
		answer.Figures.Of(r.networkLoss(d, line)),
		answer.Reservation.Of(r.networkException(d, line)),
	)
}

// networkException names the worst other setup of a policy in which the slowest network that is enough on a line is not, or is "".
// Nodes and network are bought together, and the waits of a full cluster hide what slow uplinks cost on a larger one.
func (r judging) networkException(d *Dimension, line []*Setup) string {
	good, _ := d.divideNetworks(line)
	if len(good) < 2 {
		return ""
	}

	slowest := good[len(good)-1]
	held := lists.Filter(r.Dimensions, func(other *Dimension) bool { return other == d || other.IsPolicy() })
	exceptions := lists.Filter(r.Setups, func(s *Setup) bool {
		if !s.Agrees(slowest, held...) {
			return false
		}
		enough, _ := d.divideNetworks(r.line(s, d))
		return len(enough) > 0 && !slices.Contains(enough, s)
	})
	if len(exceptions) == 0 {
		return ""
	}

	worst := slices.MaxFunc(exceptions, byOutcome)
	enough, _ := d.divideNetworks(r.line(worst, d))
	differing := lists.Filter(r.Dimensions, func(other *Dimension) bool { return !worst.Agrees(slowest, other) })
	return fmt.Sprintf("With %s, however, you need %s.", describeInSentence(worst, differing), d.Phrase(enough[len(enough)-1]))
}

// lineOfRival returns the setups of the rival policy along a dimension, or nil without another policy. Among steps, the
// rival is topology, which keeps jobs off the uplinks.
func (r judging) lineOfRival(d *Dimension) []*Setup {
	if r.Policy() == nil {
		return nil
	}
	for _, s := range r.line(r.Chosen, r.Policy()) {
		isTopology := r.steps != nil && s.Step() == metrics.TopologyStep
		if isTopology || r.rival != nil && s.Agrees(r.rival, r.Policy()) {
			return r.line(s, d)
		}
	}
	return nil
}

// fastestFirst orders setups by the speed of their network. It returns nil if the values have no known order.
func (d *Dimension) fastestFirst(line []*Setup) []*Setup {
	switch {
	case d.isRatio():
		return line
	case d.setsNumber("GBps"), d.setsNumber("Gbps"), d.setsNumber("efficiency"):
		line = slices.Clone(line)
		slices.Reverse(line)
		return line
	}
	return nil
}

// worseNetwork returns the test against the best. If the values have an order, that is the fastest, so that no slower one wins
// by chance. Replays that overlap do not show a far longer delay to be safe.
func (d *Dimension) worseNetwork(line []*Setup) func(*Setup) bool {
	best := slices.MinFunc(line, byOutcome)
	if ordered := d.fastestFirst(line); ordered != nil {
		best = ordered[0]
	}
	return func(s *Setup) bool {
		return s.Fault != "" || best.Beats(&s.Candidate) || best.HasFarLowerMean(&s.Candidate)
	}
}

// divideNetworks returns those that are enough, and the others. None is enough that is slower than a worse one.
func (d *Dimension) divideNetworks(line []*Setup) (good, worse []*Setup) {
	isWorse := d.worseNetwork(line)
	ordered := d.fastestFirst(line)
	if ordered == nil {
		sorted := slices.SortedFunc(slices.Values(line), byOutcome)
		return slices.DeleteFunc(slices.Clone(sorted), isWorse), lists.Filter(sorted, isWorse)
	}

	for i, s := range ordered {
		if isWorse(s) {
			return good, ordered[i:]
		}
		good = append(good, s)
	}
	return good, nil
}

func (d *Dimension) networkClause(line []*Setup) string {
	good, worse := d.divideNetworks(line)
	switch {
	case good == nil:
		return worse[0].FaultClause() + " even with " + d.Phrase(worse[0])
	case len(good) > 1 && d.isRatio():
		return fmt.Sprintf("%s do as well as %s", d.Phrase(good[len(good)-1]), d.Label(good[0]))
	case len(good) > 1:
		return fmt.Sprintf("%s %s does as well as %s", d.Title, text.Alternatives(lists.Map(good[1:], d.Label)), d.Label(good[0]))
	}
	return "you need " + d.Phrase(good[0])
}

// networkLoss is the sentence on the first network that is not enough. It is "" if all are, or none.
func (r judging) networkLoss(d *Dimension, line []*Setup) string {
	good, worse := d.divideNetworks(line)
	if len(good) == 0 || len(worse) == 0 {
		return ""
	}

	best, next := good[0], worse[0]
	if next.Fault != "" {
		return text.Sentence(r.under(next) + fmt.Sprintf("%s with %s", next.FaultClause(), d.Phrase(next)))
	}

	m := WorkDelay
	if !ranking.FarApart(m.Mean(best), m.Mean(next)) {
		m = jobDelay
	}
	change := answer.Change{Before: answer.Time(m.Mean(best)), After: answer.Time(m.Mean(next))}
	return text.Sentence(r.under(next) + fmt.Sprintf("the %s %s with %s", m.Title, change, d.Phrase(next)))
}
