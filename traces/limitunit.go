package traces

import (
	"math"
	"regexp"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// limitUnits are the units that a time limit may have, the smallest first.
var limitUnits = [...]int64{second, minute, hour, day}

// limitFit sets the values of a column that may hold time limits against the run times.
type limitFit struct {
	mayBeRunTime bool // by its name
	rows         int
	byUnit       [len(limitUnits)]struct{ exceeded, approached, equalled int }
}

var wallTime = regexp.MustCompile(`^wall(time|clock)`)

// watchLimits finds the columns for which a hint may propose a unit.
func (m *mapping) watchLimits() {
	limit := m.roles[roleRequested]
	for column, name := range m.header {
		lacksUnit := column == limit.column && limit.unit == 0
		mayBeLimit := !limit.exists() && !m.uses(column) && wallTime.MatchString(tableread.Key(name))
		if (lacksUnit || mayBeLimit) && m.limits[column] == nil {
			m.limits[column] = &limitFit{mayBeRunTime: mayBeLimit}
		}
	}
}

// add takes a cell, and the ns for which its job ran.
func (f *limitFit) add(cell string, duration int64) {
	if duration == 0 || tableread.IsMissing(cell) {
		return
	}
	f.rows++

	for i, unit := range limitUnits {
		limit, err := parseDuration(cell, unit)
		if err != nil || limit == 0 {
			continue
		}
		counts := &f.byUnit[i]
		used := float64(duration) / float64(limit)
		switch {
		case used > 1.1 && duration > limit+minute: // a scheduler grants a grace period
			counts.exceeded++
		case used > 0.1:
			counts.approached++
		}
		if math.Abs(used-1) < 0.01 {
			counts.equalled++
		}
	}
}

// unit names the unit in which hardly a job exceeds its limit, and some come near it. It returns "" if there is none or
// more than one, or if the column only repeats the run times. f may be nil.
func (f *limitFit) unit() string {
	if f == nil {
		return ""
	}

	var fitting []string
	for i, counts := range f.byUnit {
		holds := 20*counts.exceeded <= f.rows && counts.approached > 0
		isRunTime := f.mayBeRunTime && 10*counts.equalled > 9*f.rows
		if holds && !isRunTime {
			fitting = append(fitting, unitNames[limitUnits[i]])
		}
	}
	if len(fitting) != 1 {
		return ""
	}
	return fitting[0]
}
