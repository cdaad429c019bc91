package text

import (
	"strconv"
	"strings"
)

// QuoteIf returns a user's name for a notation in which hasSyntax says that it would be misread. Such a name is put in double
// quotes with Go's escapes, as is one that begins with a quote. Its equals signs are escaped, since flags are split at the first.
func QuoteIf(name string, hasSyntax bool) string {
	if !hasSyntax && !strings.HasPrefix(name, `"`) {
		return name
	}
	return strings.ReplaceAll(strconv.Quote(name), "=", `\x3d`)
}

// Unquoted is the inverse of QuoteIf.
func Unquoted(written string) string {
	name, err := strconv.Unquote(written)
	if err != nil || written[0] != '"' {
		return written
	}
	return name
}

// CutOutsideName is strings.Cut that looks for the separator only after a leading name in double quotes.
func CutOutsideName(s, separator string) (before, after string, found bool) {
	quoted, err := strconv.QuotedPrefix(s)
	if err != nil || s[0] != '"' {
		quoted = ""
	}
	before, after, found = strings.Cut(s[len(quoted):], separator)
	return quoted + before, after, found
}

// ShellWord quotes an argument for a POSIX shell or zsh, if it needs that. zsh takes =word for the path of a program.
func ShellWord(s string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,@%+"
	if s != "" && s[0] != '=' && strings.Trim(s, plain) == "" {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// FromShellWord is the inverse of ShellWord. It returns any other text as it is.
func FromShellWord(word string) string {
	inside := strings.TrimSuffix(strings.TrimPrefix(word, "'"), "'")
	argument := strings.ReplaceAll(inside, `'\''`, "'")
	if ShellWord(argument) != word {
		return word
	}
	return argument
}
