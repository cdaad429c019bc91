package text

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// Plural returns one if n is 1, and many otherwise.
func Plural(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Count writes n with a noun whose plural ends in s: "1 job", "1,200 jobs".
func Count(n int, noun string) string { return CountOf(n, noun, noun+"s") }

// CountOf writes n with the singular or the plural form.
func CountOf(n int, one, many string) string {
	return Group(strconv.Itoa(n)) + " " + Plural(n, one, many)
}

// Number writes v with a fixed number of decimals and grouped digits.
func Number(v float64, decimals int) string { return Group(strconv.FormatFloat(v, 'f', decimals, 64)) }

// Group puts commas between the thousands of a decimal number.
func Group(number string) string {
	whole, _, _ := strings.Cut(number, ".")
	for i := len(whole) - 3; i > 0 && number[i-1] >= '0' && number[i-1] <= '9'; i -= 3 {
		number = number[:i] + "," + number[i:]
	}
	return number
}

// List writes "a, b and c".
func List(words []string) string { return joinLast(words, " and ") }

// Alternatives writes words as in a, b or c.
func Alternatives(words []string) string { return joinLast(words, " or ") }

func joinLast(words []string, conjunction string) string {
	last := len(words) - 1
	if last < 1 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:last], ", ") + conjunction + words[last]
}

// Span writes the least and the largest value as in "2 to 5", or one of them if they read the same.
// It returns "" if there are no values.
func Span(values []float64, format func(float64) string) string {
	if len(values) == 0 {
		return ""
	}
	return strings.Join(slices.Compact([]string{format(slices.Min(values)), format(slices.Max(values))}), " to ")
}

// Pairs writes a map as key=value, in the order of the keys.
func Pairs(m map[string]string, separator string) string {
	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(m)) {
		pairs = append(pairs, key+"="+m[key])
	}
	return strings.Join(pairs, separator)
}

// Trimmed is Number without the zeros at the end of the fraction.
func Trimmed(v float64, decimals int) string {
	whole, fraction, _ := strings.Cut(Number(v, decimals), ".")
	return strings.TrimSuffix(whole+"."+strings.TrimRight(fraction, "0"), ".")
}

// Few writes at most limit words and counts the rest: "a, b and 3 more".
func Few(words []string, limit int) string {
	if len(words) <= limit {
		return strings.Join(words, ", ")
	}
	return strings.Join(words[:limit], ", ") + " and " + Group(strconv.Itoa(len(words)-limit)) + " more"
}

// Unpadded removes the leading zeros of each number in a name: rack-07 becomes rack-7.
func Unpadded(name string) string {
	isDigit := func(c byte) bool { return '0' <= c && c <= '9' }
	out := make([]byte, 0, len(name))
	for i := range len(name) {
		begins := len(out) == 0 || !isDigit(out[len(out)-1])
		pads := name[i] == '0' && begins && i+1 < len(name) && isDigit(name[i+1])
		if !pads {
			out = append(out, name[i])
		}
	}
	return string(out)
}

// Sentence gives a clause a capital letter and a full stop. A first word that is not plain lower-case
// letters, such as the name of a file or a field, stays as it is, and so does the name of this program.
func Sentence(clause string) string {
	word, _, _ := strings.Cut(clause, " ")
	word = strings.TrimRight(word, ":,")
	if word != "" && word != "gangplan" && strings.Trim(word, "abcdefghijklmnopqrstuvwxyz") == "" {
		clause = strings.ToUpper(clause[:1]) + clause[1:]
	}
	if strings.HasSuffix(clause, "?") {
		return clause
	}
	return strings.TrimSuffix(clause, ".") + "."
}

// OneLine replaces each run of control characters by a space, and drops those at the ends.
func OneLine(s string) string { return strings.Join(strings.FieldsFunc(s, unicode.IsControl), " ") }
