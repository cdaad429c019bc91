package answer

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A Role says what a sentence does in a headline. Its writer sets it, so that no reader depends on the words.
type Role string

// The roles.
const (
	Decision    Role = "decision"    // answers the question, and stands alone; the first one is the title of a page or a slide
	Figures     Role = "figures"     // bears the decision out, and may be left out for lack of room
	Reservation Role = "reservation" // limits the decision or gives the reason for a refusal; no title is shown without it
	Alternative Role = "alternative" // names the rows that are about as good; no title is shown without it
	Premise     Role = "premise"     // names the guesses on which the decision rests; no title is shown without it
	Remedy      Role = "remedy"      // names a flag, so only a terminal shows it
)

// A Sentence is one of a headline.
type Sentence struct {
	Role Role
	Text string
}

// Of gives the role to those of some finished sentences that are not "".
func (r Role) Of(texts ...string) (sentences []Sentence) {
	for _, text := range texts {
		if text != "" {
			sentences = append(sentences, Sentence{r, text})
		}
	}
	return sentences
}

// qualifies reports whether a title would mislead without the sentences that have the role.
func (r Role) qualifies() bool { return r == Reservation || r == Alternative || r == Premise }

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
