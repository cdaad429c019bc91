package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the headline of a sweep of policies and uplinks, which asks from which ratio topology pays.

// A topologyPair has Kueue's best row with topology and its best row without, at one point.
type topologyPair struct {
	point         *judgedPoint
	with, without *Candidate
	pays          bool
}

// topologyPairs has the widest uplinks first. It is nil unless the points differ only in that ratio, and the rows have Kueue with and
// without topology. Any other scheduler differs in more than that. It is also nil if the delays of a pair would hide work that stays undone.
//
// A guessed network does not keep topology from paying here, as it keeps topology from leading. The headline names that guess instead.
func (c *Contest) topologyPairs() (pairs []topologyPair) {
	if len(c.points) < 2 || c.points[0].Ratio == "" || c.row(0).isSetting {
		return nil
	}
	for _, p := range slices.SortedFunc(slices.Values(c.points), func(a, b *judgedPoint) int { return a.Place[0] - b.Place[0] }) {
		fair := lists.Filter(p.Rows, func(row *Candidate) bool {
			return row.isKueue() && !row.hasLooserRules(p.Rows) && !slices.Contains(p.Faulty, row.Runs[0])
		})
		fair = lists.Filter(fair, func(row *Candidate) bool { return !slices.ContainsFunc(fair, row.leavesMoreUndoneThan) })
		with, without := lists.Filter(fair, (*Candidate).usesTopology), lists.Filter(fair, func(row *Candidate) bool { return !row.usesTopology() })
		if with == nil || without == nil {
			return nil
		}

		pair := topologyPair{point: p, with: slices.MinFunc(with, byScore), without: slices.MinFunc(without, byScore)}
		pair.pays = !slices.ContainsFunc(without, func(row *Candidate) bool { return !row.standingAgainst(pair.with).loses() })
		pairs = append(pairs, pair)
	}
	return pairs
}

// onTopology writes the whole headline.
func (w *headlineWriter) onTopology(opening string, pairs []topologyPair) {
	// 1. The figures are work delays, unless topology pays somewhere by the job delay alone.
	t := &answer.Topology{Metric: metrics.WorkDelay}
	if slices.ContainsFunc(pairs, func(p topologyPair) bool { return p.pays && compared(p.with, p.without).WorkDelay != A }) {
		t.Metric, w.QuotesJobDelay = metrics.JobDelay, true
	}
	for _, p := range pairs {
		side := func(row *Candidate) answer.Network {
			return answer.Network{Name: p.point.Name, Scheduler: row.Name, Seconds: row.Amount(t.Metric)}
		}
		t.Ratios = append(t.Ratios, answer.TopologyRatio{Ratio: p.point.Ratio, With: side(p.with), Without: side(p.without), Pays: p.pays})
	}
	w.Topology, w.Sentences = t, answer.Decision.OfClause(opening+t.Verdict())

	for _, quoted := range t.Quoted() {
		p := pairs[slices.Index(t.Ratios, quoted)]
		w.Rows = append(w.Rows, p.with, p.without)
		w.say(fmt.Sprintf("%s%s %s, against %s %s", p.point.where(), statement(t.Metric, p.with), p.with.under(), quote(p.without, t.Metric), p.without.under()))
	}
	if t.Listed(true) != "" && t.Listed(false) != "" {
		w.say(fmt.Sprintf("at %s uplinks, topology is not clearly better", t.Listed(false)))
	}

	if gap := t.Gap(); gap != "" {
		w.say(gap)
	}

	// 2. The whole contest has chosen the recommended row, at today's ratio or else at the first.
	c, setup := w.contest, pairs[0].with.setup()
	if row := w.advisedRow(); row != NoRow {
		own := c.points[0]
		w.cite(own, row)
		pays := pairs[slices.IndexFunc(pairs, func(p topologyPair) bool { return p.point == own })].pays
		switch hasTopology := c.row(row).usesTopology(); {
		case hasTopology && !pays && !w.lacksBest:
			t.Advice = text.Sentence("if you want one scheduler for all these uplinks, " + c.actionOf(row))
		case !hasTopology && pays:
			t.Advice = text.Sentence("until you have stated your network, " + c.actionOf(row))
		default:
			t.Advice = text.Sentence(own.where() + c.actionOf(row))
		}
		w.Sentences = append(w.Sentences, answer.Alternative.Of(t.Advice)...)
	}

	// 3. Of the two guesses about the network, the routes are the one that a user can look up.
	switch {
	case setup.GuessedFlows:
		t.GuessesRoutes = true
		w.Premises = []string{"your network hashes its routes, as most Ethernet does"}
		if t.Ratios[0].Pays { // otherwise the verdict on the uplinks names the flag
			remedy := fmt.Sprintf("To state your network, give --set fabric.flows=%d for Ethernet, or 0 for InfiniBand.", setup.Flows)
			w.Sentences = append(w.Sentences, answer.Remedy.Of(remedy)...)
		}
	case setup.GuessedModels:
		w.Premises = []string{"your jobs use the network as guessed"}
	}
}
