package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Case is the finding for one of several settings, whose jobs may differ.
type Case struct {
	Setting string
	*Finding
}

// Tally is the conclusion of several findings: who is best with which settings.
func Tally(cases []Case) (conclusions []string) {
	byOutcome := lists.GroupBy(cases, Case.summary)
	for i, same := range byOutcome {
		if i == shownNames {
			conclusions = append(conclusions, "The other settings have "+text.Count(len(byOutcome)-i, "more outcome")+".")
			break
		}
		where := "With " + Few(lists.Map(same, func(c Case) string { return c.Setting }))
		if len(same) == len(cases) && len(cases) > 1 {
			where = fmt.Sprintf("In each of the %d settings", len(cases))
		}
		conclusions = append(conclusions, where+", "+same[0].summary()+".")
	}
	allAlike := len(cases) > 1 && len(lists.GroupBy(cases, func(c Case) string { return c.Sentences[0] })) == 1
	if allAlike && cases[0].Outcome == Unranked {
		conclusions = cases[0].decision()
	}
	return conclusions
}

// TallyNotes returns the notes of several findings: the first loss under a winner, the RunNotes of all, whose
// names tell the settings apart, and the first doubt of each other kind.
func TallyNotes(cases []Case, all []*Candidate) (notes notice.List) {
	hasLoss := func(c Case) bool {
		return len(c.Losses) > 0 && c.Outcome == Winner && c.notes.OfWeight(notice.MayReverse).Has(notice.GroupsLose)
	}
	if at := slices.IndexFunc(cases, hasLoss); at >= 0 {
		c := cases[at]
		notes.Add(notice.Doubt(notice.GroupsLose, "Under %s with %s, %s.", c.best[0].Name, c.Setting, shortLosses(c.Losses)))
	}
	notes.Add(RunNotes(all)...)
	for _, c := range cases {
		for _, n := range c.notes.OfWeight(notice.MayReverse) {
			if notes.Has(n.Code) {
				continue
			}
			if n.Code == notice.GuessedModels && len(c.all) > 1 {
				where := "With " + c.Setting + ", " // the same two compare differently in the other cases
				n.Text, n.Short = where+n.Text, where+n.Short
			}
			notes.Add(n)
		}
	}
	return notes
}

// summary gives the outcome of a comparison in a few words.
func (c Case) summary() string {
	best := text.List(slices.Sorted(slices.Values(names(c.best))))
	switch c.Outcome {
	case Winner:
		return best + " wins"
	case Tie:
		if c.hasStanding(Undecided) {
			return "the replays cannot decide between " + best
		}
		return best + " tie"
	case TradeOff:
		return best + " are each better in some respect"
	}
	if c.ineligible != nil {
		return "only " + best + " is eligible"
	}
	return "there is no ranking"
}
