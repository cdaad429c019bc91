package kueueversion

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Gate is a feature gate with its releases.
type Gate struct {
	Name string

	// history has a word RELEASE:STATE for each change, oldest first. The state is the default, on or off; locked, which
	// allows only the previous default; or absent.
	history string
	// needs has a word RELEASE:GATE for each gate that must be on with this one, from that release on.
	needs string
}

// A Period is a range of releases in which a gate has one state.
type Period struct {
	Since, Until string // the first and the last release; "" is open, and a minor release includes its patches

	IsAbsent, IsOn, IsLocked bool // IsOn is the default
}

// Periods returns the states of the gate, oldest first. The first is the time before any release had it.
func (g Gate) Periods() []Period {
	periods := []Period{{IsAbsent: true}}
	for change := range strings.FieldsSeq(g.history) {
		since, state, _ := strings.Cut(change, ":")
		previous := &periods[len(periods)-1]
		previous.Until = lastBefore(since)

		next := Period{Since: since, IsAbsent: state == "absent", IsLocked: state == "locked"}
		next.IsOn = state == "on" || next.IsLocked && previous.IsOn
		periods = append(periods, next)
	}
	return periods
}

// IsOnIn reports whether a release of the table, such as 0.19.1, has the gate on by default.
func (g Gate) IsOnIn(release string) (isOn bool) {
	for _, p := range g.Periods()[1:] {
		if slices.Compare(numbersOf(p.Since), numbersOf(release)) <= 0 {
			isOn = p.IsOn
		}
	}
	return isOn
}

// NewlyNeeds returns the gates that a release is the first to require beside this one.
func (g Gate) NewlyNeeds(release string) (names []string) {
	for need := range strings.FieldsSeq(g.needs) {
		name, isNew := strings.CutPrefix(need, release+":")
		if isNew {
			names = append(names, name)
		}
	}
	return names
}

// GateNames returns the names of all Gates.
func GateNames() []string { return lists.Map(Gates, func(g Gate) string { return g.Name }) }

// MayHaveNewGates reports whether the numbers of a release name a later patch than the table knows, which may have gates
// of later minor releases. A release without a patch number stands for its newest patch.
func MayHaveNewGates(r []int) bool {
	return slices.ContainsFunc(newestRead, func(read []int) bool {
		return slices.Equal(r[:2], read[:2]) && (len(r) == 2 || r[2] > read[2])
	})
}

// lastBefore returns 0.18 for 0.19 and 0.19.0, and 0.19.1 for 0.19.2.
func lastBefore(release string) string {
	numbers := numbersOf(strings.TrimSuffix(release, ".0"))
	numbers[len(numbers)-1]--
	return strings.Join(lists.Map(numbers, strconv.Itoa), ".")
}

func numbersOf(release string) []int {
	return lists.Map(strings.Split(release, "."), func(digits string) int {
		n, _ := strconv.Atoi(digits) // a test checks the table
		return n
	})
}
