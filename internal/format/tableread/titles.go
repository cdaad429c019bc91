package tableread

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

var (
	// remark is a layout or "local" after the name of a time.
	remark      = regexp.MustCompile(`(?i)[(\[](hh?:mm?(:ss?)?|mm?:ss?|local( time)?)[)\]]$`)
	daysInClock = regexp.MustCompile(`(?i)\bdd?:h`)
	lastWord    = regexp.MustCompile(`(:?\p{Lu}?\p{Ll}+|:?\p{Lu}+)[.)\] ]*$`)
	clockLayout = regexp.MustCompile(`(?i)[ (\[_](?:(h)h?:mm?|(m)m?:ss?)[)\]]?$`)
)

// TitleKey is the Key of a column's title without a remark such as (hh:mm).
func TitleKey(title string) string { return Key(remark.ReplaceAllString(title, "")) }

// TimeTitle reports whether a title is a name, given as a Key, with at most a unit or a word such as UTC
// after it. unit is in ns, and 0 if the title has none.
func TimeTitle(title, name string) (unit int64, ok bool) {
	rest, begins := strings.CutPrefix(TitleKey(title), name)
	unit = TimeUnit(strings.TrimPrefix(rest, "in"))
	qualified := unit != 0 || slices.Contains([]string{"utc", "unix", "epoch", "hhmmss"}, rest)
	if len(rest) <= 1 { // the s of "Durations" is no unit
		unit = UnitInName(title)
	}
	return unit, begins && (rest == "" || qualified)
}

// UnitInName returns the ns of the unit that ends a title such as "Laufzeit (min)" or "runMs", or 0.
func UnitInName(title string) int64 {
	m := lastWord.FindStringSubmatch(title)
	if m == nil {
		return 0
	}
	return TimeUnit(strings.ToLower(m[1]))
}

// UnitOfClock returns the ns of the first unit of the layout that ends a title such as "Runtime (hh:mm)", or 0.
func UnitOfClock(title string) int64 {
	m := clockLayout.FindStringSubmatch(title)
	if m == nil {
		return 0
	}
	return TimeUnit(strings.ToLower(m[1] + m[2]))
}

// DaysInClock is the problem of a column for which HasDaysInClock holds.
const DaysInClock = "days before a colon would be read as hours: write 1-02:03, and rename the column"

// HasDaysInClock reports whether a title has a layout such as dd:hh:mm.
func HasDaysInClock(title string) bool { return daysInClock.MatchString(title) }

// OtherHalf returns the unused column that may have the date or the time of day of another one, or -1. A
// column that is only called Time belongs to the table's main point in time.
func OtherHalf(header []string, column int, isMain bool, used func(column int) bool) int {
	stem, isDate := strings.CutSuffix(strings.TrimSuffix(TitleKey(header[column]), "utc"), "date")
	names := []string{strings.TrimSuffix(stem, "time") + "date", "date"}
	if isDate {
		names = []string{stem + "time"}
	}
	if isDate && isMain {
		names = append(names, "time")
	}
	for _, name := range names {
		if at := Column(header, name); at >= 0 && !used(at) {
			return at
		}
	}
	return -1
}

var (
	timeOfDay = regexp.MustCompile(`(?i)^([01]?\d|2[0-3]):\d\d(:[\d.]+)?( ?[AP]M)?$`)
	sheetTime = regexp.MustCompile(`^\d{1,5}\.\d{3}s$`) // a workbook's cell that is formatted as a time
	midnight  = regexp.MustCompile(`[T ]00:00:00$`)
)

// AsTimeOfDay returns a cell as a time of day, or "" if it is none.
func AsTimeOfDay(s string) string {
	if timeOfDay.MatchString(s) {
		return s
	}
	if d, _ := time.ParseDuration(s); sheetTime.MatchString(s) && int64(d) < day {
		return time.Time{}.Add(d).Format("15:04:05.999")
	}
	return ""
}

// JoinHalves makes one point in time of a date and a time of day, in either order. If the cells are not
// these two, it returns the first.
func JoinHalves(cell, other string) (whole string, joined bool) {
	date, clock := other, AsTimeOfDay(cell)
	if clock == "" {
		date, clock = cell, AsTimeOfDay(other)
	}
	date = midnight.ReplaceAllString(date, "")
	if clock == "" || date == "" || strings.Contains(date, ":") {
		return cell, false
	}
	return date + " " + clock, true
}
