package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

const undecidedRows notice.Code = "undecided"

// Qualify takes the notes on a ranking of the asked rows at today's point, and returns those that hold for the headline.
func (h *Headline) Qualify(notes notice.List) notice.List {
	if h.contest.packsEveryRow() {
		notes = notes.Without(packing)
	}
	if len(h.Offered()) == 1 {
		notes = notes.Without(untestedTie)
	}

	notes = h.withHoldsOfChoice(notes)

	// Who loses depends on the rows that the headline offers.
	notes = notes.Without(notice.GroupsLose, queuePays, jobsLose, nobodyLoses, undecidedRows)
	onRuns := []notice.Code{unequalWork, notice.UndoneWork, FailedByPreemption, verdictDetail, notice.EngineVerdict, notice.Overloaded}
	return slices.Concat(notes.Only(onRuns...), h.lossNotes(), h.undecidedNotes(), notes.Without(onRuns...))
}

// withHoldsOfChoice leaves the note on a job that holds idle GPUs to the long formats, unless that job runs in a row which the
// headline offers or compares with.
func (h *Headline) withHoldsOfChoice(notes notice.List) notice.List {
	c := h.contest
	rows := slices.Clone(h.Offered())
	for _, row := range []int{c.today, h.baseline, c.closest} {
		if row != NoRow {
			rows = append(rows, c.row(row))
		}
	}
	ofChoice := HoldNotes(rows, nil)

	var kept notice.List
	for _, n := range notes {
		if n.Code == notice.LongHold && !ofChoice.Contains(n) {
			kept.Add(ofChoice...)
			n = n.Weighing(notice.Background)
		}
		kept = append(kept, n)
	}
	return kept
}

// lossNotes names the groups of jobs that fare worse under an offered row than under one that the user has asked for.
func (h *Headline) lossNotes() notice.List {
	c := h.contest
	offered := &Finding{Outcome: Tie, best: h.Offered()}
	if h.trading != NoRow {
		offered.Outcome = TradeOff
	} else if len(offered.best) == 1 {
		offered.Outcome = Winner
	}

	rows := c.points[0].Rows
	for at, row := range rows {
		// Of many combinations, some are bound to favour any one group. What counts is who loses against the present one.
		isAlternative := !c.terms.AreCombinations || at == c.Rival(h.named[0])
		switch {
		case slices.Contains(offered.best, row):
			offered.all = append(offered.all, row)
		case isAlternative && row.plain == nil && !row.hasLooserRules(rows) && !row.needsNarrowUplinks(rows):
			offered.all = append(offered.all, row)
			offered.beaten = append(offered.beaten, row)
		}
	}
	if len(offered.all) == 1 {
		return nil
	}

	offered.findLosses()
	return offered.lossNotes()
}

// undecidedNotes has the flag for more replays, if an asked row is undecided.
func (h *Headline) undecidedNotes() notice.List {
	if h.undecided == nil {
		return nil
	}
	n := notice.Doubt(undecidedRows, "The replays vary too much to rank %s.", h.contest.listAtWorst(h.undecided))
	return notice.List{n.WithRemedy("; ", "%s", h.contest.moreReplays())}
}

// moreReplays proposes four times as many, which halve the error of a mean. The replays of one seed repeat its made-up jobs.
func (c *Contest) moreReplays() string {
	flag := fmt.Sprintf("--replays %d", 4*c.row(0).replaysRun())
	if len(c.row(0).Runs) > 1 {
		return "try more seeds, or " + flag
	}
	return "try " + flag
}
