package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// A Statement answers one question.
type Statement struct {
	Sentences []string // the answer, which must stand alone as a title, and then its figures
	Premises  []string // clauses on the guesses that the answer takes for granted
	WhatIf    WhatIf
}

// NewStatement makes sentences of the clauses that are not "".
func NewStatement(premises []string, clauses ...string) Statement {
	said := lists.Filter(clauses, func(clause string) bool { return clause != "" })
	return Statement{Sentences: lists.Map(said, text.Sentence), Premises: premises}
}

const premiseOpening = "This holds if "

// InOrder returns the answer under its what-if, its figures, and last one sentence with all premises.
func (s Statement) InOrder() []string {
	sentences := s.WhatIf.begin(s.Sentences)
	if len(sentences) == 0 || len(s.Premises) == 0 {
		return sentences
	}
	return append(slices.Clip(sentences), premiseOpening+text.List(lists.Distinct(s.Premises))+".")
}

// String joins the sentences of InOrder, for a statement that does not lead.
func (s Statement) String() string { return strings.Join(s.InOrder(), " ") }

// If begins a clause with the conditions that say whom it concerns, such as "you run Slurm". There may be none.
func If(conditions []string, clause string) string {
	if len(conditions) == 0 {
		return clause
	}
	return "if " + text.List(conditions) + ", " + clause
}
