package tableprint

import (
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

var (
	formulaStart   = regexp.MustCompile(`^(?:\s*[=+@-]|[\t\r])`)
	negativeNumber = regexp.MustCompile(`^-[0-9.]+(?:e[+-]?[0-9]+)?$`)
	signedValue    = regexp.MustCompile(`^[+-](?:[0-9.]+(?:e[+-]?[0-9]+)?%?|Inf)?$`)
)

// IsFormula reports whether a spreadsheet would evaluate a cell of text.
func IsFormula(cell string) bool {
	mayBe := cell != "" && strings.ContainsAny(cell[:1], "=+@- \t\r\n\f") // spares most cells the expressions
	return mayBe && formulaStart.MatchString(cell) && !negativeNumber.MatchString(cell)
}

// WriteCSV writes records that begin with textColumns columns of text. Text that a spreadsheet
// would evaluate gets a leading apostrophe; numbers keep their signs.
func WriteCSV(w io.Writer, records [][]string, textColumns int) error {
	escaped := make([][]string, len(records))
	for i, record := range records {
		escaped[i] = slices.Clone(record)
		for k, cell := range record {
			number := signedValue
			if k < textColumns {
				number = negativeNumber // the value of an axis
			}
			if formulaStart.MatchString(cell) && !number.MatchString(cell) {
				escaped[i][k] = "'" + cell
			}
		}
	}
	return csv.NewWriter(w).WriteAll(escaped)
}

// blockStart matches text that would begin a quote, a list or a rule, up to the marker.
var blockStart = regexp.MustCompile(`^(?:>|[+-](?: |$)|--|[0-9]+[.)](?: |$))`)

// MarkdownText escapes text that may begin a line.
func MarkdownText(s string) string {
	s = strings.TrimLeft(markdownInline(s), " ")
	if !blockStart.MatchString(s) {
		return s
	}
	marker := strings.IndexAny(s, ">+-.)")
	return s[:marker] + `\` + s[marker:]
}

// markdownInline escapes cell delimiters and markup. Characters that cannot be markup in their
// position, such as the underscore of gpu_hours, stay readable.
func markdownInline(s string) string {
	runes := []rune(s)
	inWord := func(i int) bool {
		return i >= 0 && i < len(runes) && (unicode.IsLetter(runes[i]) || unicode.IsDigit(runes[i]))
	}
	var b strings.Builder
	for i, r := range runes {
		switch {
		case unicode.IsControl(r):
			b.WriteByte(' ')
		case r == '<':
			b.WriteString("&lt;")
		case strings.ContainsRune("\\|`*[]&#$", r),
			r == '~' && len(runes) > 1,
			r == '_' && !(inWord(i-1) && inWord(i+1)):
			b.WriteString(`\` + string(r))
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
