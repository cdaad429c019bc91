package answer

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A Value is a figure or its range, as a sentence quotes it.
type Value struct {
	low, high float64
	words     string
}

// Amount is a figure that is already written. The number gives the direction of a Change, and is NaN if it is unknown.
func Amount(number float64, words string) Value { return Value{number, number, words} }

// AtLeast is a figure that is already written, and of which only a lower bound is known.
func AtLeast(bound float64, words string) Value { return Value{bound, math.Inf(1), words} }

// Time is a wait or a delay.
func Time(seconds float64) Value { return Amount(seconds, tableprint.Rounded(seconds)) }

// Wait is Time for a wait, which is nil if it never ends.
func Wait(seconds *float64) Value {
	if seconds == nil {
		return Amount(math.Inf(1), tableprint.RoundedWait(nil))
	}
	return Time(*seconds)
}

// TimeRange is an estimated time, in seconds.
func TimeRange(low, high float64) Value {
	least, most := tableprint.Rounded(low), tableprint.Rounded(high)
	if least == most {
		return Value{low, high, least}
	}
	return Value{low, high, fmt.Sprintf("between %s and %s", least, most)}
}

// String returns words such as "46m" or "between 19m and 2.0h".
func (v Value) String() string { return v.words }

// A Change is the predicate of a sentence on a figure. It says the direction, unless the ranges overlap.
type Change struct{ Before, After Value }

// IsNone reports whether both values read the same.
func (c Change) IsNone() bool { return c.Before.words == c.After.words }

// String returns words such as "falls from 4.7h to 46m".
func (c Change) String() string {
	verb, rest := c.words()
	if verb == "go" {
		return "goes " + rest
	}
	return verb + "s " + rest
}

// Plural follows a subject such as "the idle GPU-hours".
func (c Change) Plural() string {
	verb, rest := c.words()
	return verb + " " + rest
}

// Expected is for an estimate, as in "should fall from 18h to between 19m and 2.0h".
func (c Change) Expected() string { return "should " + c.Plural() }

func (c Change) words() (verb, rest string) {
	fromTo := fmt.Sprintf("from %s to %s", c.Before, c.After)
	switch {
	case c.IsNone():
		return "stay", "at " + c.After.words
	case c.After.high <= c.Before.low:
		return "fall", fromTo
	case c.After.low >= c.Before.high:
		return "rise", fromTo
	}
	return "go", fromTo
}
