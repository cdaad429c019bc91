package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// A Slide has the sentences of a screen in the parts among which a chart chooses, since it has no room for all.
type Slide struct {
	Headline []SlideSentence

	// Doubts hold for every figure of the answer, since a finding stops it.
	Doubts []string
	// Mismatch is "" unless the replay does not match its log well. It holds for every simulated figure.
	Mismatch string
	// Scope says for which jobs the size of the headline holds, and is "" without a size. A slide of that headline always has it.
	Scope string
	// Caveats could reverse the headline. AllCaveats also has the lesser ones, even those for which a screen has no room.
	Caveats, AllCaveats []string
	// Guesses are clauses on what was found in the log or assumed.
	Guesses []string
	// Lines are those of the screen. Each guess has a line of its own.
	Lines []Line
}

// A SlideSentence is one of the headline. The first one must not be shown without those that qualify it.
type SlideSentence struct {
	Text      string
	Qualifies bool
	IsGain    bool // it has the first figures of the decision
	IsChance  bool // it is a part of the decision, and so takes the room of no other sentence
}

// goodMatch is the Match of a LogCheck that needs no remark.
const goodMatch = "good"

// scopeOfSizes is shorter than the note, which would often take the room of the gain.
const scopeOfSizes = "These sizes fit this log; busier months need more nodes."

// Slide divides an answer that has a Brief. premises are the codes of the lesser findings that count as Caveats.
func (a *Answer) Slide(premises ...notice.Code) *Slide {
	screen := a.Screen(Page)
	s := &Slide{}

	// 1. The roles say which sentences the title keeps.
	headline := screen.sentences
	gain := slices.IndexFunc(headline, isOfFigures)
	for i, sentence := range headline {
		s.Headline = append(s.Headline, SlideSentence{sentence.Text, sentence.Role.qualifies(), i == gain, sentence.Role == Likelihood})
	}

	// 2. Some doubts are about all figures.
	if a.Lead() == StopLeads && !a.Brief.IsRefusal {
		s.Doubts = screen.Headline
	}
	if check := a.Brief.Check; check != nil && check.Match != "" && check.Match != goodMatch {
		s.Mismatch = matchSentence(check.Match)
	}

	// 3. A screen of the major findings has the caveats.
	major := *a
	isMinor := func(n notice.Note) bool { return n.Weight == notice.MayChange && !slices.Contains(premises, n.Code) }
	major.Findings = slices.DeleteFunc(slices.Clone(a.Findings), isMinor)
	s.Caveats = major.Screen(Page).Caveats
	if notice.List(a.Findings).Has(notice.FitsLoggedJobs) {
		s.Scope = scopeOfSizes
	}
	lesser := slices.Concat(screen.Caveats, screen.omittedCaveats)
	s.AllCaveats = lists.Distinct(slices.Concat(s.Caveats, lesser))

	// 4. What the log suggests is a guess too.
	s.Guesses = screen.guesses
	s.Lines = screen.Lines
	return s
}

func isOfFigures(s Sentence) bool { return s.Role == Figures }

func matchSentence(grade string) string { return "The replay is a " + grade + " match for the log." }

// SentencesOf divides some texts at their full stops, so that a slide can shorten a caption.
func SentencesOf(texts ...string) []string {
	joined := strings.Join(strings.Fields(strings.Join(texts, " ")), " ")
	sentences := lists.Map(strings.SplitAfter(joined, ". "), strings.TrimSpace)
	return lists.Filter(sentences, func(sentence string) bool { return sentence != "" })
}
