package answer

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// MostTeams is the number of teams that a brief and a slide show.
const MostTeams = 6

// Teams says what a what-if, a recommendation or a purchase does to each team. Only a what-if shows it on its screen.
type Teams struct {
	Changes []TeamChange // those that gain, those that lose, and then the others
	Lacking int          // the smaller teams that a stored result has only measured together

	IsOfWhatIf bool
	Before     string // names the side without the change; "" is today
	// Caption says which rows of a sweep the table compares. It may be "".
	Caption string

	// Missed has the teams that today's replay matches poorly, the largest first.
	Missed []metrics.MissedTeam

	ofAll string // a sentence on all teams, if a screen shows only some
}

// A TeamChange has the figures of one team today and after a change, as means over the replays.
type TeamChange struct {
	Team    string      `json:"team"`
	Jobs    int         `json:"jobs"` // today; 0 if a stored result has not counted them
	Outcome TeamOutcome `json:"outcome"`
	Today   TeamFigures `json:"today"`
	After   TeamFigures `json:"after"`

	// MoreUndoneJobs counts the further jobs that never finish. It is negative if more jobs finish.
	MoreUndoneJobs int `json:"more_undone_jobs,omitempty"`
	// EndsJobsEarly says that a limit on run times cuts off some of the team's work.
	EndsJobsEarly bool `json:"ends_jobs_early,omitempty"`
	// MayBeChance marks a level team whose delay has moved, but by no more than its replays or its few jobs differ.
	MayBeChance bool `json:"may_be_chance,omitempty"`

	// WorkNotFitting is the share of the team's GPU-hours for which the change leaves no room. It is nil if the result has not
	// measured the team's use.
	WorkNotFitting *float64 `json:"work_not_fitting"`
	// MayFill marks a team that uses most of its quota today, and gets more.
	MayFill bool `json:"may_fill,omitempty"`

	MayLose   bool `json:"-"` // its delay more than doubles, but that MayBeChance
	IsShort   bool `json:"-"` // its own quota leaves WorkNotFitting, and no queue or cluster that it shares with others
	IsUnknown bool `json:"-"` // it is level only because some of its jobs were cut off
	IsNamed   bool `json:"-"` // the change is about its quota or its jobs
}

// TeamFigures are those of one side. Each is nil if jobs that never start or finish would decide it.
type TeamFigures struct {
	P95WaitSeconds  *float64 `json:"wait_p95_seconds"`
	JobDelaySeconds *float64 `json:"job_delay_seconds"`
}

// A TeamOutcome says whether a team's job delay clearly changes.
type TeamOutcome string

// The outcomes.
const (
	Gains   TeamOutcome = "gains"
	Loses   TeamOutcome = "loses"
	IsLevel TeamOutcome = "level"
)

// Rise is that of the job delay, in seconds. It is 0 if a side lacks the delay.
func (c TeamChange) Rise() float64 {
	if c.Today.JobDelaySeconds == nil || c.After.JobDelaySeconds == nil {
		return 0
	}
	return *c.After.JobDelaySeconds - *c.Today.JobDelaySeconds
}

// DelayChange is that of the job delay, for a sentence.
func (c TeamChange) DelayChange() Change {
	return Change{Before: Wait(c.Today.JobDelaySeconds), After: Wait(c.After.JobDelaySeconds)}
}

// unfitShare is 0 unless the team IsShort.
func (c TeamChange) unfitShare() float64 {
	if !c.IsShort {
		return 0
	}
	return *c.WorkNotFitting
}

// ByLargestChange orders teams by the work that no longer fits their quota, then by the jobs that finish on only one side, and then
// by the change of their job delay.
func ByLargestChange(a, b TeamChange) int {
	return cmp.Or(cmp.Compare(b.unfitShare(), a.unfitShare()),
		max(b.MoreUndoneJobs, -b.MoreUndoneJobs)-max(a.MoreUndoneJobs, -a.MoreUndoneJobs), cmp.Compare(math.Abs(b.Rise()), math.Abs(a.Rise())))
}

// onScreen returns the teams that a screen shows, or nil. It accepts nil. The long formats show all.
func (t *Teams) onScreen(medium Medium) *Teams {
	switch {
	case t == nil || !t.IsOfWhatIf:
		return nil
	case medium == Text || medium == Wide || len(t.Changes) <= MostTeams:
		return t
	}

	// The teams of the headline come first, then those that the change names, and then those that it affects most.
	leadsOutcome := func(i int) bool {
		return t.Changes[i].Outcome != IsLevel && (i == 0 || t.Changes[i-1].Outcome != t.Changes[i].Outcome)
	}
	importance := func(i int) int {
		return 4*stats.OneIf(leadsOutcome(i)) + 2*stats.OneIf(t.Changes[i].IsNamed) + stats.OneIf(t.Changes[i].Outcome != IsLevel)
	}
	positions := lists.Order(len(t.Changes), func(i int) int { return i })
	slices.SortStableFunc(positions, func(a, b int) int {
		if x, y := t.Changes[a], t.Changes[b]; importance(a) == importance(b) && x.Outcome == IsLevel { // one job can have any delay
			return cmp.Compare(math.Abs(y.Rise())*float64(y.Jobs), math.Abs(x.Rise())*float64(x.Jobs))
		}
		return cmp.Or(importance(b)-importance(a), ByLargestChange(t.Changes[a], t.Changes[b]))
	})

	shown := *t
	shown.Changes = lists.Map(slices.Sorted(slices.Values(positions[:MostTeams])), func(i int) TeamChange { return t.Changes[i] })
	shown.ofAll = t.tally()
	return &shown
}

