package tableread

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
)

// Notation is how a file writes numbers and dates. A value that can be read in two ways is
// settled by the other values of the file, or is an error.
type Notation struct {
	Columns   []int  // those that hold numbers and dates
	Decimal   byte   // '.' or ','; 0 until it is known
	DateOrder string // DayFirst or MonthFirst; "" until it is known

	pointMayGroup bool // 1.234 may mean 1234

	shown [len(proofs)]*string // by question, once the packed rows were searched
}

// The orders of day and month in a date that ends in its year.
const DayFirst, MonthFirst = "day-first", "month-first"

// A question is a part of the notation that one cell may leave open and another prove.
type question int

const (
	whichOrder question = iota
	whichMark
)

// proofs return the answer that a cell proves, or "".
var proofs = [...]func(cell string) string{
	whichOrder: orderOf,
	whichMark:  func(cell string) string { return strings.Trim(string(rune(markOf(cell))), "\x00") },
}

// settle returns the answer that the table shows, or else the one on which the others of its Set agree, or "".
func (r *Reader) settle(q question) string {
	answer := r.search(q)
	if answer != "" || r.set == nil {
		return answer
	}
	for _, other := range r.set.tables {
		if q == whichMark && other.comma != r.comma { // the mark goes with the separator
			continue
		}
		shown := other.search(q)
		if shown != "" && answer != "" && shown != answer {
			return ""
		}
		answer = cmp.Or(answer, shown)
	}
	return answer
}

// search returns the first answer among the numbers and dates that Peek shows, or "".
func (r *Reader) search(q question) (answer string) {
	if known := r.Notation.shown[q]; known != nil {
		return *known
	}
	r.Peek(func(cells []string) bool {
		for _, i := range r.Notation.Columns {
			if answer == "" && i < len(cells) {
				answer = proofs[q](cells[i])
			}
		}
		return answer == ""
	})
	if r.packed != nil {
		r.Notation.shown[q] = &answer
	}
	return answer
}

// IsUnambiguous reports whether a point in time can be read without a search of other rows.
func (r *Reader) IsUnambiguous(cell string) bool {
	if eitherMark(cell) {
		return r.comma == ',' && IsNumber(cell)
	}
	isYearFirst := len(cell) > 4 && Digits(cell[:4])
	return isYearFirst || IsNumber(cell)
}

// Digits reports whether s is one or more decimal digits.
func Digits(s string) bool {
	for i := range len(s) {
		if s[i]-'0' > 9 {
			return false
		}
	}
	return s != ""
}

var (
	withPoint = numberPattern(`\.`, `,`)
	withComma = numberPattern(`,`, `.`)
)

func numberPattern(mark, group string) *regexp.Regexp {
	return regexp.MustCompile(`^(?:\+|(-))?(\d*|[1-9]\d{0,2}(?:[` + group + ` '’\x{a0}\x{202f}]\d{3})+)` +
		`(?:` + mark + `(\d*))?(?:[eE]([-+]?\d{1,2}))?$`)
}

// eitherMark reports whether a number has the form of 1.234 or 12,345.
func eitherMark(s string) bool {
	n := len(s) - 4
	return n >= 1 && n <= 3 && (s[n] == '.' || s[n] == ',') && s[0] != '0' && Digits(s[:n]) && Digits(s[n+1:])
}

// markOf returns the decimal mark that a cell proves, or 0.
func markOf(s string) byte {
	switch point, comma := withPoint.MatchString(s), withComma.MatchString(s); {
	case point == comma:
		return 0
	case point:
		return '.'
	}
	return ','
}

// Number rewrites a number as digits with at most a minus and a point. Any other cell is returned
// as it is. The error has no position.
func (r *Reader) Number(s string) (string, error) {
	if Digits(s) || strings.IndexByte(s, ':') >= 0 {
		return s, nil
	}
	n := &r.Notation
	if eitherMark(s) {
		return r.ambiguousNumber(s)
	}
	if whole, fraction, _ := strings.Cut(s, "."); Digits(whole) && Digits(fraction) {
		n.Decimal = cmp.Or(n.Decimal, '.')
		return s, nil
	}
	m := withPoint.FindStringSubmatch(s)
	if m == nil {
		m = withComma.FindStringSubmatch(s)
	}
	if m == nil || m[2]+m[3] == "" {
		return s, nil
	}
	if n.Decimal == 0 {
		n.Decimal = markOf(s)
	}
	exponent, _ := strconv.Atoi(m[4])
	return m[1] + movePoint(Key(m[2]), m[3], exponent), nil
}

// OptionalNumber is Number for a column that may hold nonsense. Its cell neither settles the notation of the others, nor
// causes a search of further rows.
func (r *Reader) OptionalNumber(s string) (string, error) {
	if Digits(s) {
		return s, nil
	}
	alone := Reader{Kind: r.Kind, comma: r.comma, Notation: r.Notation, err: io.EOF}
	return alone.Number(s)
}

func (r *Reader) ambiguousNumber(s string) (string, error) {
	n, at := &r.Notation, len(s)-4
	if n.Decimal == 0 && (s[at] == ',' || n.pointMayGroup || r.comma == '\t') {
		if mark := r.settle(whichMark); mark != "" {
			n.Decimal = mark[0]
		}
	}
	if n.Decimal == 0 && s[at] == '.' && !n.pointMayGroup {
		n.Decimal = '.'
	}
	switch {
	case n.Decimal == 0:
		return "", fmt.Errorf("%q is ambiguous: its mark may separate decimals or thousands: "+
			"set decimal (--decimal) to point or comma", s)
	case n.Decimal == s[at], s[at] == '.' && r.Kind != "csv" && !n.pointMayGroup:
		return s[:at] + "." + s[at+1:], nil
	}
	return s[:at] + s[at+1:], nil
}

func movePoint(whole, fraction string, by int) string {
	zeros := strings.Repeat("0", max(by, -by))
	all, at := zeros+whole+fraction+zeros, len(zeros)+len(whole)+by
	s := cmp.Or(strings.TrimLeft(all[:at], "0"), "0") + "." + strings.TrimRight(all[at:], "0")
	return strings.TrimSuffix(s, ".")
}

// IsMissing reports whether a cell is one of the ways in which exports leave out a number or a date.
func IsMissing(s string) bool {
	if s == "" || s[0]-'0' <= 9 {
		return s == ""
	}
	switch strings.ToLower(s) {
	case "-", "none", "null", "nan", "nat", "na", "n/a", "unknown", "invalid", `\n`:
		return true
	}
	return false
}

// IsNumber reports whether a cell is a number as Reader.Number writes it.
func IsNumber(s string) bool {
	s = strings.TrimPrefix(s, "-")
	if point := strings.IndexByte(s, '.'); point >= 0 {
		return Digits(s[:point]) && Digits(s[point+1:])
	}
	return Digits(s)
}
