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

// A period is the part of a month or week that a log covers, in ns.
type period struct {
	name      string
	from, to  int64
	isPartial bool
}

func (p period) hours() float64 { return time.Duration(p.to - p.from).Hours() }

// periodsOf divides the time from first to last. start is the date of time 0, or zero for a log without dates.
func periodsOf(unit Unit, first, last int64, start time.Time) (periods []period, err error) {
	for from := first; from < last; from = periods[len(periods)-1].to {
		if len(periods) == mostPeriods {
			return nil, fmt.Errorf("the log spans over %d %ss: check its latest end and its longest duration", mostPeriods, unit)
		}

		whole := wholePeriod(unit, from, first, start)
		periods = append(periods, period{name: whole.name, from: from, to: min(whole.to, last), isPartial: whole.from < from || whole.to > last})
	}
	return periods, nil
}

// wholePeriod returns the calendar month of a time, or else the week or the 30 days that begin then.
func wholePeriod(unit Unit, at, first int64, start time.Time) period {
	date := start.Add(time.Duration(at))
	if unit == Month && !start.IsZero() {
		begins := time.Date(date.Year(), date.Month(), 1, 0, 0, 0, 0, date.Location())
		return period{name: begins.Format("2006-01"), from: at - int64(date.Sub(begins)), to: at + int64(begins.AddDate(0, 1, 0).Sub(date))}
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

// indexOf returns the position of the period that has a time, which must not precede the first. It is len(periods) after the last.
func indexOf(periods []period, at int64) int {
	return sort.Search(len(periods), func(i int) bool { return periods[i].to > at })
}
