package outages

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// An export for a period has every outage that lasted into it, with its true start and end. The earliest
// start and the latest end can therefore lie far outside the time in which the log is complete.
const (
	// fewestOutages show a rate.
	fewestOutages = 5
	// unlikelyLull is the number of outages that a stretch would have at that rate, from which their
	// absence shows that the log does not cover it.
	unlikelyLull = 10
)

// logPeriod sets the origin of the log, and returns the time that it covers. The scenario decides first,
// then what the file states, and then what its rows show.
func logPeriod(given *file.Failures, log *Log, r *stage.Report) int64 {
	rows := log.rows
	slices.SortStableFunc(rows, func(a, b outageRow) int { return cmp.Compare(a.from, b.from) })
	first, last, open := rows[0].from, int64(0), 0
	for _, row := range rows {
		last = max(last, row.from+1, row.to)
		if row.to == stillDown {
			open++
		}
	}

	end := last
	switch start, selected := selectedStart(given, log, last); {
	case !log.dated:
	case selected:
		log.origin = start
	case !log.covers.From.IsZero():
		log.origin, end = log.covers.From.UnixNano(), max(log.covers.To.UnixNano(), log.covers.From.UnixNano()+1)
	default:
		log.origin = dayOf(first)
		from, older := completeFrom(rows)
		// A period that reaches the end of the log from its first row says that all of it is complete.
		coversAll := int64(given.Period) >= rows[len(rows)-1].from-log.origin
		if older > 0 && !coversAll {
			log.origin = dayOf(from)
			r.Warn("outage-log-begins-later", "%s is taken to begin on %s: it has only %s from before, the oldest of %s on %s; "+
				"failures.start and failures.period select another time", given.Trace, date(from), text.Count(older, "outage"), rows[0].node, date(first))
		}
		if to := completeTo(rows[older:], last); to < last && given.Period == 0 {
			end = to
			r.Warn("outage-log-ends-sooner", "%s is taken to end on %s, with its last failure, although repairs go on until %s; "+
				"failures.period gives another length", given.Trace, date(to), date(last))
		}
	}

	period := cmp.Or(int64(given.Period), dayOf(end-log.origin+demand.Day-1))
	switch {
	case given.Period != 0 && given.Period < file.ShortestCycle:
		r.Fail(decode.At("failures", "period"), "%s: expected at least %s; a number without a unit is seconds", given.Period, file.ShortestCycle)
	case first-log.origin >= period:
		r.Fail(decode.At("failures", "period"), "%s: the first outage begins later, at %s", file.Duration(period), file.Duration(first-log.origin))
	case given.Period != 0 && last-log.origin > period:
		r.Warn("outages-cut-at-period", "%s goes on for longer than failures.period, %s: the rest is left out", given.Trace, given.Period)
	}
	if open > 0 {
		r.Warn("open-outages", "%s has %s without an end, taken to last until the log ends after %s", given.Trace, text.Count(open, "outage"), file.Duration(period))
	}
	return period
}

func dayOf(ns int64) int64 { return ns - ns%demand.Day }

func date(ns int64) string { return time.Unix(0, ns).UTC().Format(time.DateOnly) }

// selectedStart returns failures.start if that and failures.period select a stretch of the log. They do not
// if the period is that of the whole log, in which the run then begins at its start.
func selectedStart(given *file.Failures, log *Log, last int64) (ns int64, selected bool) {
	start, _, err := log.table.Date(given.Start)
	if err != nil || given.Period == 0 || start.Year() < 1980 || start.Year() > 2069 {
		return 0, false
	}
	ns, period := start.UnixNano(), int64(given.Period)
	firstDay, lastStart := dayOf(log.rows[0].from), log.rows[len(log.rows)-1].from
	isOfWholeLog := ns > firstDay && firstDay+period > lastStart
	return ns, !isOfWholeLog && ns < last && ns+period > log.rows[0].from
}

// completeFrom returns the time from which rows in the order of their starts are complete, and how many
// began before it. Such older outages still lasted then, and are far too few for their stretch.
func completeFrom(rows []outageRow) (from int64, older int) {
	from = math.MaxInt64
	for _, row := range rows {
		if row.to != stillDown {
			from = min(from, row.to)
		}
	}
	older, _ = slices.BinarySearchFunc(rows, from, func(row outageRow, at int64) int { return cmp.Compare(row.from, at) })
	spacing, known := meanSpacing(rows[older:])
	if !known {
		return rows[0].from, 0
	}
	// The first outages of the period itself began shortly before the first of all ended.
	for older > 0 && from-rows[older-1].from <= 3*spacing {
		older--
		from = rows[older].from
	}
	expected := (from - rows[0].from) / spacing
	if older == 0 || expected < max(unlikelyLull, 4*int64(older)) || from-rows[0].from < 2*demand.Day {
		return rows[0].from, 0
	}
	return from, older
}

// completeTo returns the last start of rows in that order, if only repairs follow it for a long time, and else last.
func completeTo(rows []outageRow, last int64) int64 {
	spacing, known := meanSpacing(rows)
	lastStart := rows[len(rows)-1].from
	lull := last - lastStart
	if known && lull/spacing >= unlikelyLull && lull >= 2*demand.Day && lastStart-rows[0].from >= 2*demand.Day {
		return lastStart + 1
	}
	return last
}

// meanSpacing returns the mean time between the starts of rows in that order, if enough of them differ.
func meanSpacing(rows []outageRow) (ns int64, known bool) {
	var steps int64
	for i := 1; i < len(rows); i++ {
		if rows[i].from > rows[i-1].from {
			steps++
		}
	}
	if steps+1 < fewestOutages {
		return 0, false
	}
	return (rows[len(rows)-1].from - rows[0].from) / steps, true
}
