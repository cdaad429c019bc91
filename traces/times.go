package traces

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // the host may lack a time zone database

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/workloads"
)

// Times are ns.
const (
	second = int64(time.Second)
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour

	// absent is a time that a row does not give.
	absent = math.MinInt64

	// A trace that begins after firstUnixTime counts from 1970, not from its own start.
	firstUnixTime = 10 * 365 * day
)

// scaled converts a decimal number of units to the nearest ns: floating point leaves excess digits.
func scaled(s string, size int64) (int64, error) {
	u := seconds
	if u.size = size; size != second {
		u.name, u.max = "of its unit", u.max/size*size
	}
	return u.nearest(s)
}

// cellTime reads the cell of a role with parse, and returns absent if there is none.
func (r *reading) cellTime(f role, parse func(s string, b binding) (int64, error)) int64 {
	s := r.cell(f)
	if tableread.IsMissing(s) || s == "-1" && f != roleSubmit && (f != roleDuration || r.format.public) {
		return absent
	}
	t, err := parse(s, r.roles[f])
	if err != nil {
		r.fail(roleNames[f], "%v", err)
	}
	return t
}

// length reads the duration of a role.
func (r *reading) length(f role) int64 {
	return r.cellTime(f, func(s string, b binding) (int64, error) {
		if t, ok := seconds.smallCount(s); ok && b.unit == second {
			return t, nil
		}
		if limit, isWord := limitInWords(s); isWord && f == roleRequested {
			return limit, nil
		}
		s, err := r.table.Number(s)
		if err != nil {
			return 0, err
		}
		if b.unit == 0 && tableread.IsNumber(s) {
			if f == roleDuration && r.has(roleStart) && r.has(roleEnd) {
				return absent, nil
			}
			if r.unitless[f] = r.unitless[f] || s != "0"; f != roleDuration {
				return absent, nil // a run can do without it
			}
		}
		if r.format.name == "sacct" && strings.Contains(s, ":") {
			b.unit = minute // Slurm omits the hours, not the seconds
		} else if strings.Count(s, ":") == 1 {
			b.unit = cmp.Or(tableread.UnitOfClock(r.header[b.column]), b.unit)
		}
		return parseDuration(s, cmp.Or(b.unit, second))
	})
}

// limitInWords returns the time limit of a cell that has a word in place of a length.
func limitInWords(cell string) (limit int64, isWord bool) {
	if cell[0] <= '9' {
		return 0, false
	}
	switch tableread.Key(cell) {
	case "unlimited", "infinite":
		return workloads.Unlimited, true
	case "partitionlimit": // which the log does not show
		return absent, true
	}
	return 0, false
}

// parseDuration reads a number of units, or what tableread.Duration reads.
func parseDuration(s string, unit int64) (int64, error) {
	if tableread.IsNumber(s) {
		return scaled(s, unit)
	}
	ns, err := tableread.Duration(s, unit)
	if errors.Is(err, tableread.ErrAmbiguousClock) {
		err = fmt.Errorf("%w: name the first unit, as in columns: {duration_hours: COLUMN}", err)
	}
	return ns, err
}

// instant reads the point in time of a role. Of the two meanings of a time in an hour that the
// clocks repeat, it takes the first that is not before earliest.
func (r *reading) instant(f role, earliest int64) int64 {
	return r.cellTime(f, func(cell string, b binding) (int64, error) {
		if b.paired {
			cell = r.withOtherHalf(f, cell)
		}
		return r.parseInstant(f, cell, b.unit, earliest)
	})
}

func (r *reading) parseInstant(f role, cell string, unit, earliest int64) (int64, error) {
	if t, ok := seconds.smallCount(cell); ok && unit == second && r.notSerial && max(t, earliest) < firstUnixTime {
		return t, r.noteClock(relative, cell)
	}
	s, err := r.table.Number(cell)
	if err != nil {
		return 0, err
	}
	compactDate := unit == 0 && tableread.IsCompactDate(s)
	if tableread.IsNumber(s) && !compactDate {
		if unit != day || !tableread.IsSerial(s) {
			return r.numericInstant(f, s, unit, earliest)
		}
		days, _ := strconv.ParseFloat(s, 64)
		s = tableread.SerialDate(math.Round(days*86400) / 86400)
	}
	wall, zoned, err := r.table.DateIn(s, r.Location)
	if errors.Is(err, tableread.ErrNoDate) {
		if t, err := parseDuration(s, unit); err == nil && !compactDate {
			r.timesOfDay = r.timesOfDay || unit != second && tableread.AsTimeOfDay(s) != ""
			return t, r.noteClock(relative, s)
		}
		err = fmt.Errorf("%s is not a time: expected seconds, or a date such as 2026-03-02 09:00:00", decode.Quote(s))
	}
	if unknown, ok := errors.AsType[*tableread.ZoneError](err); ok {
		err = fmt.Errorf("%w: set timezone (--timezone) to one that uses %s, in the form America/Chicago", err, unknown.Zone)
	}
	if err != nil {
		return 0, err
	}
	return r.dateInstant(s, wall, zoned || r.roles[f].utc && r.Location != nil, earliest)
}

