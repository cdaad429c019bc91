package plots

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file chooses whose waits the chart of the teams shows, and whether it takes them from the log or from the replay.

// logStyle is that of the recorded waits, which stand beside the colours of any policies.
const logStyle = -1

const inTheLog = "in the log"

// A teamComparison is the teams under some setups, and in their log.
type teamComparison struct {
	rows  []teamRow
	check *metrics.LogCheck // may be nil

	isWhatIf bool // even a single row differs from the cluster of the log
}

func (t *teamComparison) matchesPoorly() bool {
	return t.check != nil && t.check.Match == string(record.Poor)
}

func (t *teamComparison) hasLog() bool { return t.check != nil && t.check.P95ByTeam != nil }

// markSimulated keeps a reader from taking the replay of today for the log, beside which it stands.
func (t *teamComparison) markSimulated() {
	for i := range t.rows {
		if t.hasLog() {
			t.rows[i].name += ", simulated"
		}
	}
}

// waitRows has the recorded waits first. Simulated ones follow only to show a change, and only if the replay resembles its log.
func (t *teamComparison) waitRows() (rows []teamRow) {
	if t.hasLog() {
		rows = append(rows, t.recordedRow())
	}

	showsChange := len(t.rows) > 1 || t.isWhatIf
	if !t.matchesPoorly() && (showsChange || !t.hasLog()) {
		rows = append(rows, t.rows...)
	}
	return rows
}

// recordedRow has the teams of the first row with the waits of the log.
func (t *teamComparison) recordedRow() teamRow {
	recorded := teamRow{name: inTheLog, where: inTheLog, style: logStyle}
	waits := map[string]float64{}
	for name, seconds := range t.check.P95ByTeam {
		waits[cmp.Or(name, NoTeam)] = seconds
	}

	for _, simulated := range t.rows[0].teams {
		own := team{name: simulated.name, gpuHours: simulated.gpuHours, isSum: simulated.isSum}
		seconds, hasWait := waits[own.name]
		own.wait = seconds
		if !hasWait {
			own.unstarted = noNewJobs
		}
		delete(waits, own.name)
		recorded.teams = append(recorded.teams, own)
	}

	for _, name := range slices.Sorted(maps.Keys(waits)) {
		recorded.pooled = append(recorded.pooled, team{name: name, wait: waits[name]})
	}
	if sum := lists.Find(recorded.teams, func(own *team) bool { return own.isSum }); sum != nil && recorded.pooled != nil {
		// The percentiles of several teams do not add up to a joint one.
		sum.wait = slices.MaxFunc(recorded.pooled, byWait).wait
		sum.unstarted = "up to " + tableprint.Rounded(sum.wait)
	}
	return recorded
}

func byWait(a, b team) int { return cmp.Compare(a.waitOrNever(), b.waitOrNever()) }

// withWaits returns the single teams of a row that have submitted jobs, also those of its sum.
func (r teamRow) withWaits() []team {
	return lists.Filter(slices.Concat(r.teams, r.pooled), func(t team) bool { return !t.isSum && t.unstarted != noNewJobs })
}

// hiddenLongest returns the team that waits longest if that is one of the row's sum, and otherwise "".
func (r teamRow) hiddenLongest() string {
	all := r.withWaits()
	if all == nil {
		return ""
	}
	longest := slices.MaxFunc(all, byWait)
	if slices.ContainsFunc(r.teams, longest.isSame) {
		return ""
	}
	return longest.name
}

func (t team) isSame(other team) bool { return t.name == other.name }

// find returns the figures of a team, or nil if the row has none.
func (r teamRow) find(name string) *team {
	return lists.Find(slices.Concat(r.teams, r.pooled), func(t *team) bool { return t.name == name })
}

func (r teamRow) hasSum() bool {
	return slices.ContainsFunc(r.teams, func(t team) bool { return t.isSum })
}
