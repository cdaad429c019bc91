package kueueversion

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestTheTableOfGatesIsWellFormed(t *testing.T) {
	history := regexp.MustCompile(`^(0\.\d+(\.\d+)?:(on|off|locked|absent)( |$))+$`)
	need := regexp.MustCompile(`^0\.(17\.4|19\.1|20):(\w+)$`) // the gate for manifests has a rule for each of these
	names := GateNames()
	if !slices.IsSorted(names) || len(slices.Compact(slices.Clone(names))) != len(names) {
		t.Error("the names are not sorted, or one is repeated")
	}

	for _, g := range Gates {
		byRelease := func(a, b Period) int { return slices.Compare(numbersOf(a.Since), numbersOf(b.Since)) }
		if !history.MatchString(g.history) || !slices.IsSortedFunc(g.Periods(), byRelease) {
			t.Errorf("%s has the history %q", g.Name, g.history)
		}
		for word := range strings.FieldsSeq(g.needs) {
			match := need.FindStringSubmatch(word)
			if match == nil || !slices.Contains(names, match[2]) {
				t.Errorf("%s needs %q", g.Name, word)
			}
		}
	}
}

func TestPeriodsOfAGate(t *testing.T) {
	g := Gate{history: "0.13.8:off 0.14.0:absent 0.14.3:on 0.17:locked 0.19:absent"}
	want := []Period{
		{Until: "0.13.7", IsAbsent: true},
		{Since: "0.13.8", Until: "0.13"},
		{Since: "0.14.0", Until: "0.14.2", IsAbsent: true},
		{Since: "0.14.3", Until: "0.16", IsOn: true},
		{Since: "0.17", Until: "0.18", IsOn: true, IsLocked: true},
		{Since: "0.19", IsAbsent: true},
	}
	if got := g.Periods(); !slices.Equal(got, want) {
		t.Errorf("periods = %+v, want %+v", got, want)
	}
	for release, want := range map[string]bool{"0.13.8": false, "0.14.3": true, "0.17.4": true, "0.19.1": false} {
		if got := g.IsOnIn(release); got != want {
			t.Errorf("on in %s = %v, want %v", release, got, want)
		}
	}
}

func TestOnlyUnreadPatchesMayHaveNewGates(t *testing.T) {
	for release, want := range map[string]bool{"0.17": false, "0.19.2": false, "0.19.3": true, "0.19": true, "0.18.7": true} {
		if got := MayHaveNewGates(numbersOf(release)); got != want {
			t.Errorf("%s: got %v, want %v", release, got, want)
		}
	}
}
