package lookback

import (
	"fmt"
	"sort"
	"time"
)

// A Unit is the length of a period.
type Unit string

// The units.
const (
	Month Unit = "month"
	Week  Unit = "week"
)

const day = int64(24 * time.Hour)

// mostPeriods is about a century of weeks. A log beyond that has a wrong date or duration.
const mostPeriods = 5000

// A period is the part of a month or week for which a log has figures, in ns. The log has every job up to complete, which is from
// or later. After that it has only the ends of earlier jobs.
type period struct {
	name               string
	from, complete, to int64
	isPartial          bool
}

// hours returns those for which the log has every job.
func (p period) hours() float64 { return time.Duration(p.complete - p.from).Hours() }

// periodsOf divides the time that a log covers. start is the date of time 0, or zero for a log without dates. weeksEnd is as
// in Site.
func periodsOf(unit Unit, c covered, start time.Time, weeksEnd int64) (periods []period, err error) {
	for from := c.from; from < c.to; from = periods[len(periods)-1].to {
		if len(periods) == mostPeriods {
			return nil, fmt.Errorf("the log spans over %d %ss: check its latest end and its longest duration", mostPeriods, unit)
		}

		whole := wholePeriod(unit, from, c.from, start)
		if rest := (weeksEnd - from) % (7 * day); unit == Week && weeksEnd != 0 && rest > 0 { // only the first week can have a rest
			whole.from, whole.to = from+rest-7*day, from+rest
		}
		p := period{name: whole.name, from: from, to: min(whole.to, c.to), isPartial: whole.from < from || whole.to > c.complete}
		p.complete = max(from, min(p.to, c.complete))
		periods = append(periods, p)
	}
	return periods, nil
}

// wholePeriod returns the calendar month of a time, or else the week or the 30 days that begin then.
func wholePeriod(unit Unit, at, first int64, start time.Time) period {
	date := start.Add(time.Duration(at))
	if unit == Month && !start.IsZero() {
		begins, ends := monthStart(date, 0), monthStart(date, 1)
		return period{name: date.Format("2006-01"), from: at - int64(date.Sub(begins)), to: at + int64(ends.Sub(date))}
	}

	p := period{name: date.Format(time.DateOnly), from: at, to: at + 7*day}
	if unit == Month {
		p.to = at + 30*day
	}
	if start.IsZero() {
		p.name = fmt.Sprintf("%dd", (at-first)/day)
	}
	return p
}

// monthStart returns the first moment of the month of a date, or of a later month.
func monthStart(date time.Time, monthsLater time.Month) time.Time {
	midnight := time.Date(date.Year(), date.Month()+monthsLater, 1, 0, 0, 0, 0, date.Location())
	if midnight.Day() != 1 { // the clocks skipped that midnight, and the month began when they changed
		_, midnight = midnight.ZoneBounds()
	}
	return midnight
}

// indexOf returns the position of the period that has a time, which must not precede the first. It is len(periods) after the last.
func indexOf(periods []period, at int64) int {
	return sort.Search(len(periods), func(i int) bool { return periods[i].to > at })
}
