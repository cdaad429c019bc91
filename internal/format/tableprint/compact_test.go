package tableprint

import (
	"strings"
	"testing"
)

func TestRoundedHasTwoSignificantDigits(t *testing.T) {
	for seconds, want := range map[float64]string{0: "0s", 1.54: "1.5s", 24: "24s", 59.6: "1.0m", 597: "10m", 2875: "48m", 3600: "60m",
		14340: "4.0h", 111600: "31h", 501120: "5.8d", 208 * 86400: "208d", -90: "-1.5m"} {
		if got := Rounded(seconds); got != want {
			t.Errorf("%v seconds are %s, want %s", seconds, got, want)
		}
	}
}

func TestCompactWrapsHeadingsAndThenLabels(t *testing.T) {
	g := &Grid{Header: []string{"", "work delay"}, Rows: [][]string{{"gang-topology", "48m"}}, Words: 1}
	for width, want := range map[int]string{
		25: "               work delay|gang-topology         48m",
		20: "                work|               delay|gang-topology    48m",
		17: "           work|          delay|gang-       48m|topology",
	} {
		if got := strings.Join(Compact(g, width), "|"); got != want {
			t.Errorf("in %d columns: %q, want %q", width, got, want)
		}
	}
}

func TestCompactAbbreviatesALongHeading(t *testing.T) {
	g := &Grid{Header: []string{"oversubscription", "time of the end"}, Rows: [][]string{{"4", "7h"}}, Words: 1}
	if got, want := strings.Join(Compact(g, 14), "|"), "oversub…  time|            of|           the|           end|4           7h"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
