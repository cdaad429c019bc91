package notice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Note is one thing that a result assumes or warns of.
type Note struct {
	Kind     Kind // empty for an ordinary assumption or warning
	Code     Code
	Weight   Weight
	Text     string    // the fact, as a clause or as whole sentences
	Remedy   string    // what to do about it, without a full stop; it has any flags, and a page leaves it out
	Short    string    // both for one screen, or ""; notes with equal short texts share a line there
	Policies []string  // the labels of the policies that it is about; none if it holds under all
	Settings []Setting // what they ignore, for KindIgnored

	From Fact // that it words, or the zero value

	joint string // the punctuation between Text and Remedy
}

// Kind says why an input does not reach the result as it was given.
type Kind string

// The kinds of notice. KindNotModelled fails --strict, and so does an ignored rule of a site.
const (
	KindNotModelled Kind = "not modelled" // can change the result, and no policy simulates it
	KindNotImported Kind = "not imported" // an importer left it out of the scenario
	KindGuessed     Kind = "guessed"      // the input does not give the value
	KindIgnored     Kind = "ignored"      // the scenario sets it, and a policy has no equivalent
)

// Code names the subject of a note in lower-case words with hyphens, and stays when its sentence is
// reworded. A code that another package asks for has a constant in codes.go.
type Code string

// Weight says what a note means for an answer.
type Weight int

// The weights, lightest first.
const (
	Background  Weight = iota // says how the result was made
	MayChange                 // the answer could be another one
	MayReverse                // it is likely to be, so the note stands in the headline
	StopsAnswer               // there is no answer until the user deals with it
)

// Assumption formats a note of weight Background.
func Assumption(code Code, format string, args ...any) Note {
	return Note{Code: code, Text: fmt.Sprintf(format, args...)}
}

// Warning formats a note of weight MayChange.
func Warning(code Code, format string, args ...any) Note {
	return Note{Code: code, Weight: MayChange, Text: fmt.Sprintf(format, args...)}
}

// Doubt formats a note of weight MayReverse.
func Doubt(code Code, format string, args ...any) Note {
	return Warning(code, format, args...).Weighing(MayReverse)
}

// Each returns a note for each of some texts that is not empty.
func Each(code Code, w Weight, texts ...string) (notes List) {
	for _, t := range texts {
		if t != "" {
			notes = append(notes, Note{Code: code, Weight: w, Text: t})
		}
	}
	return notes
}

// Note formats a notice of weight MayChange, whose sentence begins with the name of the kind. For
// KindIgnored, use Ignores.
func (k Kind) Note(code Code, format string, args ...any) Note {
	return Note{Kind: k, Code: code, Weight: MayChange, Text: k.prefix() + fmt.Sprintf(format, args...)}
}

func (k Kind) prefix() string { return string(k) + ": " }

// Opening precedes the Subject of a notice in a sentence. It is "" for a kind whose notices are sentences already.
func (k Kind) Opening() string {
	return map[Kind]string{KindNotModelled: "The simulation lacks the following: ", KindGuessed: "gangplan had to guess the following: "}[k]
}

// Weighing returns the note with another weight.
func (n Note) Weighing(w Weight) Note {
	n.Weight = w
	return n
}

// WithRemedy returns the note with a remedy, which a terminal prints after a joint such as "; " or ". ".
func (n Note) WithRemedy(joint, format string, args ...any) Note {
	n.Remedy = fmt.Sprintf(format, args...)
	if n.Remedy != "" {
		n.joint = joint
	}
	return n
}

// WithShort returns the note with a short text.
func (n Note) WithShort(format string, args ...any) Note {
	n.Short = fmt.Sprintf(format, args...)
	return n
}

// About returns an ordinary note with the name of its file before its sentence.
func (n Note) About(file string) Note {
	n.Text = file + ": " + n.Text
	return n
}

// String returns the fact with its remedy.
func (n Note) String() string {
	if n.Remedy == "" {
		return n.Text
	}
	fact, isSentence := strings.CutSuffix(n.Text, ".")
	both := fact + n.Hint()
	if isSentence {
		both += "."
	}
	return both
}

// Hint returns the remedy with the punctuation that joins it to the fact, or "" if the note has no remedy.
func (n Note) Hint() string {
	if n.Remedy == "" {
		return ""
	}
	return cmp.Or(n.joint, "; ") + n.Remedy
}

