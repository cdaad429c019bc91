package notice

import (
	"fmt"
	"slices"
)

// The functions of this file serve the callers that still hold notes as sentences.

// Sentence returns the sentence of Kind.Note.
func (k Kind) Sentence(what string) string { return k.prefix() + what }

// NotModelled formats a sentence of KindNotModelled.
func NotModelled(format string, args ...any) string {
	return KindNotModelled.Sentence(fmt.Sprintf(format, args...))
}

// Guessed formats a sentence of KindGuessed.
func Guessed(format string, args ...any) string {
	return KindGuessed.Sentence(fmt.Sprintf(format, args...))
}

// Assumed returns the sentence of ParseStated.
func Assumed(sentence string) string { return ParseStated(sentence).Text }

// Is reports whether a sentence is a notice.
func Is(sentence string) bool { return parse(sentence).IsNotice() }

// In returns the distinct sentences of the lists that are notices, in order.
func In(lists ...[]string) []string {
	return Join(Parse(slices.Concat(lists...)...)).Where(Note.IsNotice).Strings()
}

// Without returns the sentences that are not notices.
func Without(list []string) []string { return Parse(list...).Ordinary().Strings() }

// OfScenario returns the notices of a list that hold under every policy.
func OfScenario(list []string) []string { return Parse(list...).OfScenario().Strings() }

// OfPolicy returns the sentences of a list that say what the policy with a label ignores.
func OfPolicy(label string, list []string) []string { return Parse(list...).IgnoredBy(label).Strings() }

// IgnoredSettings returns the settings that some results of OfPolicy name.
func IgnoredSettings(sentences []string) []string { return Parse(sentences...).IgnoredSettings() }

// Of returns the notices among the lists.
func Of(lists ...[]string) []Notice { return Parse(slices.Concat(lists...)...).Public() }

// Texts returns the text of each notice.
func Texts(notices []Notice) (texts []string) {
	for _, n := range notices {
		texts = append(texts, n.Text)
	}
	return texts
}
