package ranking

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// A Headline has the rows and points of a contest that an answer speaks of. headline_words.go has its sentences.
type Headline struct {
	contest *Contest
	quoted  *judgedPoint

	named      []int // the leader and the level rows; the first is the one to advise
	level      []int // of combinations, which are only counted
	undecided  []int // of those that the user has asked for
	trading    int   // the best row that is a trade-off, or NoRow
	unfinished []int // not behind by their delays, but they leave more work undone
	aside      []int // the other rows that are not behind, which only Also names
	baseline   int   // NoRow if no row is behind

	lacksBest bool  // every row loses at some point, so that named has only the favourite
	turn      *turn // may be nil
}

// A turn is two points, at one of which a row keeps up and at the other of which it is behind.
type turn struct {
	row             int
	keepsUp, behind *judgedPoint
}

// Headline decides what an answer says of the contest.
func (c *Contest) Headline() *Headline {
	h := &Headline{contest: c, quoted: c.quotedPoint(), trading: NoRow}

	// 1. Take the rows that are nowhere behind. Without any, take the favourite, and quote a point at which it leads.
	best := c.Best()
	if best == nil {
		h.lacksBest = true
		best = []int{c.favourite()}
		h.quoted = c.pointLedBy(best[0])
	}

	// 2. Find the row that the reader most likely has, against which the figures are set.
	h.baseline = c.baselineAt(h.quoted)
	h.divide(best)

	// 3. Say where the result turns, if the points lie on one line. In one replay of a log, that point would mostly be chance.
	if !h.hasException() && !c.hasSeveralAxes() && !c.isOneReplayOfLog() {
		h.turn = c.mainTurn()
	}
	return h
}

// pointLedBy returns the nearest at which a row keeps up and another is behind, or else the nearest at which it keeps up.
func (c *Contest) pointLedBy(row int) *judgedPoint {
	showsGain := func(p *judgedPoint) bool { return p.keepsUp(row) && slices.ContainsFunc(c.order, p.isDefeated) }
	keepsUp := func(p *judgedPoint) bool { return p.keepsUp(row) }
	return cmp.Or(c.firstPoint(showsGain), c.firstPoint(keepsUp), c.points[0])
}

// divide gives each of the best rows its place in the answer. The first is their leader.
func (h *Headline) divide(best []int) {
	c := h.contest
	offered := []int{best[0]}
	var trading []int
	for _, row := range best[1:] {
		switch standing := c.standing(row); {
		case standing != Trades && c.pointWithMoreUndone(row) != nil:
			h.unfinished = append(h.unfinished, row)
		case standing.keepsUp() && !c.needsOperator(row):
			offered = append(offered, row)
		case standing == Undecided && !c.isPacked(row):
			h.undecided = append(h.undecided, row)
		case standing == Trades:
			trading = append(trading, row)
		default:
			h.aside = append(h.aside, row)
		}
	}

	// A row that nobody has asked for, and that needs an operator, does not open the choice.
	opensChoice := func(row int) bool { return !c.isPacked(row) || !c.needsOperator(row) }
	if slices.ContainsFunc(trading, opensChoice) {
		h.trading = slices.MinFunc(trading, func(a, b int) int { return byAddedWait(c.row(a), c.row(b)) })
	} else {
		h.aside = append(h.aside, trading...)
	}

	// Of a policy and its packed row, the plain one suffices if it beats the baseline too.
	h.named = lists.Filter(offered, func(row int) bool {
		plain := c.plainRowOf(row)
		return !slices.Contains(offered, plain) || h.beatsBaseline(row) && !h.beatsBaseline(plain)
	})

	// Of several combinations, one is named. Best has put the one with the cheapest changes first.
	if c.terms.AreCombinations {
		h.named, h.level = h.named[:1:1], h.named[1:]
	}
	h.putAdvisedFirst()
}

