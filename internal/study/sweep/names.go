package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// This file names the cells of a sweep, and sets of them, for every sentence, legend and label.

// term is the short form of Phrase, for a name that has several values.
func (d *Dimension) term(s *Setup) string {
	if d.isFactor() {
		return d.Label(s) + " " + d.Title
	}
	return d.Phrase(s)
}

// Describe names a setup on some dimensions, as "14 nodes, 1.5× demand" or "quotas llm=80, vision=48".
func Describe(s *Setup, on []*Dimension) string {
	if len(on) == 1 {
		return on[0].Phrase(s)
	}
	return label(s, on)
}

// describeInSentence is Describe with "and" before the last value, since a comma there would seem to end the phrase.
func describeInSentence(s *Setup, on []*Dimension) string {
	if len(on) == 1 {
		return on[0].Phrase(s)
	}
	return text.List(terms(s, on))
}

func label(s *Setup, on []*Dimension) string { return strings.Join(terms(s, on), ", ") }

// terms has one for each of some dimensions, but only one for all quotas.
func terms(s *Setup, on []*Dimension) (all []string) {
	quotas := lists.Filter(on, func(d *Dimension) bool { return d.quotaQueue() != "" })
	for _, d := range on {
		switch {
		case len(quotas) < 2 || !slices.Contains(quotas, d):
			all = append(all, d.term(s))
		case d == quotas[0]:
			pairs := lists.Map(quotas, func(q *Dimension) string { return q.quotaQueue() + "=" + q.Label(s) })
			all = append(all, "quotas "+strings.Join(pairs, ", "))
		}
	}
	return all
}

// changedOn returns those of some dimensions on which a setup differs from today. Without a today, that is all of them.
func (sp *Space) changedOn(s *Setup, on []*Dimension) []*Dimension {
	return lists.Filter(on, func(d *Dimension) bool { return !sp.MarksToday(s, d) })
}

// settingOf names a setup of a sweep with several axes by the values in which it differs from today, apart from its policy.
// It is "" for today's values.
func (sp *Space) settingOf(s *Setup) string { return label(s, sp.changedOn(s, sp.Except(sp.Policy()))) }

// policyOf names the policy of a setup. It is "" if the sweep compares none, and the setup has no recommended changes.
func (sp *Space) policyOf(s *Setup) string {
	policy := sp.Policy()
	isAsToday := policy == nil || sp.advises() && policy.IsToday(s)
	switch isPacked := slices.Contains(sp.Packed, s); {
	case isAsToday && isPacked:
		return s.Scheduler() + ranking.PackingMark
	case isPacked:
		return policy.Label(s) + ranking.PackingMark
	case isAsToday:
		return ""
	}
	return policy.Label(s)
}

// nameOf joins the policy and the setting of a setup.
func (sp *Space) nameOf(s *Setup) string {
	return withComma(sp.policyOf(s)) + cmp.Or(sp.settingOf(s), label(s, sp.Except(sp.Policy())))
}

// combinationOf names the values of a setup on some axes of choices.
func (sp *Space) combinationOf(s *Setup, on []*Dimension) string {
	if len(on) == 1 {
		return on[0].Phrase(s)
	}

	changed := sp.changedOn(s, on)
	areQuotas := !slices.ContainsFunc(on, func(d *Dimension) bool { return d.quotaQueue() == "" })
	switch {
	case len(changed) > 0:
		return describeInSentence(s, changed)
	case areQuotas:
		return "today's quotas"
	}
	return "today's settings"
}

