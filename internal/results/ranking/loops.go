package ranking

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file has the notes on loops of evictions. Package answer gives them their place in the headline.

// The codes of the notes on loops that stay out of the headline.
const (
	loopOfOtherRow notice.Code = "loop-of-other-row"
	skippedRounds  notice.Code = "skipped-rounds"
)

// LoopCodes has the codes of all notes of this file.
var LoopCodes = []notice.Code{notice.LastingLoop, notice.ShortLoop, notice.LoopRemedy, loopOfOtherRow, skippedRounds}

// Loop returns the worst loop of evictions in any run of a candidate, or nil.
func (c *Candidate) Loop() (worst *metrics.Loop) {
	for _, r := range c.Runs {
		worst = metrics.WorseLoop(worst, r.Loop)
	}
	return worst
}

func (c *Candidate) hasLastingLoop() bool { return c.Loop().IsLasting() }

// loopsUnlike reports whether a row has a lasting loop, while another has none and finishes as much work.
func (c *Candidate) loopsUnlike(rows []*Candidate) bool {
	isAlternative := func(other *Candidate) bool { return !other.hasLastingLoop() && !other.leavesMoreUndoneThan(c) }
	return c.hasLastingLoop() && slices.ContainsFunc(rows, isAlternative)
}

// LoopNotes returns the notes on the loop of the setup that an answer would advise. A lasting loop stops that answer. The opening,
// such as "under Kueue, ", may be "". The remedy is nil if the command has not searched for one.
func LoopNotes(opening string, loop *metrics.Loop, remedy *metrics.LoopRemedy) notice.List {
	if !loop.IsNotable() {
		return nil
	}
	fact := notice.Doubt(notice.ShortLoop, "%s", loopSentence(opening, loop))
	if loop.IsLasting() {
		fact.Code, fact.Weight = notice.LastingLoop, notice.StopsAnswer
	}

	switch {
	case remedy == nil:
		return notice.List{fact, notice.Doubt(notice.LoopRemedy, "To find a setting that ends the loop, replay that setup alone with gangplan run.")}
	case remedy.Action == "":
		return notice.List{fact, notice.Doubt(notice.LoopRemedy, "None of the settings that gangplan tried ends the loop.")}
	}
	return notice.List{fact,
		notice.Doubt(notice.LoopRemedy, "To end the loop, %s.", remedy.Action),
		notice.Doubt(notice.LoopRemedy, "A replay with that setting has no such loop%s.", effectOfRemedy(remedy)),
		notice.Doubt(notice.LoopRemedy, "In return, %s.", remedy.Cost)}
}

// effectOfRemedy returns a colon and a clause on those delays that are known, or "".
func effectOfRemedy(r *metrics.LoopRemedy) string {
	switch (metrics.Delays{}) {
	case r.After:
		return ""
	case r.Before:
		return ": " + delaysClause(r.After)
	}
	return ": " + effect(r.Before, r.After)
}

// endingLoopPays reports whether the only advice is to end a loop, and that clearly shortens the delays. It accepts nil.
func endingLoopPays(r *metrics.Recommendation) bool {
	if !r.EndsLoop() {
		return false
	}
	before, after := r.LoopRemedy.Before.MeanSeconds(), r.LoopRemedy.After.MeanSeconds()
	return before-after > metrics.SlackSeconds && FarApart(before, after)
}

// EndedLoopNotes returns the notes on a lasting loop that today's setup has, and that the advised one lacks. The condition names the
// advised setup, as "if you pack pods" or "under Volcano" does.
func EndedLoopNotes(loop *metrics.Loop, condition string) notice.List {
	return notice.List{
		notice.Doubt(notice.LastingLoop, "%s", loopSentence("under today's settings, ", loop)),
		notice.Doubt(notice.LoopRemedy, "No replay has such a loop %s.", condition),
	}
}

func loopSentence(opening string, loop *metrics.Loop) string {
	return text.Sentence(opening + LoopClause(loop))
}

// LoopClause names the jobs of a notable loop, and says how long they stand still.
func LoopClause(loop *metrics.Loop) string {
	if loop.InLaterReplay {
		return "in the worst replay, " + standstill(loop)
	}
	return standstill(loop)
}

