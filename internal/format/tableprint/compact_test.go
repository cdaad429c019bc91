package tableprint

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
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
		if got := joined(Compact(g, width)); got != want {
			t.Errorf("in %d columns: %q, want %q", width, got, want)
		}
	}
}

func TestAMarkInParenthesesIsNotBroken(t *testing.T) {
	if got, want := WrapCell("kube-scheduler (what-if)", 22), "kube-scheduler\n(what-if)"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCompactAbbreviatesALongHeading(t *testing.T) {
	g := &Grid{Header: []string{"oversubscription", "time of the end"}, Rows: [][]string{{"4", "7h"}}, Words: 1}
	if got, want := joined(Compact(g, 14)), "oversub…  time|            of|           the|           end|4           7h"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func joined(lines []StyledLine) string {
	return strings.Join(lists.Map(lines, func(line StyledLine) string { return line.Text }), "|")
}

func TestAllLinesOfARecommendedRowAreBold(t *testing.T) {
	g := &Grid{Header: []string{"", "work\ndelay"}, Rows: [][]string{{"a", "3h"}, {"b\nc", "1h"}, {"d", "2h"}}, Words: 1, Recommended: []int{1}}

	got := lists.Map(Compact(g, 80), func(line StyledLine) Style { return line.Style })
	if want := []Style{Plain, Plain, Plain, Bold, Bold, Plain}; !slices.Equal(got, want) {
		t.Errorf("styles = %v, want %v", got, want)
	}
}

func TestAPipeGetsNoEscapeCodes(t *testing.T) {
	const name = "a\x1b[2J\u009b1m"
	var out strings.Builder
	p := &Printer{W: &out}

	p.Lines(Bold.Lines(name))
	p.List(name, []string{name})
	p.Cells([]string{name}, [][]string{{name}}, 1)
	if strings.ContainsAny(out.String(), "\x1b\u009b") {
		t.Errorf("output = %q, want no escape code", &out)
	}
}
