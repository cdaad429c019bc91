package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// A Role says what a sentence does in a headline. Its writer sets it, so that no reader depends on the words.
type Role string

// The roles.
const (
	Decision    Role = "decision"    // answers the question, and stands alone; the first one is the title of a page or a slide
	Figures     Role = "figures"     // bears the decision out, and may be left out for lack of room
	Likelihood  Role = "likelihood"  // gives the chance of a size, or names a safer one; no title is shown without it
	Reservation Role = "reservation" // limits the decision or gives the reason for a refusal; no title is shown without it
	Alternative Role = "alternative" // names the rows that are about as good; no title is shown without it
	Premise     Role = "premise"     // names the guesses on which the decision rests; no title is shown without it
	Remedy      Role = "remedy"      // names a flag, so only a terminal shows it
)

// A Sentence is one of a headline or a legend, or a clause of a labelled line. A result stores only its Text.
type Sentence struct {
	Role Role
	Text string
	// Short takes the place of Text and Hint in the format brief. It may be "".
	Short string
	// Everyday takes the place of Text among the risks of a deck. It may be "".
	Everyday string
	// Code identifies the sentence. One that words a note has the code of that note. It may be "".
	Code notice.Code
	// Hint names a flag, so only a terminal shows it. It follows the Text, before any full stop, and begins with its own punctuation.
	Hint string
	// Of is the column that an entry of a legend explains, or that has the figure of another sentence. It may be "".
	Of ColumnID
	// Row is the kind of row that has all that the sentence says, or PlainRow.
	Row      RowKind
	IsDetail bool // the format brief and the slides leave it out
	// IsBackground says that an operator can decide without the sentence. The format brief leaves it out, but the slides keep it,
	// since their audience cannot ask for -o table.
	IsBackground bool

	// Opens says that a terminal shows this entry of a legend above the headline, which already uses its words.
	Opens bool
	// term and meaning are the parts of a Definition, which a terminal sets in two columns. They are "" in any other sentence.
	term, meaning string
	subject       string // of an inferred setting, as a Ground has it
	clause        string // of which OfClause has made the Text, or ""
}

// Definition returns the entry of a legend that explains a term. of is the column with that heading, or "".
func Definition(of ColumnID, term, meaning string) Sentence {
	return Sentence{Text: text.Sentence(term + ": " + meaning), Of: of, term: term, meaning: meaning}
}

// AsBackground returns a copy that the format brief leaves out.
func (s Sentence) AsBackground() Sentence {
	s.IsBackground = true
	return s
}

// in returns the words of the sentence for a medium.
func (s Sentence) in(medium Medium) string {
	if medium == briefText && s.Short != "" {
		return s.Short
	}
	if medium == Page || s.Hint == "" {
		return s.Text
	}
	if clause, isWhole := strings.CutSuffix(s.Text, "."); isWhole {
		return clause + s.Hint + "."
	}
	return s.Text + s.Hint
}

// wordsIn returns those of some sentences for a medium.
func wordsIn(medium Medium, sentences []Sentence) (texts []string) {
	for _, s := range sentences {
		if medium != Page || s.Role != Remedy {
			texts = append(texts, s.in(medium))
		}
	}
	return texts
}

// MarshalText returns the Text, since a stored result is only shown as a page.
func (s Sentence) MarshalText() ([]byte, error) { return []byte(s.Text), nil }

// UnmarshalText takes any text.
func (s *Sentence) UnmarshalText(text []byte) error {
	*s = Sentence{Text: string(text)}
	return nil
}

// Plain returns those of some texts that are not "", for a legend or a labelled line.
func Plain(texts ...string) []Sentence { return Role("").Of(texts...) }

// Details is Plain for sentences that the format brief leaves out.
func Details(texts ...string) []Sentence {
	sentences := Plain(texts...)
	for i := range sentences {
		sentences[i].IsDetail = true
	}
	return sentences
}

// Coded is Plain for sentences that a writer asks for.
func Coded(code notice.Code, texts ...string) []Sentence {
	sentences := Plain(texts...)
	for i := range sentences {
		sentences[i].Code = code
	}
	return sentences
}

// OfNotes gives the role to the sentences of some notes.
func (r Role) OfNotes(notes notice.List) []Sentence {
	return lists.Map(notes, func(n notice.Note) Sentence { return Sentence{Role: r, Text: n.Sentence(), Code: n.Code} })
}

// Of gives the role to those of some finished sentences that are not "".
func (r Role) Of(texts ...string) (sentences []Sentence) {
	for _, text := range texts {
		if text != "" {
			sentences = append(sentences, Sentence{Role: r, Text: text})
		}
	}
	return sentences
}

// OfClause makes a sentence with the role. It keeps the clause, so that a what-if can precede a name without changing its spelling.
func (r Role) OfClause(clause string) []Sentence {
	return []Sentence{{Role: r, Text: text.Sentence(clause), clause: clause}}
}

// qualifies reports whether a title would mislead without the sentences that have the role.
func (r Role) qualifies() bool {
	return r == Likelihood || r == Reservation || r == Alternative || r == Premise
}

// Texts returns the words of some sentences.
func Texts(sentences []Sentence) (texts []string) {
	for _, s := range sentences {
		texts = append(texts, s.Text)
	}
	return texts
}

// Only returns those of some sentences that have one of the roles.
func Only(sentences []Sentence, roles ...Role) []Sentence {
	return lists.Filter(sentences, func(s Sentence) bool { return slices.Contains(roles, s.Role) })
}

// Without returns those of some sentences that lack the role.
func Without(sentences []Sentence, role Role) []Sentence {
	return lists.Filter(sentences, func(s Sentence) bool { return s.Role != role })
}
