package sweep

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file chooses and names the setups of which the title of a chart speaks.

// Contrast returns the setup that the headline is about and, if there is one, that against which it sets it. That is today's, or
// else one that the headline quotes.
func (r *Review) Contrast() []*Setup {
	rows := r.shortRows()
	if !r.hasGrid {
		rows = lists.Distinct(slices.Concat(rows, r.briefRows()))
	}

	subject := r.focus()
	switch changed := r.changed(r.Base); {
	case r.ChoiceLeads(): // it may advise a packed row, which is no value of an axis
		drawn := lists.Map(r.choices[0].headline.DrawnRows(), r.SetupOf)
		subject = drawn[0]
		rows = slices.Concat(lists.Filter(r.Shown(), r.IsToday), drawn, rows)
	case changed != nil && !r.sizeLeads() && !r.effectLeads():
		subject = changed
	}
	if !slices.Contains(rows, subject) {
		subject = rows[len(rows)-1]
	}

	others := lists.Filter(rows, func(s *Setup) bool { return s != subject })
	if len(others) == 0 || r.ignoresLimitsOf(others[0], subject) {
		return []*Setup{subject}
	}
	return []*Setup{subject, others[0]}
}

// ignoresLimitsOf reports whether a setup other than today's ignores limits that the subject obeys. The site cannot have its figures,
// so the subject would seem to lose what nobody had.
func (sp *Space) ignoresLimitsOf(s, subject *Setup) bool {
	aside := ranking.SetAside([]*ranking.Candidate{&s.Candidate, &subject.Candidate})
	return !sp.IsToday(s) && slices.Contains(aside, &s.Candidate)
}

// Apart tells a setup from some others in a sentence, as "under Kueue (16 nodes)" or "today". It is "" if all are alike.
func (sp *Space) Apart(s *Setup, others []*Setup) string { return sp.apart(s, others, "under ") }

// NameApart is Apart for a label, which has no preposition before a policy.
func (sp *Space) NameApart(s *Setup, others []*Setup) string { return sp.apart(s, others, "") }

func (sp *Space) apart(s *Setup, others []*Setup, beforePolicy string) string {
	if sp.IsToday(s) && !sp.ComparesPolicies() {
		return "today"
	}
	if s == sp.Baseline { // its other values are those of some cell
		return "today under " + sp.gridLabel(sp.Policy(), sp.Base)
	}

	differing := lists.Filter(sp.Dimensions, func(d *Dimension) bool { return sp.tellsApart(d, s, others) })
	var words []string
	switch policy := sp.Policy(); {
	case sp.IsRecommended(s):
		words = append(words, "after the recommended changes")
	case sp.isPacked(s):
		words = append(words, beforePolicy+ranking.WithPacking(s.Scheduler()))
	case slices.Contains(differing, policy):
		words = append(words, beforePolicy+sp.gridLabel(policy, s))
	}

	switch settings := slices.DeleteFunc(differing, (*Dimension).IsPolicy); {
	case len(settings) == 0:
	case words == nil:
		words = append(words, "with "+describeInSentence(s, settings))
	default: // the name of a policy may end in "with topology"
		words = append(words, "("+label(s, settings)+")")
	}
	return strings.Join(words, " ")
}

func (sp *Space) tellsApart(d *Dimension, s *Setup, others []*Setup) bool {
	if slices.Contains(others, sp.Baseline) { // which only borrows the values of a cell
		if d.IsPolicy() {
			return sp.ComparesPolicies()
		}
		return !sp.MarksToday(s, d)
	}
	return slices.ContainsFunc(others, func(other *Setup) bool {
		differsInPacking := d.IsPolicy() && sp.isPacked(s) != sp.isPacked(other) // a packed row has the values of its plain one
		return differsInPacking || !s.Agrees(other, d)
	})
}

// Shared names the values that some setups have in common and today's cluster lacks, as "under Kueue with 16 nodes", or is "".
func (sp *Space) Shared(setups []*Setup) string {
	first := setups[0]
	if slices.Contains(setups, sp.Baseline) {
		return ""
	}
	shared := lists.Filter(sp.changedOn(first, sp.Dimensions), func(d *Dimension) bool { return !sp.tellsApart(d, first, setups) })

	var words []string
	if sp.ComparesPolicies() && slices.Contains(shared, sp.Policy()) {
		words = append(words, "under "+sp.gridLabel(sp.Policy(), first))
	}
	if settings := slices.DeleteFunc(shared, (*Dimension).IsPolicy); len(settings) > 0 {
		words = append(words, "with "+describeInSentence(first, settings))
	}
	return strings.Join(words, " ")
}

// SetupOfCell returns the runs that differ from one of the review's cells in their seed at most. It names them by their values,
// since the steps give some cells no row.
func (sp *Space) SetupOfCell(c *Cell) *Setup {
	at := slices.IndexFunc(sp.grid.points, func(p *Setup) bool { return slices.Contains(p.Cells, c) })
	s := new(*sp.grid.points[at])
	s.Name = cmp.Or(Describe(s, sp.varying()), ranking.SchedulerOf(c.Policy))
	return s
}
