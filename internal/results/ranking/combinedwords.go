package ranking

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// combinedRows returns the steps that the combined row has, and last Borrowing if it has that.
func (s *Steps) combinedRows() []*Candidate {
	isIncluded := func(row *Candidate) bool {
		return row != nil && slices.Contains(s.combined.step().Includes, row.Step())
	}
	return lists.Filter(append(slices.Clone(s.All[1:]), s.Borrowing), isIncluded)
}

// combinedSteps is combinedRows without Borrowing.
func (s *Steps) combinedSteps() []*Candidate {
	return slices.DeleteFunc(s.combinedRows(), func(row *Candidate) bool { return row == s.Borrowing })
}

func (s *Steps) combinedBorrows() bool { return slices.Contains(s.combinedRows(), s.Borrowing) }

// combinedRestsOnGuess reports whether the steps of the combined row gain with the help of guessed models.
func (s *Steps) combinedRestsOnGuess() bool {
	if s.combinedBorrows() {
		return len(s.combinedSteps()) > 0 && s.combined.LeadsByGuess(s.Borrowing)
	}
	return s.combined.LeadsByGuess(s.All[0])
}

// severalLevers names a combination that does not just add one thing to another row.
const severalLevers = "together"

func (s *Steps) nameOfCombined() string {
	steps, setting := s.combinedSteps(), s.combined.step().Setting
	switch {
	case setting == "" && len(steps) > 0:
		return "with " + s.Noun(steps[len(steps)-1]) + " too"
	case len(s.combinedRows()) == 1 && s.setting == nil:
		return "with " + setting + " too"
	}
	return severalLevers
}

// combinedAction is an imperative clause with all changes of the combined row.
func (s *Steps) combinedAction() (action string) {
	steps := s.combinedSteps()
	switch {
	case len(steps) == 0:
		action = s.action(s.Borrowing)
	case s.combinedBorrows():
		action = s.action(s.Borrowing) + ", with " + text.List(lists.Map(steps, s.Noun))
	default:
		action = s.action(steps[len(steps)-1])
	}

	if setting := s.combined.step().Action; setting != "" {
		action += ", and " + setting
	}
	return action
}

// combinedClause continues the Proposal of a single lever with the far lower work delay of the combined row. It is "" if
// either gain needs more words than a figure.
func (s *Steps) combinedClause() string {
	first, proposed := s.All[0], s.Proposed()
	if s.combined == nil || farLowerDelay(s.combined, proposed) != metrics.WorkDelay || s.combinedRestsOnGuess() || s.combinedAddsSeveral(proposed) {
		return ""
	}
	isPlainGain := Gain(first, proposed) == changeOf(metrics.WorkDelay, first, proposed) && !s.RestsOnGuess()
	if !isPlainGain || s.verdict() != clearChange || drawbackOf(proposed, s.combined) != "" {
		return ""
	}

	isNew := func(row *Candidate) bool { return !slices.Contains(s.stepsOfRow(proposed), row.Step()) }
	nouns := lists.Map(lists.Filter(s.combinedRows(), isNew), s.Noun)
	clause := ", and " + rounded(s.combined, metrics.WorkDelay)
	if setting := s.combined.step().Action; setting != "" && proposed != s.setting {
		return clause + " if you also " + setting
	}
	return clause + " with " + text.List(nouns) + " too"
}

// partsAlone gives the delay with each part of the combined row that has a row of its own.
func (s *Steps) partsAlone() string {
	metric := metrics.JobDelay
	if compared(s.combined, s.All[0]).WorkDelay == A && !s.citesJobDelay() {
		metric = metrics.WorkDelay
	}

	var parts []string
	if s.combinedBorrows() {
		parts = append(parts, rounded(s.Borrowing, metric)+" with borrowing")
	}
	if steps := s.combinedSteps(); len(steps) > 0 {
		parts = append(parts, rounded(steps[len(steps)-1], metric)+" with "+text.List(lists.Map(steps, s.Noun)))
	}
	if s.setting != nil && s.setting.step().Setting == s.combined.step().Setting {
		parts = append(parts, rounded(s.setting, metric)+" with the setting")
	}
	return "One part alone leaves " + strings.Join(parts, ", or ") + "."
}

// together gives the delay of the combined row. It is "" if the headline has that.
func (s *Steps) together() string {
	first, proposed := s.All[0], s.Proposed()
	if s.combined == nil || proposed == s.combined || s.combinedClause() != "" {
		return ""
	}

	clearGain := clearlyLowerDelay(s.combined, proposed)
	metric := cmp.Or(clearGain, metrics.WorkDelay)
	doubt := s.guessClauseIf(s.combinedRestsOnGuess())
	if clearGain == "" && compared(s.combined, proposed).WorkDelay != A {
		doubt += ", but the replays overlap"
	}
	doubt += drawbackOf(proposed, s.combined)

	switch {
	case s.combined.step().Setting != "":
		return "If you " + s.combinedAction() + ", " + changeOf(metric, first, s.combined) + doubt + "."
	case metric == metrics.WorkDelay && s.bothLowerWorkDelay() && len(s.combinedSteps()) == s.Enough:
		return "Both together give " + rounded(s.combined, metric) + doubt + "."
	}
	changes := slices.Concat([]string{s.Noun(s.Borrowing)}, lists.Map(s.combinedSteps(), s.Noun))
	return "With " + text.List(changes) + " together, " + changeOf(metric, first, s.combined) + doubt + "."
}
