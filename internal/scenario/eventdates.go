package scenario

import (
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// resolveStartDate returns the date of time 0: the given one in the zone of the log, or else the log's own.
func resolveStartDate(given string, ofLog time.Time, r *stage.Report) time.Time {
	if given == "" {
		return ofLog
	}
	date, err := file.ParseWallClock(given)
	if err != nil {
		r.Fail(decode.At("startDate"), "%v", err)
		return ofLog
	}
	return file.InZone(date, ofLog.Location())
}

// eventsFromTimeZero returns a copy of the events in which none has a date. ok is false after an error.
func eventsFromTimeZero(listed []file.Event, start time.Time, r *stage.Report) (events []file.Event, ok bool) {
	events = slices.Clone(listed)
	for i := range events {
		given, p := events[i].At, decode.At("events", i, "at")
		if !given.IsDate() {
			continue
		}
		date := given.DateIn(start.Location())
		switch {
		case start.IsZero():
			r.Fail(p, "%s: time 0 has no date: set startDate, or replay a log with dates at its own pace", given)
			return nil, false
		case date.Before(start):
			r.Fail(p, "%s: expected a date from time 0 on, which is %s", given, file.FormatWallClock(start))
			return nil, false
		}
		events[i].At = file.Moment(date.Sub(start))
	}
	return events, true
}
