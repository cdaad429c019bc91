package notice

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// The sentence about a policy is its label, ignores, and the settings joined by separator.
const (
	ignores   = " ignores "
	separator = ", "
)

// PolicyIgnores returns the sentence of KindIgnored for the policy with a label.
func PolicyIgnores(label string, settings []string) string {
	return label + ignores + strings.Join(settings, separator)
}

// OfPolicy returns the sentences of a list that say what the policy with a label ignores.
func OfPolicy(label string, list []string) []string {
	return slices.DeleteFunc(In(list), func(s string) bool { return !strings.HasPrefix(s, label+ignores) })
}

// IgnoredSettings returns the settings that some results of PolicyIgnores name.
func IgnoredSettings(sentences []string) (settings []string) {
	for _, sentence := range sentences {
		_, list, _ := strings.Cut(sentence, ignores)
		settings = append(settings, splitSettings(list)...)
	}
	return settings
}

// ignoredSettings lists settings in the order of their first mention.
type ignoredSettings []ignoredSetting

type ignoredSetting struct {
	name     string
	policies []string
}

func (all *ignoredSettings) add(sentence string) {
	label, settings, _ := strings.Cut(sentence, ignores)
	for _, name := range splitSettings(settings) {
		i := slices.IndexFunc(*all, func(s ignoredSetting) bool { return s.name == name })
		if i < 0 {
			i = len(*all)
			*all = append(*all, ignoredSetting{name: name})
		}
		setting := &(*all)[i]
		if !slices.Contains(setting.policies, label) {
			setting.policies = append(setting.policies, label)
		}
	}
}

// notices returns one notice for each set of policies, with the settings that exactly they ignore.
func (all ignoredSettings) notices() (notices []Notice) {
	for _, setting := range all {
		i := slices.IndexFunc(notices, func(n Notice) bool { return sameSet(n.Policies, setting.policies) })
		if i >= 0 {
			notices[i].Text += separator + setting.name
			continue
		}
		verb := text.Plural(len(setting.policies), ignores, " ignore ")
		sentence := text.List(setting.policies) + verb + setting.name
		notices = append(notices, Notice{Kind: KindIgnored, Text: sentence, Policies: setting.policies})
	}
	return notices
}

func sameSet(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// splitSettings splits at the separators outside parentheses and quotes, where names of queues and
// explanations stand.
func splitSettings(list string) (names []string) {
	start, depth, quoted := 0, 0, false
	for i, c := range list {
		switch {
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '(':
			depth++
		case c == ')':
			depth--
		case depth == 0 && strings.HasPrefix(list[i:], separator):
			names = append(names, list[start:i])
			start = i + len(separator)
		}
	}
	return append(names, list[start:])
}