// putAdvisedFirst chooses among the named rows. Their scores differ by chance, and so the leaders of a run and of a sweep of one
// site may differ. The advised row has the cheapest changes among those that beat the baseline.
func (h *Headline) putAdvisedFirst() {
	gaining := lists.Filter(h.named, func(row int) bool { return h.baseline == NoRow || h.beatsBaseline(row) })
	if h.IsOpen() || gaining == nil {
		return
	}

	advised := h.contest.withCheapestChanges(gaining[0], gaining)
	h.named = lists.Distinct(append([]int{advised}, h.named...))
}

func (h *Headline) beatsBaseline(row int) bool {
	return h.baseline != NoRow && beats(h.quoted.Rows[row], h.quoted.Rows[h.baseline])
}

// isTie reports whether all rows are level, and none has a drawback. A row that wins only with the guessed uplinks does not count.
func (h *Headline) isTie() bool {
	c := h.contest
	contenders := lists.Filter(c.order, func(row int) bool { return !c.row(row).needsNarrowUplinks(c.points[0].Rows) })
	hasOtherRows := h.IsOpen() || h.unfinished != nil || h.aside != nil || len(c.Best()) < len(contenders)
	return !hasOtherRows && len(h.named) > 1
}

// baselineAt returns the first of these that is behind: the starting row, per-pod, and the nearest other. It may be NoRow.
func (c *Contest) baselineAt(p *judgedPoint) int {
	behind := c.behindAt(p)
	asked := lists.Filter(behind, func(row int) bool { return !c.isPacked(row) })
	starting := lists.Filter(asked, func(row int) bool { return row == c.startingRow() })
	perPod := lists.Filter(asked, func(row int) bool { return c.row(row).Label() == "per-pod" })
	return slices.Concat(starting, perPod, asked, behind, []int{NoRow})[0]
}

// startingRow returns the row that the site most likely has: today's, or else the one that matches the log. It may be NoRow.
func (c *Contest) startingRow() int {
	if c.today != NoRow {
		return c.today
	}
	return c.closest
}

// Matching returns the contest with the row whose replay matches the log, at a site whose scheduler is not known. There is none
// after a poor match, which says nothing on what the site runs. check may be nil.
func (c *Contest) Matching(check *metrics.LogCheck) *Contest {
	if c.today != NoRow || !check.BearsOutLog() {
		return c
	}

	matching := lists.Filter(c.order, func(row int) bool { return !c.isPacked(row) && SchedulerOf(c.row(row).Label()) == check.Scheduler })
	if len(matching) != 1 { // several rows of one scheduler differ in settings, which the check does not name
		return c
	}
	own := *c
	own.closest = matching[0]
	return &own
}

// behindAt returns the rows that the leader of a point defeats, the nearest first.
func (c *Contest) behindAt(p *judgedPoint) []int {
	behind := lists.Filter(c.order, p.isDefeated)
	slices.SortStableFunc(behind, func(a, b int) int {
		return cmp.Or(byStanding(p.standing(a), p.standing(b)), byScore(p.Rows[a], p.Rows[b]))
	})
	return behind
}

func (c *Contest) isOneReplayOfLog() bool {
	runs := c.row(0).Runs
	return len(runs) == 1 && runs[0].Log != nil && runs[0].RanOnce()
}

// mainTurn returns the turn of today's row, or else of the best row that has one, or nil.
func (c *Contest) mainTurn() *turn {
	todays := lists.Filter(c.order, func(row int) bool { return row == c.today })
	for _, row := range slices.Concat(todays, c.order) {
		if t := c.turnOf(row); t != nil {
			return t
		}
	}
	return nil
}

// turnOf returns the closest two points between which a row falls behind, or nil.
func (c *Contest) turnOf(row int) (closest *turn) {
	behind := lists.Filter(c.points, func(p *judgedPoint) bool { return p.isDefeated(row) || p.leavesMoreUndone(row) })
	keepsUp := lists.Filter(c.points, func(p *judgedPoint) bool {
		hasDrawback := p.Rows[row].needsOperator() || p.leavesMoreUndone(row)
		return p.standing(row) == Leads || p.standing(row) == Level && !hasDrawback
	})

	for _, from := range keepsUp {
		for _, to := range behind {
			if closest == nil || from.Distance(&to.Point) < closest.keepsUp.Distance(&closest.behind.Point) {
				closest = &turn{row, from, to}
			}
		}
	}
	return closest
}

