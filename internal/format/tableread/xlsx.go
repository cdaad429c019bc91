package tableread

import (
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
)

// sheet is one sheet of a workbook.
type sheet struct {
	book   *excelize.File
	name   string
	rows   [][]string // see readRows
	header int
	rating int
}

func (r *Reader) openWorkbook(score Score, name string) (err error) {
	defer func() {
		if p := recover(); p != nil { // the library panics on some corrupt files
			err = fmt.Errorf("%v", p)
		}
		if err != nil {
			err = r.readError(1, fmt.Errorf("not a valid xlsx workbook: %w", err))
		}
	}()
	// Equal limits keep the library from unpacking into temporary files.
	most := r.size.Max()
	book, err := excelize.OpenReader(r.Source, excelize.Options{UnzipSizeLimit: most, UnzipXMLSizeLimit: most})
	if err != nil {
		return err
	}
	defer book.Close()
	const bytesPerByte = 3 // the XML, and the values in it
	memory.NoteInput(bytesPerByte * trimParts(book))
	s, err := r.chooseSheet(book, score, name)
	if err != nil {
		return err
	}
	if err := r.readRows(&s, excelize.TotalRows, len(s.rows[s.header])); err != nil {
		return err
	}
	r.Kind, r.ragged = "xlsx", true
	line := s.header + 1
	r.setHeader(row{line: line, cells: s.rows[s.header]}, First(slices.Concat(s.rows[:s.header]...)) != "")
	r.read = func(to *row) error {
		if line == len(s.rows) {
			return io.EOF
		}
		to.cells, to.line, line = s.rows[line], line+1, line+1
		return nil
	}
	return s.applyFormats(&r.Notation)
}

func (r *Reader) chooseSheet(book *excelize.File, score Score, wanted string) (best sheet, err error) {
	names := book.GetSheetList()
	if wanted != "" {
		if !slices.Contains(names, wanted) {
			return best, r.Errorf(1, 0, "sheet", "%q: the workbook has %q", wanted, names)
		}
		names = []string{wanted}
	}
	var tables []string // sheets with several known columns
	for _, name := range names {
		s := sheet{book: book, name: name}
		if err := r.readRows(&s, maxTitleRows, excelize.MaxColumns); err != nil {
			return best, err
		}
		for i, cells := range s.rows {
			if n := rate(score, cells); n > s.rating {
				s.header, s.rating = i, n
			}
		}
		if s.rating > 0 && score(s.rows[s.header]) > 2 {
			tables = append(tables, strconv.Quote(name))
		}
		if s.rating > best.rating {
			best = s
		}
	}
	if best.rating == 0 {
		return best, errors.New("no sheet has cells")
	}
	if len(tables) > 1 {
		r.warn("other-sheets", notice.MayChange, "of the sheets %s only %q was read: sheet (--sheet) selects another", text.List(tables), best.name)
	}
	return best, nil
}

// The library gives a row all cells up to its last one, so a stray cell far to the right costs as much as thousands of rows.
const (
	usualColumns = 1024
	maxFarCells  = 25_000_000 // beyond usualColumns; they take a second or two
)

// readRows sets the rows of a sheet to some of its first rows and columns, without any empty rows at the end. The values are
// those that are stored, since a number format may hide digits.
func (r *Reader) readRows(s *sheet, height, width int) error {
	rows, err := s.book.Rows(s.name)
	if err != nil {
		return err
	}
	var all [][]string
	filled, farCells := 0, 0
	for len(all) < height && rows.Next() {
		cells, err := rows.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
			return err
		}
		all = append(all, slices.Clone(cells[:min(len(cells), width)]))
		if len(cells) == 0 {
			continue
		}
		filled = len(all)

		last := max(len(cells), width) // Next fills each row up to the header's width
		farCells += max(0, last-usualColumns)
		if farCells > maxFarCells {
			column, _ := excelize.ColumnNumberToName(last)
			return r.Errorf(filled, last, "", "the table has stray cells as far right as the column %s: delete those columns", column)
		}
	}
	s.rows = all[:filled]
	return rows.Close()
}

// applyFormats rewrites the numbers that are formatted as dates or durations.
func (s *sheet) applyFormats(n *Notation) error {
	props, err := s.book.GetWorkbookProps()
	if err != nil {
		return err
	}
	from1904 := props.Date1904 != nil && *props.Date1904
	formats := map[int]timeFormat{}
	typed := map[int]bool{} // by column: its first number with a mark decides
	return s.eachCell(func(c cellStyle) {
		if c.y <= s.header || c.y >= len(s.rows) || c.x >= len(s.rows[c.y]) {
			return
		}
		cell := &s.rows[c.y][c.x]
		days, err := strconv.ParseFloat(*cell, 64)
		if err != nil {
			return
		}
		if _, known := formats[c.style]; !known {
			formats[c.style] = s.formatOf(c.style)
		}
		if f := formats[c.style]; f != noTime {
			*cell = f.text(days, from1904)
		} else if !typed[c.x] && eitherMark(*cell) {
			typed[c.x] = true
			n.pointMayGroup = n.pointMayGroup || c.isText
		}
	})
}

// timeFormat is what a number format shows a number of days as.
type timeFormat uint8

const (
	noTime timeFormat = iota
	asDate
	asClock
)

// formatLiterals matches the text, colours and locales in a number format.
var formatLiterals = regexp.MustCompile(`"[^"]*"|[\\_*].|\[[^hms\]][^\]]*\]|\[magenta\]`)

func (s *sheet) formatOf(id int) timeFormat {
	style, err := s.book.GetStyle(id)
	if err != nil {
		return noTime // a workbook need not have styles
	}
	code, n := "", style.NumFmt // ECMA-376 numbers the built-in formats
	if style.CustomNumFmt != nil {
		code, n = formatLiterals.ReplaceAllString(strings.ToLower(*style.CustomNumFmt), ""), 0
	}
	switch {
	case strings.Contains(code, "y"), 14 <= n && n <= 17, n == 22:
		return asDate
	case strings.ContainsAny(code, "dhms"), 18 <= n && n <= 36, 45 <= n && n <= 47, 50 <= n && n <= 58:
		return asClock
	}
	return noTime
}

func (f timeFormat) text(days float64, from1904 bool) string {
	const longestDuration = 10_000 // days; a larger number is a date that is shown in part
	if f == asClock && days < longestDuration {
		return strconv.FormatFloat(days*86400, 'f', 3, 64) + "s"
	}
	if from1904 {
		days += 1462
	}
	return SerialDate(days)
}

// SerialDate writes a spreadsheet's number of days as a date, to the millisecond.
func SerialDate(days float64) string {
	const unixEpoch = 25569
	ms := math.Round((days - unixEpoch) * 86400e3)
	return time.UnixMilli(int64(ms)).UTC().Format("2006-01-02T15:04:05.999")
}
