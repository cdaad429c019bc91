package upstream

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Gate is a feature gate with its releases.
type Gate struct {
	Name string

	// history has a word RELEASE:STATE for each change, oldest first. The state is the default, on or off; locked, which
	// allows only the previous default; locked-on or locked-off, which also changes it; or absent.
	history string
	// needs has a word SPANS:GATE for each gate that must be on with this one. Commas separate the spans, and each is
	// FIRST-LAST, or FIRST if it has not ended.
	needs string
}

// Gates are the feature gates of one program, sorted by name.
type Gates []Gate

// Names returns the names of the gates.
func (gs Gates) Names() []string { return lists.Map(gs, func(g Gate) string { return g.Name }) }

// Lookup finds a gate by its name.
func (gs Gates) Lookup(name string) (Gate, bool) {
	i, found := slices.BinarySearchFunc(gs, name, func(g Gate, name string) int { return strings.Compare(g.Name, name) })
	if !found {
		return Gate{}, false
	}
	return gs[i], true
}

// A Span is a range of releases.
type Span struct {
	Since, Until string // the first and the last release; "" is open, and a minor release includes its patches
}

func (s Span) first() []int { return append(numbersOf(s.Since), 0) }

func (s Span) last() []int { return append(numbersOf(s.Until), math.MaxInt, math.MaxInt) }

// Overlaps returns the releases that two lists of spans have in common.
func Overlaps(some, others []Span) (common []Span) {
	for _, a := range some {
		for _, b := range others {
			if slices.Compare(a.first(), b.first()) > 0 {
				b.Since = a.Since
			}
			if slices.Compare(a.last(), b.last()) < 0 {
				b.Until = a.Until
			}
			if slices.Compare(b.first(), b.last()) <= 0 {
				common = append(common, b)
			}
		}
	}
	return common
}

// A Period is a span in which a gate has one state.
type Period struct {
	Span

	IsAbsent, IsOn, IsLocked bool // IsOn is the default
}

// Periods returns the states of the gate, oldest first. The first is the time before any release had it.
func (g Gate) Periods() []Period {
	periods := []Period{{IsAbsent: true}}
	for change := range strings.FieldsSeq(g.history) {
		since, state, _ := strings.Cut(change, ":")
		previous := &periods[len(periods)-1]
		previous.Until = lastBefore(since)

		next := Period{Since: since, IsAbsent: state == "absent", IsLocked: strings.HasPrefix(state, "locked")}
		next.IsOn = state == "on" || state == "locked-on" || state == "locked" && previous.IsOn
		periods = append(periods, next)
	}
	return periods
}

// SpansWithDefault returns the releases that have the gate, with a default of on or of off.
func (g Gate) SpansWithDefault(isOn bool) (spans []Span) {
	continues := false
	for _, p := range g.Periods() {
		matches := !p.IsAbsent && p.IsOn == isOn
		switch {
		case matches && continues:
			spans[len(spans)-1].Until = p.Until
		case matches:
			spans = append(spans, p.Span)
		}
		continues = matches
	}
	return spans
}

// A Need is a gate that must be on with another one.
type Need struct {
	Name  string
	Spans []Span // the releases that demand it
}

// Needs returns the gates that some release requires beside this one.
func (g Gate) Needs() (needs []Need) {
	for word := range strings.FieldsSeq(g.needs) {
		spans, name, _ := strings.Cut(word, ":")
		needs = append(needs, Need{Name: name, Spans: lists.Map(strings.Split(spans, ","), func(span string) Span {
			since, until, _ := strings.Cut(span, "-")
			return Span{Since: since, Until: until}
		})})
	}
	return needs
}

// MayHaveNewGates reports whether the numbers of a release of Kueue name a later patch than the table knows, which may have
// gates of later minor releases. A release without a patch number stands for its newest patch.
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

// numbersOf returns nil for "".
func numbersOf(release string) (numbers []int) {
	for digits := range strings.FieldsFuncSeq(release, func(r rune) bool { return r == '.' }) {
		n, _ := strconv.Atoi(digits) // a test checks the tables
		numbers = append(numbers, n)
	}
	return numbers
}
