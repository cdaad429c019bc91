package tableread

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// Reader reads the rows below a header.
type Reader struct {
	*Source
	Kind     string   // csv, jsonl, json, xlsx or parquet
	Header   []string // grows when a JSON object has a new key
	Warnings notice.List
	Notation Notation

	// Annotations has the lines of a text file that begin with "# gangplan ", from above the header and from
	// the rows so far. Logs that were joined have some in the middle.
	Annotations []string

	// Filler counts, by reason, the rows that Next left out because they hold no data. A blank
	// line is no row.
	Filler map[string]int64
	// BadWidth is whether the last error of Next was a row of another width, after which it can go on.
	BadWidth bool
	// RepeatedHeaders counts the headers of joined files so far.
	RepeatedHeaders int

	set    *Set             // nil until the table is added to one
	packed iter.Seq[string] // its rows then

	read      func(*row) error // io.EOF at the end
	header    row
	row       row
	ahead     []row // read by Peek
	err       error // of the read that follows ahead
	textBytes int64 // see countText
	comma     rune
	aligned   *aligned // nil unless the columns have fixed widths
	ragged    bool     // short rows are complete
	leftOut   int64    // rows without data
	quoted    bool     // the header has quotes

	lastDay      string // see isDay
	lastMidnight time.Time
}

// row is cells with their positions. Without positions, a cell's column is its number.
type row struct {
	line  int
	cells []string
	at    []position

	packedAt string // at, as Pack has written it
}

type position struct{ line, column int }

// Score rates a row as a header, by the number of names that the caller knows.
type Score func(cells []string) int

// maxTitleRows bounds the search for a header.
const maxTitleRows = 50

// Table finds the header: the first row with the highest score. sheet names the sheet of a
// workbook; "" selects the one with the best header.
func (s *Source) Table(score Score, sheet string) (*Reader, error) {
	r := s.newReader()
	var err error
	switch {
	case s.begins(zipMagic):
		err = r.openWorkbook(score, sheet)
	case sheet != "":
		err = s.Errorf(1, 1, "sheet", "the file is not a workbook")
	case s.begins(parquetMagic):
		err = r.openParquet()
	case jsonStart.Match(s.Head()):
		err = r.openJSON()
	case bytes.HasPrefix(s.Head(), []byte("```")):
		err = s.Errorf(1, 1, "", "a Markdown code fence: remove the lines of ```")
	case r.openAligned(score):
	default:
		err = r.openDelimited(score)
	}
	return r, err
}

func (s *Source) newReader() *Reader {
	return &Reader{Source: s, Kind: "csv", Filler: map[string]int64{}, header: row{line: 1}}
}

// rate orders candidates for the header by score, then by width.
func rate(score Score, cells []string) int {
	width := 0
	for _, c := range cells {
		if strings.TrimSpace(c) != "" {
			width++
		}
	}
	if n := score(cells); n > 0 {
		return n << 20
	}
	return width
}

func (r *Reader) setHeader(header row, titled bool) {
	r.trim(header.cells)
	r.header, r.row.line, r.Header = header, header.line, header.cells
	if titled {
		r.warn("lines-above-header", notice.Background, "the header is in line %d: the lines above it were left out", header.line)
	}
}

func (r *Reader) warn(code notice.Code, weight notice.Weight, format string, args ...any) {
	r.Warnings.Add(notice.Warning(code, format, args...).Weighing(weight))
}

// Next returns the cells of the next row, one per column and valid until the next call, or nil at
// the end. Except in JSONL they are trimmed.
func (r *Reader) Next() ([]string, error) {
	r.BadWidth = false
	for {
		if len(r.ahead) > 0 {
			r.row, r.ahead = r.ahead[0], r.ahead[1:]
		} else if !r.fetch(&r.row) {
			if r.err == io.EOF {
				return nil, nil
			}
			return nil, r.readError(r.row.line+1, r.err)
		}
		if reason := r.filler(r.row.cells); reason == "" {
			return r.fit()
		} else if reason == annotation {
			r.annotate(strings.Join(r.row.cells, ", "))
		} else if len(r.row.cells) > 1 || First(r.row.cells) != "" {
			r.Filler[reason]++
		}
		r.leftOut++
		if err := checkEmptyLines(r.leftOut); err != nil {
			return nil, r.CellError(-1, "", "%v", err)
		}
	}
}

func (r *Reader) fetch(to *row) bool {
	if r.err == nil {
		r.err = r.read(to)
		r.trim(to.cells)
	}
	if r.err == nil && (r.Kind == "parquet" || r.Kind == "xlsx") {
		r.err = r.countText(to.cells)
	}
	return r.err == nil
}

// countText applies the limit on bytes to the cells of a format that stores a repeated value once.
func (r *Reader) countText(cells []string) error {
	for _, cell := range cells {
		r.textBytes += int64(len(cell))
	}
	return r.size.Check(r.textBytes)
}

// maxAhead bounds the rows that Peek holds in memory.
const maxAhead = 200_000

// Peek shows the current and following rows to more, until it returns false. Rows may be short.
func (r *Reader) Peek(more func(cells []string) bool) {
	if r.packed != nil {
		r.peekPacked(more)
		return
	}
	if r.row.cells != nil && !more(r.row.cells) {
		return
	}
	for i := range maxAhead {
		if i == len(r.ahead) {
			var next row
			if !r.fetch(&next) {
				return
			}
			r.ahead = append(r.ahead, next)
		}
		if !more(r.ahead[i].cells) {
			return
		}
	}
}

