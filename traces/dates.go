package traces

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// pairDates finds the other half of each point in time that has a column for its date and one for
// its time of day, and returns those columns.
func (m *mapping) pairDates() (columns []int) {
	for f := range roleDuration {
		b := &m.roles[f]
		if !m.has(f) || b.unit == second {
			continue
		}
		key := tableread.Key(remark.ReplaceAllString(m.header[b.column], ""))
		b.utc = strings.HasSuffix(key, "utc")
		stem, isDate := strings.CutSuffix(strings.TrimSuffix(key, "utc"), "date")
		names := []string{strings.TrimSuffix(stem, "time") + "date", "date"}
		if isDate {
			if names = []string{stem + "time"}; f == roleSubmit {
				names = append(names, "time")
			}
		}
		for _, name := range names {
			if at := tableread.Column(m.header, name); at >= 0 && !m.uses(at) && !b.paired {
				b.paired, b.half, columns = true, at, append(columns, at)
			}
		}
	}
	return columns
}

var (
	timeOfDay = regexp.MustCompile(`(?i)^([01]?\d|2[0-3]):\d\d(:[\d.]+)?( ?[AP]M)?$`)
	sheetTime = regexp.MustCompile(`^\d{1,5}\.\d{3}s$`) // a workbook's cell that is formatted as a time
	midnight  = regexp.MustCompile(`[T ]00:00:00$`)
)

// asTimeOfDay returns a cell as a time of day, or "" if it is none.
func asTimeOfDay(s string) string {
	if timeOfDay.MatchString(s) {
		return s
	}
	if d, _ := time.ParseDuration(s); sheetTime.MatchString(s) && int64(d) < day {
		return time.Time{}.Add(d).Format("15:04:05.999")
	}
	return ""
}

// withOtherHalf completes a cell that is only a date or only a time of day.
func (r *reading) withOtherHalf(f role, cell string) string {
	b := r.roles[f]
	date, clock := r.cells[b.half], asTimeOfDay(cell)
	if clock == "" {
		date, clock = cell, asTimeOfDay(date)
	}
	if date = midnight.ReplaceAllString(date, ""); clock == "" || date == "" || strings.Contains(date, ":") {
		return cell
	}
	if r.set(roleNames[f]+" half", binding{column: b.half}) {
		from := roleNames[f] + " from " + quoteName(r.header[b.column])
		r.renamed = append(slices.DeleteFunc(r.renamed, func(s string) bool { return s == from }),
			from+" and "+quoteName(r.header[b.half]))
	}
	return date + " " + clock
}

var zoneName = regexp.MustCompile(`^(.*:\d\d.*) (UTC|[A-Z]{2,4}T)( \d{4})?$`)

// date parses a date that may name its zone. Names such as CST and IST have several meanings, so
// they are looked up in the user's zone.
func (r *reading) date(s string) (t time.Time, zoned bool, err error) {
	if t, zoned, err = r.table.Date(s); err == nil {
		return t, zoned, nil
	}
	m := zoneName.FindStringSubmatch(s)
	if m == nil {
		return t, false, err
	}
	if t, zoned, err = r.table.Date(m[1] + m[3]); err != nil || zoned || m[2] == "UTC" || m[2] == "GMT" {
		return t, true, err
	}
	if r.Location != nil {
		const layout = "2006-01-02 15:04:05.999999999 "
		t, err = time.ParseInLocation(layout+"MST", t.Format(layout)+m[2], r.Location)
		if err == nil && t.Location() == r.Location {
			return t, true, nil
		}
	}
	return t, false, fmt.Errorf("%s: an abbreviation does not identify a zone: set timezone (--timezone) to "+
		"one that uses %s, in the form America/Chicago", decode.Quote(s), m[2])
}