// tally counts the outcomes of all teams. Among hundreds of small teams, few change clearly even if nearly all wait longer.
func (t *Teams) tally() string {
	count := func(is func(TeamChange) bool) int { return len(lists.Filter(t.Changes, is)) }
	gaining, losing := count(func(c TeamChange) bool { return c.Outcome == Gains }), count(func(c TeamChange) bool { return c.Outcome == Loses })
	sentences := fmt.Sprintf("The table shows %d of %s. In all, %s, and %s.", MostTeams, text.Count(len(t.Changes), "team"),
		text.CountOf(gaining, "team clearly gains", "teams clearly gain"), text.CountOf(losing, "team clearly loses", "teams clearly lose"))

	falling, rising := count(func(c TeamChange) bool { return c.MayBeChance && c.Rise() < 0 }), count(func(c TeamChange) bool { return c.MayBeChance && c.Rise() > 0 })
	if falling+rising == 0 {
		return sentences
	}
	return sentences + fmt.Sprintf(" The job delay also falls for %s and rises for %s, but for each of them that may be chance.",
		text.Count(falling, "team"), text.Count(rising, "team"))
}

// OnPossibleLoss is a sentence on the team that MayLose most. It is "" if there is none.
func (t *Teams) OnPossibleLoss() string {
	c := lists.Find(t.Changes, func(c *TeamChange) bool { return c.MayLose })
	if c == nil {
		return ""
	}
	return fmt.Sprintf("The job delay of %s %s, but that may be chance.", metrics.TeamsInWords(c.Team), c.DelayChange())
}

// missedClauses name the Missed teams for the line Match. It accepts nil.
func (t *Teams) missedClauses() []string {
	if t == nil || t.Missed == nil {
		return nil
	}
	first := t.Missed[0]
	clauses := []string{fmt.Sprintf("the figures of %s are less sure, because its mean wait is %s in your log, and %s in the replay",
		metrics.TeamsInWords(first.Team), tableprint.Rounded(first.RecordedSeconds), tableprint.Rounded(first.ReplaySeconds))}
	if others := t.Missed[1:]; len(others) > 0 {
		names := lists.Map(others, func(m metrics.MissedTeam) string { return text.OneLine(m.Team) })
		clauses = append(clauses, "the replay also misses the mean wait of "+text.Few(names, MostTeams))
	}
	return clauses
}

// Grid writes the table as text.
func (t *Teams) Grid() tableprint.Grid {
	before := cmp.Or(t.Before, BaseLabel(false))
	g := tableprint.Grid{Words: 1, Header: []string{"team", "jobs", "p95 wait " + before, "p95 wait what-if", "job delay " + before, "job delay what-if", "outcome"}}
	for _, c := range t.Changes {
		jobs := tableprint.None
		if c.Jobs > 0 {
			jobs = text.Number(float64(c.Jobs), 0)
		}
		g.Rows = append(g.Rows, []string{text.OneLine(c.Team), jobs, c.cell(c.Today.P95WaitSeconds), c.cell(c.After.P95WaitSeconds),
			c.cell(c.Today.JobDelaySeconds), c.cell(c.After.JobDelaySeconds), c.outcomeInWords()})
	}
	return g
}

func (c TeamChange) cell(seconds *float64) string {
	if seconds == nil && c.IsUnknown {
		return tableprint.None
	}
	return tableprint.RoundedWait(seconds)
}

func (c TeamChange) outcomeInWords() string {
	switch {
	case c.IsShort && isWholeShare(*c.WorkNotFitting):
		return "loses all work"
	case c.IsShort:
		return "loses ≥" + leastPercent(*c.WorkNotFitting) + " of work"
	case c.MoreUndoneJobs > 0:
		return text.CountOf(c.MoreUndoneJobs, "more job never finishes", "more jobs never finish")
	case c.EndsJobsEarly:
		return "jobs end early"
	case c.Outcome != IsLevel:
		return string(c.Outcome)
	case c.IsUnknown:
		return "unknown"
	case c.MayBeChance:
		return "may be chance"
	}
	return "no clear change"
}

// Legend returns the sentences under the table, or "".
func (t *Teams) Legend() string {
	return strings.TrimSpace(t.Caption + " " + t.remarks())
}

// remarks is Legend without the Caption.
func (t *Teams) remarks() string {
	var sentences []string
	if t.ofAll != "" {
		sentences = append(sentences, t.ofAll)
	}
	if t.Lacking > 0 {
		sentences = append(sentences, fmt.Sprintf("The stored result lacks the figures of %s.", text.Count(t.Lacking, "smaller team")))
	}
	if slices.ContainsFunc(t.Changes, func(c TeamChange) bool { return c.WorkNotFitting != nil && *c.WorkNotFitting > 0 }) {
		sentences = append(sentences, "Some of the work no longer fits. The waits of the what-if assume that the teams still submit all of it.")
	}
	if slices.ContainsFunc(t.Changes, func(c TeamChange) bool { return c.MoreUndoneJobs > 0 }) {
		sentences = append(sentences, "A team loses a job if that job never finishes, and its job delay leaves such jobs out.")
	}
	return strings.Join(sentences, " ")
}

func (t *Teams) lines(width int) []tableprint.StyledLine {
	if t == nil {
		return nil
	}
	// Below the table, the caption would seem to be about the next table.
	return slices.Concat(plain(hanging("", "", t.Caption)...), tableprint.Compact(new(t.Grid()), width), tableprint.Dim.Lines(hanging("", "", t.remarks())...))
}