func (r *reading) numericInstant(f role, s string, unit, earliest int64) (int64, error) {
	whole, fraction, _ := decimal(s)
	if f == roleSubmit {
		r.notSerial = r.notSerial || !tableread.IsSerial(s)
		r.fractional = r.fractional || fraction != ""
	}
	size := cmp.Or(unit, tableread.UnitOfUnixTime(whole), second)
	t, err := scaled(s, size)
	switch {
	case err != nil && len(whole) == 13 && r.has(f):
		return 0, fmt.Errorf("%w: for Unix milliseconds, use %s", err, r.remap(f, "ms"))
	case err != nil:
		return 0, err
	case t == 0 && earliest >= firstUnixTime:
		return absent, nil
	case t >= firstUnixTime:
		return t, r.noteClock(unix, s)
	}
	r.unitless[f] = r.unitless[f] || unit == 0 && t != 0 && r.has(f)
	return t, r.noteClock(relative, s)
}

// remap returns the mapping that gives the column of a role a unit.
func (r *reading) remap(f role, unit string) string {
	field, name := roleNames[f]+"_"+unit, quoteName(r.header[r.roles[f].column])
	return fmt.Sprintf("columns: {%s: %s} (or --columns %[1]s=%[2]s)", field, name)
}

// clock is a set of the ways in which a file gives points in time.
type clock uint8

const (
	relative clock = 1 << iota // since the start of the trace
	unix
	dated    // with an offset, or in a known zone
	zoneless // a date in an unknown zone
)

// noteClock returns an error if the time s cannot be compared with the earlier ones.
func (r *reading) noteClock(c clock, s string) error {
	switch r.clocks |= c; {
	case r.clocks&relative != 0 && r.clocks&(dated|zoneless) != 0:
		return fmt.Errorf("%s: the file mixes dates with times since its start", decode.Quote(s))
	case r.clocks&zoneless != 0 && r.clocks != zoneless:
		return fmt.Errorf("%s: the file mixes times with and without an offset: set timezone (--timezone)", decode.Quote(s))
	}
	return nil
}

func (r *reading) dateInstant(s string, wall time.Time, zoned bool, earliest int64) (int64, error) {
	if y := wall.Year(); y <= 1970 && earliest >= firstUnixTime {
		return absent, nil // a zero that was formatted as a date
	} else if y < 1970 || y > 2069 {
		return 0, fmt.Errorf("%s: expected a year from 1970 to 2069", s)
	}
	switch {
	case zoned:
		if r.clocks&dated == 0 && r.Location == nil { // the first date stands for all
			r.trace.hasLocalOffsets = offsetAtEnd.MatchString(s) && !strings.HasSuffix(s, "00:00") && !strings.HasSuffix(s, "0000")
		}
		return wall.UnixNano(), r.noteClock(dated, s)
	case r.Location == nil:
		return wall.UnixNano(), r.noteClock(zoneless, s)
	}
	t := inZone(wall.UnixNano(), r.Location, earliest)
	if t == absent {
		return 0, fmt.Errorf("%s does not exist in %s: the clocks were put forward over it", s, r.Location)
	}
	return t, r.noteClock(dated, s)
}

var offsetAtEnd = regexp.MustCompile(`[+-]\d\d(:?\d\d)?$`)

// inZone returns when the clocks of a zone show wall, or absent if they skip it.
func inZone(wall int64, zone *time.Location, earliest int64) int64 {
	offset := func(t int64) int64 {
		_, s := time.Unix(0, t).In(zone).Zone()
		return int64(s) * second
	}
	before, after := offset(wall-day), offset(wall+day)
	if before == after {
		return wall - before
	}
	found := int64(absent)
	for _, t := range [...]int64{wall - max(before, after), wall - min(before, after)} {
		if t+offset(t) == wall && (found == absent || found < earliest) {
			found = t
		}
	}
	return found
}
