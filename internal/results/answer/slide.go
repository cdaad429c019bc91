package answer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
)

// A Slide has the sentences of a screen in the parts among which a chart chooses, since it has no room for all.
type Slide struct {
	Headline []SlideSentence

	// Doubts hold for every figure of the answer: a finding that stops it, and a replay that does not match its log well.
	Doubts []string
	// Scope says for which jobs the size of the headline holds. A slide of that headline always has it.
	Scope []string
	// Caveats could reverse the headline. AllCaveats also has the lesser ones, even those for which a screen has no room.
	Caveats, AllCaveats []string
	// Guesses are clauses on what was found in the log or assumed.
	Guesses []string
}

// A SlideSentence is one of the headline. The first one must not be shown without those that qualify it.
type SlideSentence struct {
	Text      string
	Qualifies bool
}

// objectionOpening begins a sentence on those for whom the headline does not hold. A stored answer keeps only the words of that.
const objectionOpening = "But "

// goodMatch is the Match of a LogCheck that needs no remark.
const goodMatch = "good"

// Slide divides an answer that has a Brief. premises are the codes of the lesser findings that count as Caveats.
func (a *Answer) Slide(premises ...notice.Code) *Slide {
	screen := a.Screen(Page)
	s := &Slide{}

	// 1. The reason for a refusal qualifies it, like the premises and the warnings that a headline may end with.
	warnings := notice.List(a.Findings).Only(notice.CapCost, notice.PartOfModel, notice.UntestedCheckpoints).Sentences()
	qualifying := SentencesOf(slices.Concat(warnings, a.Brief.Reservations)...)
	for i, sentence := range SentencesOf(screen.Headline...) {
		isReason := i == 1 && a.Lead() == StopLeads
		isPremise := strings.HasPrefix(sentence, premiseOpening)
		isObjection := strings.HasPrefix(sentence, objectionOpening)
		qualifies := isReason || isPremise || isObjection || slices.Contains(qualifying, sentence)
		s.Headline = append(s.Headline, SlideSentence{sentence, qualifies})
	}

	// 2. Some doubts are about all figures.
	if a.Lead() == StopLeads && !a.Brief.IsRefusal {
		s.Doubts = SentencesOf(screen.Headline...)
	}
	if check := a.Brief.Check; check != nil && check.Match != "" && check.Match != goodMatch {
		s.Doubts = append(s.Doubts, "The replay is a "+check.Match+" match for the log.")
	}

	// 3. A screen of the major findings has the caveats.
	major := *a
	isMinor := func(n notice.Note) bool { return n.Weight == notice.MayChange && !slices.Contains(premises, n.Code) }
	major.Findings = slices.DeleteFunc(slices.Clone(a.Findings), isMinor)
	s.Caveats = lists.Map(major.Screen(Page).Caveats, withoutFlagClause)
	s.Scope = notice.List(a.Findings).Only(notice.FitsLoggedJobs).Sentences()
	lesser := lists.Map(slices.Concat(screen.Caveats, screen.omittedCaveats), withoutFlagClause)
	s.AllCaveats = lists.Distinct(slices.Concat(s.Caveats, lesser))

	// 4. What the log suggests is a guess too.
	for _, line := range screen.Lines {
		if line.Label == "Found" || line.Label == "Assumed" {
			s.Guesses = append(s.Guesses, clausesOf(WithoutFlagHints(line.Text))...)
		}
	}
	return s
}

// SentencesOf divides some texts at their full stops, for a reader who has no command line.
func SentencesOf(texts ...string) []string {
	joined := WithoutFlagHints(strings.Join(strings.Fields(strings.Join(texts, " ")), " "))
	sentences := lists.Map(strings.SplitAfter(joined, ". "), strings.TrimSpace)
	return lists.Filter(sentences, func(sentence string) bool { return sentence != "" })
}

// clausesOf divides a line at the semicolons outside its parentheses.
func clausesOf(line string) (clauses []string) {
	open := ""
	for part := range strings.SplitSeq(strings.TrimSuffix(line, "."), "; ") {
		open += part
		if strings.Count(open, "(") > strings.Count(open, ")") {
			open += "; "
			continue
		}
		clauses = append(clauses, open)
		open = ""
	}
	return clauses
}

// flagClause matches a caveat from the clause on that names a flag.
var flagClause = regexp.MustCompile(`[;:.] [^;:.]* --[a-z].*`)

// withoutFlagClause serves the notes that do not keep their remedy apart from their fact.
func withoutFlagClause(caveat string) string {
	return flagClause.ReplaceAllString(WithoutFlagHints(caveat), ".")
}
