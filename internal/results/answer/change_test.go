package answer

import (
	"math"
	"testing"
)

func TestAChangeSaysOnlyADirectionThatItsValuesShow(t *testing.T) {
	const hour = 3600
	for name, c := range map[string]struct {
		after Value
		verb  string
	}{
		"shorter":               {Time(hour), "fall"},
		"longer":                {Time(9 * hour), "rise"},
		"equal when rounded":    {Time(4*hour + 1), "stay"},
		"a range below":         {TimeRange(0, 2*hour), "fall"},
		"a range above":         {TimeRange(5*hour, 6*hour), "rise"},
		"a range on both sides": {TimeRange(2*hour, 6*hour), "go"},
		"a wait without an end": {Wait(nil), "rise"},
		"a lower bound above":   {AtLeast(5*hour, "at least 5.0h"), "rise"},
		"a lower bound below":   {AtLeast(2*hour, "at least 2.0h"), "go"},
		"unknown":               {Amount(math.NaN(), "unknown"), "go"},
	} {
		if verb, _ := (Change{Before: Time(4 * hour), After: c.after}).words(); verb != c.verb {
			t.Errorf("%s: the verb is %q, want %q", name, verb, c.verb)
		}
	}
}