// rowToUse returns the one row that a headline with a winner says to use or keep. It is NoRow if several are as good, and none
// is cheaper or today's.
func (h *Headline) rowToUse() int {
	c := h.contest
	cheapest := cheapestOf(lists.Map(h.named, func(row int) *Candidate { return h.quoted.Rows[row] }))

	switch {
	case h.IsOpen():
		return NoRow
	case cheapest != nil:
		return slices.Index(h.quoted.Rows, cheapest)
	case slices.Contains(h.named, c.today):
		return c.today
	case h.isTie() || c.rangeOf(h.named) != "":
		return NoRow
	}
	return h.named[0]
}

// advisedRow returns the one row that the first sentence advises: the winner, or else the row that is best today. It is NoRow
// if that sentence advises several rows, or none.
func (h *Headline) advisedRow() int {
	if h.lacksBest && h.contest.terms.BeginsAtToday {
		return h.named[0]
	}
	return h.rowToUse()
}

// Choice returns the one row that the first sentence advises, at today's point. It is nil if there is none.
func (h *Headline) Choice() *Candidate {
	if row := h.advisedRow(); row != NoRow {
		return h.contest.row(row)
	}
	return nil
}

// AdvisesTopology reports whether the first sentence prefers topology to a row without it, at a site that is not known to run it.
func (h *Headline) AdvisesTopology() bool {
	c, row := h.contest, h.advisedRow()
	if h.lacksBest { // the favourite is the best choice overall
		row = h.named[0]
	}
	hasOtherPolicy := c.firstRow(func(other int) bool { return !c.row(other).usesTopology() }) != NoRow
	return row != NoRow && c.addsTopology(row) && hasOtherPolicy
}

// restsOnGuessedNetwork reports whether guessed traffic gives every named row its lead over the baseline or the nearest loser.
func (h *Headline) restsOnGuessedNetwork() bool {
	losesByGuess := func(p *judgedPoint, loser int) bool {
		return !slices.ContainsFunc(h.named, func(row int) bool { return !p.Rows[row].leadsByPlacement(p.Rows[loser]) })
	}
	turn := cmp.Or(h.turn, h.contest.mainTurn()) // it decides the choice even if the headline does not name it
	switch {
	case h.baseline == NoRow:
		return false
	case turn != nil && losesByGuess(turn.behind, turn.row):
		return true
	}
	return losesByGuess(h.quoted, h.baseline) || losesByGuess(h.quoted, h.contest.behindAt(h.quoted)[0])
}

// leadsByPlacement reports whether guessed traffic slows a row less than another, by enough to explain a lead. Stalled hours
// alone do not show that, since they differ by chance between policies that place their jobs alike.
func (c *Candidate) leadsByPlacement(other *Candidate) bool {
	own, isKnown := Slowdown.Of(c)
	others, _ := Slowdown.Of(other)
	isSlowedLess := isKnown && own < others && DifferByATenth(own-1, others-1)
	return other.setup().GuessedModels && isSlowedLess && (DifferByATenth(own, others) || c.LeadsByGuess(other))
}

// Offered returns the rows among which the headline lets the reader choose, at today's point.
func (h *Headline) Offered() []*Candidate {
	rows := slices.Concat(h.named, h.undecided)
	if h.contest.terms.AreCombinations { // the headline only counts the others
		rows = slices.Clone(h.named)
	}
	if h.trading != NoRow {
		rows = append(rows, h.trading)
	}
	return lists.Map(rows, h.contest.row)
}

// IsOpen reports whether the headline has no winner.
func (h *Headline) IsOpen() bool { return h.lacksBest || h.undecided != nil || h.trading != NoRow }

// Advised returns the rows that the headline says to use, at today's point. It is nil if there is no winner.
func (h *Headline) Advised() []*Candidate {
	if h.IsOpen() {
		return nil
	}
	return lists.Map(h.named, h.contest.row)
}
