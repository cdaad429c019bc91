package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// resolveStartDate follows the workload, whose log may have given a date and a zone.
func (r *resolver) resolveStartDate() {
	if r.StartDate == "" {
		return
	}
	date, err := file.ParseWallClock(r.StartDate)
	if err != nil {
		r.fail(decode.At("startDate"), "%v", err)
		return
	}
	r.out.Start = file.InZone(date, r.out.Start.Location())
}

// eventsFromTimeZero returns a copy of the events in which none has a date. ok is false after an error.
func (r *resolver) eventsFromTimeZero() (events []file.Event, ok bool) {
	events, start := slices.Clone(r.Events), r.out.Start
	for i := range events {
		given, p := events[i].At, decode.At("events", i, "at")
		if !given.IsDate() {
			continue
		}
		date := given.DateIn(start.Location())
		switch {
		case start.IsZero():
			r.fail(p, "%s: time 0 has no date: set startDate, or replay a log with dates at its own pace", given)
			return nil, false
		case date.Before(start):
			r.fail(p, "%s: expected a date from time 0 on, which is %s", given, file.FormatWallClock(start))
			return nil, false
		}
		events[i].At = file.Moment(date.Sub(start))
	}
	return events, true
}
