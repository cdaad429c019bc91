package decode

import (
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Text turns the bytes of a file into UTF-8 without a byte order mark. A file without a mark is passed on as it is.
func Text(r io.Reader) io.Reader { return TextIn(r, encoding.Nop) }

// TextIn is Text for a file that has a known encoding, unless a mark names another.
func TextIn(r io.Reader, known encoding.Encoding) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(known.NewDecoder()))
}

// CheckText returns an error at the first line of YAML or JSON that has a NUL byte or is not UTF-8.
func CheckText(file, text string) *Error {
	number := 0
	for line := range strings.Lines(text) {
		number++
		if !utf8.ValidString(line) || strings.Contains(line, "\x00") {
			return Errorf(file, number, 0, "", "not valid YAML or JSON: the line is not UTF-8: save the file as UTF-8")
		}
	}
	return nil
}
