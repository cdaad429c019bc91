package notice

import (
	"fmt"
	"slices"
	"strings"
)

const (
	notModelled = "not modelled: "
	guessed     = "guessed: "
)

// NotModelled describes input that can change the result and is not simulated. It fails --strict.
func NotModelled(format string, args ...any) string {
	return notModelled + fmt.Sprintf(format, args...)
}

// Guessed describes a value that the input does not give. It does not fail --strict.
func Guessed(format string, args ...any) string { return guessed + fmt.Sprintf(format, args...) }

// FailsStrict reports whether NotModelled made the sentence.
func FailsStrict(sentence string) bool { return strings.HasPrefix(sentence, notModelled) }

func isNotice(s string) bool { return FailsStrict(s) || strings.HasPrefix(s, guessed) }

// In returns the distinct notices of the lists, in order.
func In(lists ...[]string) (notices []string) {
	for _, s := range slices.Concat(lists...) {
		if isNotice(s) && !slices.Contains(notices, s) {
			notices = append(notices, s)
		}
	}
	return notices
}

// Without returns the sentences that are not notices.
func Without(list []string) []string { return slices.DeleteFunc(slices.Clone(list), isNotice) }
