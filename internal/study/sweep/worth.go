package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// A gain is a change of the scheduler that beats the setup before it, on the same nodes.
type gain struct {
	name, rival string // the chosen policy and the one that it replaces; both are "" for the recommendation

	after  *ranking.Candidate
	before *Setup
}

// gain returns the recommendation, or else the chosen policy. It is nil if no number of nodes equals it: for a trade-off,
// and for delays that rest on a gang which holds GPUs for days.
func (r *Review) gain() *gain {
	var g gain
	switch recommended := r.recommended(); {
	case r.sizeAxes() == nil, r.grid.Refusal != nil, r.lengthened() != nil:
		return nil
	case recommended != nil:
		g = gain{after: recommended, before: r.Base}
	case r.rival != nil && r.rival.Agrees(r.Chosen, r.Except(r.Policy())...):
		g = gain{name: r.Policy().Label(r.Chosen), rival: r.Policy().Label(r.rival), after: &r.Chosen.Candidate, before: r.rival}
	default:
		return nil
	}

	if !g.after.Beats(&g.before.Candidate) || slices.ContainsFunc(r.sizesFrom(g.before), (*Setup).RestsOnHold) {
		return nil
	}
	return &g
}

// finerSizes returns the nodes of a sweep that adds today's size, or narrows a wide or open worth, or nil. They include the
// sizes that have been run.
func (r *Review) finerSizes() []int {
	axes := r.sizeAxes()
	if len(axes) != 1 {
		return nil
	}
	d := axes[0]
	countsNodes := d.Sets(matrix.NodesPath) && r.grid.Axes[d.Index].Numbers != nil
	if r.steps == nil || !countsNodes || len(r.targets) > 0 {
		return nil
	}

	base := d.size(r.Base)
	var more []int
	if g := r.gain(); d.today < 0 && r.grid.Today != nil {
		more = []int{int(math.Round(r.grid.Today.GPUs * float64(base) / float64(r.Base.gpus())))}
	} else if g != nil && answer.LeadingCause(r.check()) == nil {
		more = lists.Map(r.worth(g, bothDelays...).narrowing(), func(added int) int { return base + added })
	}

	known := lists.Map(r.line(r.Base, d), d.size)
	all := lists.Distinct(slices.Concat(known, more))
	if len(all) == len(known) {
		return nil
	}
	return slices.Sorted(slices.Values(all))
}

// narrowing returns a few sizes within the bounds, or beyond an open one.
func (n Need) narrowing() []int {
	if n.AtMost == 0 {
		return []int{(3*n.MoreThan + 1) / 2, 2 * n.MoreThan, 3 * n.MoreThan}
	}
	width := n.AtMost - n.MoreThan
	return []int{n.MoreThan + width/4, n.MoreThan + width/2, n.MoreThan + 3*width/4}
}

// sizesFrom returns a setup and its larger sizes.
func (sp *Space) sizesFrom(s *Setup) []*Setup {
	axes := sp.sizeAxes()
	line := sp.sizesOf(s)
	return lists.Filter(line[slices.Index(line, s):], func(other *Setup) bool { return axes.covers(other, s) })
}

// worth bounds the nodes that the setup before a gain would have to add to match some of its delays.
func (sp *Space) worth(g *gain, delays ...string) Need {
	axes := sp.sizeAxes()
	need, enough := sp.needOf(sp.sizesFrom(g.before)[1:], behind(g.after, delays...))
	need.MoreThan = max(0, need.MoreThan-axes.size(g.before))
	need.AtMost = max(0, need.AtMost-axes.size(g.before))
	if need.nodes != "" {
		need.nodes, _ = axes.added(g.before, enough, "more ")
	}
	return need
}

// worthRemark measures the gain in nodes, or is "". It must not give a scheduler the credit for packing.
func (r briefing) worthRemark() string {
	g := r.gain()
	if g == nil {
		return ""
	}
	words := answer.Statement{Sentences: answer.Figures.Of(r.worthSentences(g)...)}
	if words.Sentences == nil {
		return ""
	}

	if g.rival != "" && r.packedRivalKeepsUp() {
		words.Sentences = append(words.Sentences, answer.Reservation.Of("Packing alone may give the same gain.")...)
	}
	if g.after.LeadsByGuess(&g.before.Candidate) { // more nodes do not remove stalls, so a guess can make the count arbitrarily large
		words.Premises = []string{"your jobs use the network as guessed"}
	}
	return words.String()
}

// packedRivalKeepsUp reports whether the rival has a packed row that the chosen setup does not beat.
func (r briefing) packedRivalKeepsUp() bool {
	packed := r.rival.Packed()
	return packed != nil && !r.Chosen.Beats(packed)
}

// worthSentences say so if the work delay catches up sooner, lest a buyer take one delay for the other.
func (r briefing) worthSentences(g *gain) []string {
	if len(r.sizesFrom(g.before)) == 1 {
		return []string{r.sparedSentence(g)}
	}

	both, work := r.worth(g, bothDelays...), r.worth(g, metrics.WorkDelay)
	switch {
	case !behind(g.after, metrics.WorkDelay)(g.before):
		return []string{g.shortens(jobDelay.Title, both), "The work delay does not fall."}
	case both != work:
		return []string{g.shortens(jobDelay.Title, both), fmt.Sprintf("The work delay falls %s.", work.asAddedNodes())}
	}
	return []string{g.shortens("delays", both)}
}

// shortens is the sentence on the worth of a gain for some delays.
func (g *gain) shortens(delays string, worth Need) string {
	if g.rival == "" {
		return fmt.Sprintf("The recommended changes shorten the %s %s.", delays, worth.asAddedNodes())
	}
	return fmt.Sprintf("Moving from %s to %s shortens the %s %s.", g.rival, g.name, delays, worth.asAddedNodes())
}

// asAddedNodes compares a gain with a purchase, as in "as much as 5 or 6 more nodes would".
func (n Need) asAddedNodes() string {
	more := func(count int) string { return text.Count(count, "more "+n.Unit) }
	least := text.Number(float64(n.MoreThan+1), 0)
	switch {
	case n.AtMost == 0:
		return fmt.Sprintf("further than %s would", more(n.MoreThan))
	case n.MoreThan == 0 || n.nodes != "":
		return fmt.Sprintf("no further than %s would", cmp.Or(n.nodes, more(n.AtMost)))
	case n.AtMost == n.MoreThan+1:
		return fmt.Sprintf("as much as %s would", more(n.AtMost))
	case n.AtMost == n.MoreThan+2:
		return fmt.Sprintf("as much as %s or %s would", least, more(n.AtMost))
	}
	return fmt.Sprintf("as much as %s to %s would", least, more(n.AtMost))
}

// sparedSentence serves a sweep without a larger size. It is "" unless the gain has run on the smaller ones.
func (r briefing) sparedSentence(g *gain) string {
	after := r.SetupOf(g.after)
	if after == nil || len(r.sizesOf(after)) == 1 {
		return ""
	}

	need, _ := r.needOf(r.sizesOf(after), behind(&g.before.Candidate, bothDelays...))
	size := r.sizeAxes().phrase(g.before)
	if g.rival == "" {
		return fmt.Sprintf("With the recommended changes, it takes %s to keep the delays of %s.", need, size)
	}
	return text.Sentence(fmt.Sprintf("%s needs %s for the delays that %s has on %s", g.name, need, g.rival, size))
}
