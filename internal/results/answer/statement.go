package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// A Statement answers one question.
type Statement struct {
	Sentences []Sentence // the Decision, and then its Figures and any Reservation
	Premises  []string   // clauses on the guesses that the answer takes for granted
	WhatIf    WhatIf
	Ruling    Ruling // that the Sentences word; empty if they decide nothing
}

// NewStatement makes sentences of a decision and its figures, which are clauses. It skips the figures that are "".
func NewStatement(premises []string, decision string, figures ...string) Statement {
	given := lists.Filter(figures, func(clause string) bool { return clause != "" })
	sentences := slices.Concat(Decision.OfClause(decision), Figures.Of(lists.Map(given, text.Sentence)...))
	return Statement{Sentences: sentences, Premises: premises}
}

const premiseOpening = "This assumes that "

// InOrder returns the answer under its what-if, its figures, and last one sentence with all premises.
func (s Statement) InOrder() []Sentence {
	sentences := s.WhatIf.begin(s.Sentences)
	if len(sentences) == 0 || len(s.Premises) == 0 {
		return sentences
	}
	return slices.Concat(sentences, Premise.Of(premiseOpening+listOfClauses(lists.Distinct(s.Premises))+"."))
}

// listOfClauses has a comma before its "and", since a clause may have an "and" of its own.
func listOfClauses(clauses []string) string {
	last := len(clauses) - 1
	if last == 0 {
		return clauses[0]
	}
	return strings.Join(clauses[:last], ", ") + ", and " + clauses[last]
}

// String joins the sentences of InOrder, for a statement that does not lead.
func (s Statement) String() string { return strings.Join(Texts(s.InOrder()), " ") }

// Further returns a statement for each of some paragraphs that is not "", for the line Also. They decide nothing.
func Further(paragraphs ...string) []Statement {
	return lists.Map(Plain(paragraphs...), func(s Sentence) Statement { return Statement{Sentences: []Sentence{s}} })
}

// AsDetail returns a copy that the format brief leaves out.
func (s Statement) AsDetail() Statement {
	s.Sentences = slices.Clone(s.Sentences)
	for i := range s.Sentences {
		s.Sentences[i].IsDetail = true
	}
	return s
}

// AsBackground returns a copy whose sentences are all background.
func (s Statement) AsBackground() Statement {
	s.Sentences = lists.Map(s.Sentences, Sentence.AsBackground)
	return s
}

func (s Statement) in(medium Medium) string { return strings.Join(wordsIn(medium, s.InOrder()), " ") }

// MarshalText returns the words of a page, since a stored result is only shown as one.
func (s Statement) MarshalText() ([]byte, error) { return []byte(s.in(Page)), nil }

// UnmarshalText takes any paragraph.
func (s *Statement) UnmarshalText(paragraph []byte) error {
	*s = Statement{Sentences: Plain(string(paragraph))}
	return nil
}

// If begins a clause with the conditions that say whom it concerns, such as "you run Slurm". There may be none.
func If(conditions []string, clause string) string {
	if len(conditions) == 0 {
		return clause
	}
	return "if " + text.List(conditions) + ", " + clause
}