// rangeOf words the values of some setups as "a timeout of 15m to 30m". It returns "" unless those are several, and no other
// value of the sweep lies between them.
func (sp *Space) rangeOf(d *Dimension, setups []*Setup) string {
	magnitude := func(s *Setup) float64 {
		value, _ := d.magnitude(s)
		return value
	}
	isUnordered := func(s *Setup) bool {
		_, isOrdered := d.magnitude(s)
		return !isOrdered
	}
	if d.IsPolicy() || slices.ContainsFunc(setups, isUnordered) {
		return ""
	}

	byMagnitude := func(a, b *Setup) int { return cmp.Compare(magnitude(a), magnitude(b)) }
	low, high := slices.MinFunc(setups, byMagnitude), slices.MaxFunc(setups, byMagnitude)
	isGap := func(s *Setup) bool {
		liesBetween := !isUnordered(s) && magnitude(s) > magnitude(low) && magnitude(s) < magnitude(high)
		return liesBetween && !slices.ContainsFunc(setups, func(own *Setup) bool { return own.Agrees(s, d) })
	}
	if magnitude(low) == magnitude(high) || slices.ContainsFunc(sp.Setups, isGap) {
		return ""
	}
	return d.wordsFor(d.Label(low) + " to " + d.Label(high))
}

// wordsFor is the term of the axis with a range in the place of one value.
func (d *Dimension) wordsFor(values string) string {
	switch {
	case d.isFactor(), d.isRatio():
		return values + " " + d.Title
	case d.event != "":
		return d.startOfEvent(values)
	case d.counts != "":
		return values + " " + d.counts + "s"
	case d.setsNumber(matrix.RacksPath) && d.Role == SizeRole:
		return values + " racks"
	case d.setsNumber("cluster.synthetic.hosts") && d.Role == SizeRole:
		return values + " hosts per rack"
	}
	return cmp.Or(d.inWords(values), d.Title+" "+values)
}

// rangeAlongOneAxis names setups as a range of values, if they form one and are more than a sentence may list. It returns ""
// in a sweep of sizes, because a note has its own words for the smallest sizes.
func (sp *Space) rangeAlongOneAxis(setups, among []*Setup) string {
	if len(setups) <= mostListed || sp.sizeAxes() != nil {
		return ""
	}
	return sp.sharedBy(setups, among)
}

// sharedBy names some setups as "under Kueue on 12 nodes with a timeout of 1m". It returns "" if no such words tell them from
// the others among which they stand.
func (sp *Space) sharedBy(setups, among []*Setup) string {
	limited := lists.Filter(sp.Dimensions, func(d *Dimension) bool { return len(Groups(setups, d)) < len(Groups(among, d)) })
	hasSharedValues := func(s *Setup) bool {
		lacksValue := func(d *Dimension) bool {
			return !slices.ContainsFunc(setups, func(own *Setup) bool { return own.Agrees(s, d) })
		}
		return !slices.ContainsFunc(limited, lacksValue)
	}
	if len(lists.Filter(among, hasSharedValues)) > len(setups) {
		return ""
	}

	var policies, sizes, others []string
	isUnchanged := func(s *Setup) bool { return !sp.IsRecommended(s) }
	for _, d := range limited {
		values := sp.valuesOf(d, setups)
		switch {
		case values == "":
			return ""
		case d.IsPolicy() && !slices.ContainsFunc(setups, isUnchanged):
			others = append(others, "the recommended changes")
		case sp.hasBlocksOfSettings(d) && !slices.ContainsFunc(setups, sp.IsRecommended): // both blocks have the same scheduler
			others = append(others, "today's settings")
		case d.IsPolicy() && !slices.ContainsFunc(setups, func(s *Setup) bool { return s.StepChanges == nil }):
			others = append(others, values)
		case d.IsPolicy():
			policies = append(policies, values)
		case d.Role == SizeRole:
			sizes = append(sizes, values)
		default:
			others = append(others, values)
		}
	}

	parts := []string{after("under", policies), after("on", sizes), after("with", others)}
	return strings.Join(lists.Filter(parts, func(part string) bool { return part != "" }), " ")
}

