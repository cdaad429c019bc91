package answer

import (
	"slices"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// mostNamedChanges keeps a headline short enough for a title.
const mostNamedChanges = 3

// A WhatIf is what all rows of an answer have, and today's cluster lacks. The zero value is today's cluster.
type WhatIf struct {
	Changes []string // in words that follow "with" or "given", such as "twice the demand"
}

// without returns the what-if without some changes that a sentence names itself.
func (w WhatIf) without(named []string) WhatIf {
	return WhatIf{Changes: lists.Filter(w.Changes, func(change string) bool { return !slices.Contains(named, change) })}
}

// begin names the changes in the first of some sentences, which becomes the title of a page or a slide. It says "given", so that the
// title may go on with a change of its own, as in "Given twice the demand, with 4 more nodes, …".
func (w WhatIf) begin(sentences []Sentence) []Sentence {
	if len(sentences) == 0 || len(w.Changes) == 0 || sentences[0].Code == notice.WhatIfEffect { // that note names the changes
		return sentences
	}
	changes := w.Changes
	if len(changes) > mostNamedChanges {
		changes = append(changes[:mostNamedChanges:mostNamedChanges], text.Count(len(changes)-mostNamedChanges, "more change"))
	}

	title := sentences[0]
	title.Text = "Given " + text.List(changes) + ", " + title.continuing()
	return append([]Sentence{title}, sentences[1:]...)
}

// Under limits some finished sentences to some schedulers.
func Under(schedulers []string, sentences string) string {
	return "Under " + text.List(schedulers) + ", " + Sentence{Text: sentences}.continuing()
}

// continuing returns the Text without the capital letter that text.Sentence has given it. A sentence that has kept its clause needs
// no guess. Any other keeps its capital if it begins with a scheduler, an abbreviation or a name such as A100.
func (s Sentence) continuing() string {
	if s.clause != "" && text.Sentence(s.clause) == s.Text {
		return s.clause[:1] + s.Text[1:]
	}

	first, _, _ := strings.Cut(s.Text, " ")
	first = strings.TrimSuffix(strings.TrimRight(first, ",:."), "'s")
	letters := []rune(first)
	if len(letters) == 0 || metrics.NamesScheduler(first) || slices.ContainsFunc(letters[1:], func(r rune) bool { return unicode.IsUpper(r) || unicode.IsDigit(r) }) {
		return s.Text
	}
	return strings.ToLower(first) + s.Text[len(first):]
}
