package size

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Conditional makes a sentence of a clause on a size. It begins with the setup, such as "with that", and then has the premises.
// Both may be empty.
func Conditional(setup string, premises []string, clause string) string {
	switch {
	case setup != "" && len(premises) > 0:
		clause = setup + ", and if " + text.List(premises) + ", " + clause
	case setup != "":
		clause = setup + ", " + clause
	case len(premises) > 0:
		clause = "if " + text.List(premises) + ", " + clause
	}
	return text.Sentence(clause)
}

// sitePremises returns the clauses on which a purchase holds if only the log shows its nodes or quotas, and otherwise nil.
func (q *Question) sitePremises() []string {
	if q.given == nil || !q.buysNodes() {
		return nil
	}
	return record.SitePremises(q.given.Parsed())
}

// withSitePremises ends a headline with the sitePremises, if it has no action that could begin with it.
func (q *Question) withSitePremises(headline []string) []string {
	premise := q.sitePremises()
	if premise == nil || slices.Equal(headline, []string{NodesMayHelp}) {
		return headline
	}
	return append(slices.Clip(headline), "This holds if "+text.List(premise)+".")
}
