package stuck

import (
	"strings"
	"unicode/utf8"
)

// The room that a job should take on a screen, whose headline has a mark of two columns.
const (
	passageLines = 4
	passageWidth = 78
)

// brevity says what a passage leaves out to save room. Each value includes those before it.
type brevity int

const (
	whole    brevity = iota
	noDates          // it says for how long, and not since when
	terse            // a shortage is one sentence
	fewNames         // a list has one name, and counts the others
)

// passage is the longest form of some sentences about a job that fits its room. If none does, it takes the lines that it
// needs. It never cuts a name, which the reader may pass to kubectl or explain, but it does cut the scheduler's message.
func (g Gang) passage(words func(Gang, brevity) []string) string {
	longest := passageLines * passageWidth
	if g.IsReasonUnmodelled { // it is the answer, and its cause may follow a list of taints
		longest *= 4
	}
	for _, message := range []*string{&g.Reason, &g.Message} {
		if letters := []rune(*message); len(letters) > longest {
			*message = string(letters[:longest]) + "..."
		}
	}

	for b := whole; b <= fewNames; b++ {
		if passage := paragraph(words(g, b)); fits(passage) {
			return passage
		}
	}
	return paragraph(words(g, noDates))
}

// fits breaks lines at spaces, as a screen does.
func fits(passage string) bool {
	lines, width := 0, passageWidth
	for word := range strings.FieldsSeq(passage) {
		n := utf8.RuneCountInString(word)
		width += 1 + n
		if width > passageWidth {
			lines++
			width = n
		}
	}
	return lines <= passageLines
}