func standstill(loop *metrics.Loop) string {
	ids, length := Few(lists.Map(loop.Jobs, text.OneLine)), tableprint.Rounded(loop.Seconds)
	switch isOne := len(loop.Jobs) == 1; {
	case loop.IsEndless && isOne:
		return fmt.Sprintf("job %s never finishes, because it is caught in a loop of evictions", ids)
	case loop.IsEndless:
		return fmt.Sprintf("jobs %s never finish, because they are caught in a loop of evictions", ids)
	case isOne:
		return fmt.Sprintf("job %s stands still for up to %s, because it is caught in a loop of evictions", ids, length)
	}
	return fmt.Sprintf("jobs %s stand still for up to %s, because they are caught in a loop of evictions", ids, length)
}

// LoopNotesAmong returns the notes on the loops of a table. advised is the row that the answer speaks for, and has the remedy.
// today is the row that the site runs, or nil.
func LoopNotesAmong(rows []*Candidate, advised, today *Candidate, remedy *metrics.LoopRemedy) notice.List {
	// 1. The headline names the loop of the advised row, or else today's.
	opening := ""
	if isTodaysRow := advised == today && advised.Step() != ""; len(rows) > 1 && !isTodaysRow {
		opening = advised.openingOfRow() + ", "
	}
	notes := LoopNotes(opening, advised.Loop(), remedy)
	told := []*metrics.Run{advised.Runs[0]}
	if today != nil && !advised.hasLastingLoop() && today.hasLastingLoop() {
		condition := advised.under()
		if advised.Step() != "" || advised.IsRecommendedRow {
			condition = "with the recommended changes"
		}
		notes, told = EndedLoopNotes(today.Loop(), condition), append(told, today.Runs[0])
	}

	// 2. A caveat names one other row with a lasting loop, which may look good in the table. If the advised row has such a loop,
	// the reader has been warned already.
	other := slices.IndexFunc(rows, func(c *Candidate) bool { return c.hasLastingLoop() && !slices.Contains(told, c.Runs[0]) })
	if other >= 0 && !notes.Has(notice.LastingLoop) {
		c := rows[other]
		fact := loopSentence(c.openingOfRow()+", ", c.Loop())
		notes.Add(notice.Doubt(loopOfOtherRow, "%s gangplan recommends no setup with such a loop.", fact))
	}
	return append(notes, SkippedRoundNotes(lists.Map(rows, (*Candidate).Loop)...)...)
}

// SkippedRoundNotes says that the counts of a table are too low, if the engine has skipped rounds of one of some loops. Each may be nil.
func SkippedRoundNotes(loops ...*metrics.Loop) notice.List {
	skipped := lists.Filter(loops, func(l *metrics.Loop) bool { return l != nil && l.SkippedSeconds > 0 })
	if skipped == nil {
		return nil
	}
	n := notice.Warning(skippedRounds, "gangplan simulated only some rounds of the loop of evictions, so the real numbers of requeues and preemptions are higher.")
	if slices.ContainsFunc(skipped, (*metrics.Loop).IsNotable) {
		n.Weight = notice.MayReverse
	}
	return notice.List{n}
}

// loopNotes has those of a comparison without steps. Any of its best rows may be the advised one.
func (f *Finding) loopNotes() notice.List {
	if f.all == nil {
		return nil
	}
	best := f.best
	if best == nil { // nothing is advised, so the loop of any row may lead
		best = f.all
	}
	advised := best[max(0, slices.IndexFunc(best, (*Candidate).hasLastingLoop))]

	var today *Candidate
	if at := todayAmong(f.all); at != NoRow {
		today = f.all[at]
	}
	return LoopNotesAmong(f.all, advised, today, advised.setup().LoopRemedy)
}

// loopNotes has those of the steps. The recommendation has the remedy, unless the runs have none.
func (s *Steps) loopNotes() notice.List {
	remedy := s.Recommended.setup().LoopRemedy
	if s.Recommendation != nil {
		remedy = s.Recommendation.LoopRemedy
	}
	rows := lists.Filter(s.Rows(), func(c *Candidate) bool { return !s.isOtherScheduler(c) })
	return LoopNotesAmong(rows, s.Recommended, s.All[0], remedy)
}
