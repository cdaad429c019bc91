package scenario

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Moment is a Duration from time 0, or a date. A date is below zero: it is minus the ns from 1970
// that its wall clock would be in UTC.
type Moment int64

func (*Moment) description() string { return "a duration such as 7d, or a date such as 2027-03-01" }

func (m *Moment) fromText(s string) error {
	looksLikeDate := strings.IndexAny(s, "-/") > 0
	if !looksLikeDate {
		d, err := ParseDuration(s)
		*m = Moment(d)
		return err
	}
	date, err := parseWallClock(s)
	if err != nil {
		return err
	}
	*m = Moment(-date.UnixNano())
	return nil
}

// String writes the moment as a scenario does.
func (m Moment) String() string {
	if !m.isDate() {
		return Duration(m).String()
	}
	return formatWallClock(m.dateIn(time.UTC))
}

func (m Moment) isDate() bool { return m < 0 }

func (m Moment) dateIn(zone *time.Location) time.Time {
	return inZone(time.Unix(0, -int64(m)).UTC(), zone)
}

func inZone(wall time.Time, zone *time.Location) time.Time {
	return time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), 0, zone)
}

const wallClockLayout = "2006-01-02T15:04:05"

func formatWallClock(t time.Time) string {
	return strings.TrimSuffix(t.Format(wallClockLayout), "T00:00:00")
}

// parseWallClock returns a date in UTC. It accepts no zone, since the scenario's applies.
func parseWallClock(s string) (time.Time, error) {
	for _, layout := range []string{time.DateOnly, "2006-01-02T15:04", wallClockLayout} {
		date, err := time.Parse(layout, strings.Replace(s, " ", "T", 1))
		if err == nil && date.Year() >= 1980 && date.Year() <= 2069 && date.Nanosecond() == 0 {
			return date, nil
		}
	}
	return time.Time{}, fmt.Errorf("%s: expected a date from 1980 to 2069 without a zone, such as 2027-03-01 or 2027-03-01T08:00", decode.Quote(s))
}

// resolveStartDate follows the workload, whose log may have given a date and a zone.
func (r *resolver) resolveStartDate() {
	if r.StartDate == "" {
		return
	}
	date, err := parseWallClock(r.StartDate)
	if err != nil {
		r.fail(at("startDate"), "%v", err)
		return
	}
	r.out.Start = inZone(date, r.out.Start.Location())
}

// eventsFromTimeZero returns a copy of the events in which none has a date. ok is false after an error.
func (r *resolver) eventsFromTimeZero() (events []Event, ok bool) {
	events, start := slices.Clone(r.Events), r.out.Start
	for i := range events {
		given, p := events[i].At, at("events", i, "at")
		if !given.isDate() {
			continue
		}
		date := given.dateIn(start.Location())
		switch {
		case start.IsZero():
			r.fail(p, "%s: time 0 has no date: set startDate, or replay a log with dates at its own pace", given)
			return nil, false
		case date.Before(start):
			r.fail(p, "%s: expected a date from time 0 on, which is %s", given, formatWallClock(start))
			return nil, false
		}
		events[i].At = Moment(date.Sub(start))
	}
	return events, true
}
