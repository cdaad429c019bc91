package notice

import (
	"fmt"
	"slices"
	"strings"
)

// Kind says why an input does not reach the result as it was given.
type Kind string

// The kinds of notice. KindNotModelled fails --strict, and so does an ignored SiteRule.
const (
	KindNotModelled Kind = "not modelled" // can change the result, and no policy simulates it
	KindNotImported Kind = "not imported" // an importer left it out of the scenario
	KindGuessed     Kind = "guessed"      // the input does not give the value
	KindIgnored     Kind = "ignored"      // the scenario sets it, and a policy has no equivalent
)

// prefixed holds the kinds whose sentences begin with the name of the kind.
var prefixed = []Kind{KindNotModelled, KindNotImported, KindGuessed}

// Notice is one statement above a result.
type Notice struct {
	Kind     Kind     `json:"kind"`
	Text     string   `json:"text"`               // the whole sentence, as tables show it
	Policies []string `json:"policies,omitempty"` // the labels of the policies that ignore the input
}

// FailsStrict reports whether the notice makes --strict exit with 1.
func (n Notice) FailsStrict() bool {
	return n.Kind == KindNotModelled || n.Kind == KindIgnored && strings.Contains(n.Text, SiteRule)
}

// SiteRule begins the name of a rule of a Slurm site. A policy that ignores one fails --strict: the user
// chose none of these rules, and may take the result for that of the same site under another scheduler.
const SiteRule = "Slurm's "

// Sentence returns the stored form of a notice. For KindIgnored, use PolicyIgnores.
func (k Kind) Sentence(what string) string { return string(k) + ": " + what }

// NotModelled formats a sentence of KindNotModelled.
func NotModelled(format string, args ...any) string {
	return KindNotModelled.Sentence(fmt.Sprintf(format, args...))
}

// Guessed formats a sentence of KindGuessed.
func Guessed(format string, args ...any) string {
	return KindGuessed.Sentence(fmt.Sprintf(format, args...))
}

// stated begins a user's sentence that would otherwise pass for one of KindIgnored.
const stated = "the scenario says: "

// Assumed returns the stored form of a sentence under a scenario's "assumed". The sentence may be a
// notice that an importer wrote, but it never becomes the notice of a policy.
func Assumed(sentence string) string {
	if kindOf(sentence) == KindIgnored {
		return stated + sentence
	}
	return sentence
}

// kindOf returns the kind of a sentence, or "" if it is no notice.
func kindOf(sentence string) Kind {
	for _, k := range prefixed {
		if strings.HasPrefix(sentence, k.Sentence("")) {
			return k
		}
	}
	if strings.Contains(sentence, ignores) && !strings.HasPrefix(sentence, stated) {
		return KindIgnored
	}
	return ""
}

// Is reports whether a sentence is a notice.
func Is(sentence string) bool { return kindOf(sentence) != "" }

// In returns the distinct sentences of the lists that are notices, in order.
func In(lists ...[]string) (sentences []string) {
	for _, s := range slices.Concat(lists...) {
		if Is(s) && !slices.Contains(sentences, s) {
			sentences = append(sentences, s)
		}
	}
	return sentences
}

// Without returns the sentences that are not notices.
func Without(list []string) []string { return slices.DeleteFunc(slices.Clone(list), Is) }

// OfScenario returns the notices of a list that hold under every policy.
func OfScenario(list []string) []string {
	return slices.DeleteFunc(In(list), func(s string) bool { return kindOf(s) == KindIgnored })
}

// Of returns the notices among the lists: first those about the scenario, then those about
// policies. A setting that several policies ignore is named once.
func Of(lists ...[]string) (notices []Notice) {
	var ignored ignoredSettings
	for _, sentence := range In(lists...) {
		kind := kindOf(sentence)
		if kind == KindIgnored {
			ignored.add(sentence)
		} else {
			notices = append(notices, Notice{Kind: kind, Text: sentence})
		}
	}
	return append(notices, ignored.notices()...)
}

// Texts returns the text of each notice.
func Texts(notices []Notice) (texts []string) {
	for _, n := range notices {
		texts = append(texts, n.Text)
	}
	return texts
}
