package answer

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// mostNamedChanges keeps a headline short enough for a title.
const mostNamedChanges = 3

// A WhatIf is what all rows of an answer have, and today's cluster lacks. The zero value is today's cluster.
type WhatIf struct {
	Changes []string // in words that follow "with", such as "twice the demand"
	Labels  []string // that the user has given to rows, and whose capital letters must stay
}

// begin names the changes in the first of some sentences, which becomes the title of a page or a slide. It skips those that
// the sentence is already about.
func (w WhatIf) begin(sentences []Sentence) []Sentence {
	if len(sentences) == 0 {
		return sentences
	}
	title := sentences[0]
	unnamed := lists.Filter(w.Changes, func(change string) bool { return !hasPhrase(title.Text, change) })
	if len(unnamed) == 0 {
		return sentences
	}
	if len(unnamed) > mostNamedChanges {
		rest := text.Count(len(unnamed)-mostNamedChanges, "more change")
		unnamed = append(unnamed[:mostNamedChanges], rest)
	}

	first := "With " + text.List(unnamed) + ", " + w.asClause(title.Text)
	if rest, hasOwnChange := strings.CutPrefix(title.Text, "With "); hasOwnChange {
		first = "With " + text.List(append(unnamed, rest))
	}
	title.Text = first
	return append([]Sentence{title}, sentences[1:]...)
}

// hasPhrase matches whole words, so that "14 nodes" does not pass for "4 nodes".
func hasPhrase(sentence, phrase string) bool {
	isFollowedBy := func(end string) bool { return strings.Contains(sentence+" ", " "+phrase+end) }
	return slices.ContainsFunc([]string{" ", ", ", ": ", ". "}, isFollowedBy)
}

// capitalised matches a first word to which text.Sentence may have given its capital letter.
var capitalised = regexp.MustCompile(`^([A-Z][a-z]*)[ ,:']`)

// asClause lets a sentence continue another. A name keeps its capital letter.
func (w WhatIf) asClause(sentence string) string {
	match := capitalised.FindStringSubmatch(sentence)
	if match == nil {
		return sentence
	}

	word := match[1]
	beginsWithWord := func(label string) bool { return strings.HasPrefix(label+" ", word+" ") }
	if metrics.IsPolicyTitle(word) || slices.ContainsFunc(w.Labels, beginsWithWord) {
		return sentence
	}
	return strings.ToLower(word) + sentence[len(word):]
}
