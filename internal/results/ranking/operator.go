package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// withMissingOperator adds to the note on a deadlock that it lasts for lack of an operator, which the scenario of a log has.
func withMissingOperator(n notice.Note, candidates []*Candidate) notice.Note {
	const fact, remedy = " In this scenario, no admin steps in when jobs block each other", "to add one, give --set 'notice={after: 1h, action: suspend}'"
	lacksOperator := func(c *Candidate) bool {
		v := c.verdict(deadlock)
		return v != nil && v.NoOperator
	}
	if !slices.ContainsFunc(candidates, lacksOperator) {
		return n
	}

	n.Text += fact + "."
	if n.Short != "" {
		n.Short += fact + "; " + remedy + "."
	}
	return n.WithRemedy("; ", remedy)
}