func (r *Reader) trim(cells []string) {
	if r.Kind == "jsonl" { // it can hold any name
		return
	}
	for i, c := range cells {
		cells[i] = strings.TrimSpace(c)
	}
}

const annotation = "annotation"

func isAnnotation(line string) bool { return strings.HasPrefix(line, "# gangplan ") }

// annotate drops the quotes and the empty cells that a spreadsheet adds when it saves the line.
func (r *Reader) annotate(line string) {
	r.Annotations = append(r.Annotations, strings.TrimRight(strings.ReplaceAll(line, `"`, ""), ",;| \t\r\n"))
}

// TotalRow is the reason for leaving out a row of sums.
const TotalRow = "row of totals"

var rowCount = regexp.MustCompile(`^\(\d+ rows?( affected)?\)$`)

func (r *Reader) filler(cells []string) string {
	switch first := First(cells); {
	case first == "":
		return "empty row"
	case r.Kind == "csv" && isAnnotation(first):
		return annotation
	case (first[0] == '-' || first[0] == ':') && strings.Trim(strings.Join(cells, ""), "-+:") == "":
		return "empty row"
	case len(cells) != len(r.Header) && !r.ragged && (IsTotal(first) || rowCount.MatchString(first)):
		return TotalRow
	case len(cells) > 1 && len(r.Header) > 1 && slices.Equal(cells[1:], r.Header[1:]):
		r.RepeatedHeaders++
		return "repeated header" // of joined files; the first cell may have a byte order mark
	}
	return ""
}

// fit gives the row the header's width, if the two differ only by empty cells.
func (r *Reader) fit() ([]string, error) {
	cells, n := r.row.cells, len(r.Header)
	if len(cells) == n {
		return cells, nil
	}
	both := min(n, len(cells))
	if !r.ragged && First(cells[both:])+First(r.Header[both:]) != "" {
		r.BadWidth = true
		return nil, r.CellError(-1, "", "%d fields: expected %d as in the header", len(cells), n)
	}
	r.row.cells = append(cells[:both], make([]string, n-both)...)
	return r.row.cells, nil
}

// First returns the first cell that is not empty.
func First(cells []string) string { return cmp.Or(cells...) }

var totalLabel = regexp.MustCompile(
	`(?i)^((grand |sub)?total[se]?|totaal|sum|summe|suma|somme|gesamt\w*)( *:| .*)?$`)

// IsTotal reports whether a cell is the usual label of a row of sums.
func IsTotal(cell string) bool {
	if len(cell) < 3 {
		return false
	}
	switch [2]byte{cell[0] | 0x20, cell[1] | 0x20} { // spares most rows the expression
	case [2]byte{'t', 'o'}, [2]byte{'s', 'u'}, [2]byte{'s', 'o'}, [2]byte{'g', 'r'}, [2]byte{'g', 'e'}:
		return totalLabel.MatchString(cell)
	}
	return false
}

// Composed returns a name in one spelling of its accents, whichever system typed it.
func Composed(name string) string { return norm.NFC.String(name) }

// Key reduces a column's name to its letters and digits in lower case.
func Key(name string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, Composed(name))
}

// Column returns the position of a name in a header, by its spelling or else its Key, or -1.
func Column(header []string, name string) int {
	if i := slices.Index(header, name); i >= 0 {
		return i
	}
	key := Key(name)
	return slices.IndexFunc(header, func(h string) bool { return key != "" && Key(h) == key })
}

// Line returns the line of the current row; in Parquet, its number.
func (r *Reader) Line() int { return r.row.line }

// CellError returns an error at a cell of the current row, or at the row for column -1.
func (r *Reader) CellError(column int, field, format string, args ...any) error {
	return r.errorIn(&r.row, column, field, fmt.Sprintf(format, args...))
}

// CheckCells applies CheckText to some columns of the current row, and to their titles. It ignores the column -1.
func (r *Reader) CheckCells(columns ...int) error {
	for _, column := range columns {
		if column < 0 {
			continue
		}
		if err := r.CheckText(r.Header[column]); err != nil {
			return r.HeaderError(column, "", "%v", err)
		}
		if err := r.CheckText(r.row.cells[column]); err != nil {
			return r.CellError(column, r.Header[column], "%v", err)
		}
	}
	return nil
}

// HeaderError is CellError for the header. A title that is not text takes the place of any other fault, which it may have caused.
func (r *Reader) HeaderError(column int, field, format string, args ...any) error {
	for i, title := range r.Header {
		if err := r.CheckText(title); err != nil {
			return r.errorIn(&r.header, i, "", err.Error())
		}
	}
	return r.errorIn(&r.header, column, field, fmt.Sprintf(format, args...))
}

func (r *Reader) errorIn(in *row, column int, field, msg string) error {
	in.unpackPositions()
	at := position{in.line, 1}
	if in.at == nil {
		at.column = max(1, column+1)
	} else if column >= 0 && column < len(in.at) && in.at[column].line > 0 {
		at = in.at[column]
	}
	return r.Errorf(at.line, at.column, field, "%s", msg)
}