// Sentence returns the fact and its remedy with a capital letter and a full stop.
func (n Note) Sentence() string {
	if opening := n.Kind.Opening(); opening != "" {
		return opening + strings.TrimSuffix(n.Subject(), ".") + "."
	}
	if strings.HasSuffix(n.Text, ".") {
		return n.String()
	}
	first, _, _ := strings.Cut(n.Text, " ")
	beginsWithName := n.Kind == KindIgnored || n.Kind == "" && strings.HasSuffix(first, ":") // of a policy or a file
	if beginsWithName {
		return n.String() + "."
	}
	return text.Sentence(n.String())
}

// Fact is Sentence without the remedy.
func (n Note) Fact() string {
	n.Remedy = ""
	return n.Sentence()
}

// Brief returns the short text, or else the sentence.
func (n Note) Brief() string { return cmp.Or(n.Short, n.Sentence()) }

// ForPage returns the shortest form of a note for a reader who has no command line. The short text of a note with a remedy
// has that remedy too, so a page gets the fact instead.
func (n Note) ForPage() string {
	if n.Remedy != "" {
		return n.Fact()
	}
	return n.Brief()
}

// Subject returns the sentence without the name of its kind.
func (n Note) Subject() string { return strings.TrimPrefix(n.String(), n.Kind.prefix()) }

// IsNotice reports whether the note must stand above the numbers.
func (n Note) IsNotice() bool { return n.Kind != "" }

// InHeadline reports whether the note stops or could reverse an answer, so that no screen may leave it out.
func (n Note) InHeadline() bool { return n.Weight >= MayReverse }

// FailsStrict reports whether the note makes --strict exit with 1.
func (n Note) FailsStrict() bool {
	return n.Kind == KindNotModelled || slices.ContainsFunc(n.Settings, func(s Setting) bool { return s.OfSite })
}

// List holds notes in the order in which they are shown. No
// method but Add changes a list, so copies of a scenario may share theirs.
type List []Note

// Add appends the notes whose sentences the list lacks.
func (l *List) Add(notes ...Note) {
	for _, n := range notes {
		if !l.Contains(n) {
			*l = append(slices.Clip(*l), n)
		}
	}
}

// Contains reports whether the list has a note, whatever weight each of the two has been given.
func (l List) Contains(n Note) bool {
	return slices.ContainsFunc(l, func(have Note) bool { return have.Text == n.Text || have.String() == n.String() })
}

// Join returns the distinct notes of the lists, in order. The result is never nil.
func Join(lists ...List) List {
	all := List{}
	all.Add(slices.Concat(lists...)...)
	return all
}

// Has reports whether a note has the code.
func (l List) Has(code Code) bool {
	return slices.ContainsFunc(l, func(n Note) bool { return n.Code == code })
}

// Where returns the notes that keep accepts.
func (l List) Where(keep func(Note) bool) List { return lists.Filter(l, keep) }

// Only returns the notes that have one of the codes, in the order of the codes.
func (l List) Only(codes ...Code) (notes List) {
	for _, code := range codes {
		notes = append(notes, l.Where(func(n Note) bool { return n.Code == code })...)
	}
	return notes
}

// OfWeight returns the notes with a weight.
func (l List) OfWeight(w Weight) List { return l.Where(func(n Note) bool { return n.Weight == w }) }

// Without returns the notes that have none of the codes.
func (l List) Without(codes ...Code) List {
	return l.Where(func(n Note) bool { return !slices.Contains(codes, n.Code) })
}

// Ordinary returns the notes that are no notices.
func (l List) Ordinary() List { return l.Where(func(n Note) bool { return !n.IsNotice() }) }

// OfScenario returns the distinct notices that hold under every policy.
func (l List) OfScenario() List {
	return Join(l).Where(func(n Note) bool { return n.IsNotice() && n.Kind != KindIgnored })
}

// IgnoredBy returns the notices that say what the policy with a label ignores.
func (l List) IgnoredBy(label string) List {
	return Join(l).Where(func(n Note) bool { return n.Kind == KindIgnored && slices.Contains(n.Policies, label) })
}

// Strings returns the sentences, or nil if there are none.
func (l List) Strings() []string { return lists.Map(l, Note.String) }

// Sentences returns the Sentence of each note.
func (l List) Sentences() []string { return lists.Map(l, Note.Sentence) }