// valuesOf words the values that some setups have on one axis. It returns "" if they are many, and form no range.
func (sp *Space) valuesOf(d *Dimension, setups []*Setup) string {
	examples := lists.Map(Groups(setups, d), func(same []*Setup) *Setup { return same[0] })
	if words := sp.rangeOf(d, examples); words != "" {
		return words
	}
	if len(examples) > mostListed {
		return ""
	}
	return text.Alternatives(slices.Sorted(slices.Values(lists.Map(examples, d.term))))
}

// after lists some phrases after a preposition. It is "" without any.
func after(preposition string, phrases []string) string {
	if len(phrases) == 0 {
		return ""
	}
	return preposition + " " + text.List(phrases)
}

// actionOf is the clause that advises the values of a setup on some axes of choices.
func (r judging) actionOf(s *Setup, on []*Dimension) string {
	changed := r.changedOn(s, on)
	switches := lists.Filter(changed, (*Dimension).isSwitch)
	if len(on) == 1 && on[0].event != "" {
		return fmt.Sprintf("start %s at %s", on[0].event, on[0].Label(s))
	}
	if switches == nil {
		return "use " + r.combinationOf(s, on)
	}

	actions := lists.Map(switches, func(d *Dimension) string { return d.switchAction(s) })
	if others := slices.DeleteFunc(changed, (*Dimension).isSwitch); len(others) > 0 {
		actions = append(actions, "use "+describeInSentence(s, others))
	}
	return text.List(actions)
}

// switchAction has the words of a recommendation for the switches that one can name.
func (d *Dimension) switchAction(s *Setup) string {
	switch isOn := d.value(s) == "true"; {
	case isOn && d.Sets("borrowing"):
		return "let the queues borrow"
	case isOn && d.Sets("packing"):
		return "pack pods"
	}
	return fmt.Sprintf("turn %s %s", d.Label(s), d.Title)
}

// magnitude returns the value of a setup as a number. The second result is false for a value that has no place among
// numbers, such as none among intervals.
func (d *Dimension) magnitude(s *Setup) (float64, bool) {
	if d.Numbers != nil {
		return d.Number(s), true
	}
	length, notDuration := file.ParseDuration(d.value(s))
	return float64(length), notDuration == nil
}

// mostListed is the number of cells, or of values of one axis, that a sentence may list.
const mostListed = 2

// Where implements ranking.CellNamer.
func (r *Review) Where(some, all []*ranking.Candidate) string {
	setups, among := lists.Map(some, r.SetupOf), r.Shown()
	if all != nil {
		among = lists.Map(all, r.SetupOf)
	}
	if slices.Contains(setups, nil) || slices.Contains(among, nil) {
		return ""
	}

	// The names of the rows of one axis can be listed, so only a range says more.
	if len(r.axes()) < 2 && !slices.ContainsFunc(setups, r.IsRecommended) {
		return r.rangeAlongOneAxis(setups, among)
	}

	// 1. Name what the cells share, if that leaves out all others.
	if shared := r.sharedBy(setups, among); shared != "" {
		return shared
	}

	// 2. List them, if they are few.
	if len(setups) <= mostListed {
		each := lists.Map(setups, func(s *Setup) string { return r.sharedBy([]*Setup{s}, among) })
		return strings.Join(each, ", and ")
	}

	// 3. Point to the grid, if flagCells has marked the cells there. Several sentences may do so, and then share its mark.
	if r.onUnnamed != nil {
		r.onUnnamed(setups)
	}
	if slices.ContainsFunc(setups, func(s *Setup) bool { return !r.IsFlagged(s) }) {
		return fmt.Sprintf("in %d of the %d cells", len(setups), len(among))
	}
	if len(r.Shown()) > mostGridCells { // the grid may hold an axis, and so lack some of them
		return fmt.Sprintf("in %d of the %d cells (%s)", len(setups), len(among), answer.Flagged)
	}
	if len(r.flagged) > len(setups) {
		return fmt.Sprintf("in %d of the cells %s", len(setups), answer.Flagged)
	}
	return fmt.Sprintf("in the %d cells %s", len(setups), answer.Flagged)
}
