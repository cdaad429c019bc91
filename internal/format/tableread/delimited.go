package tableread

import (
	"bytes"
	"encoding/csv"
	"io"
	"slices"
	"strings"
)

// openDelimited tries each of the first lines with each separator.
func (r *Reader) openDelimited(score Score) error {
	head := r.Head()
	var header row
	var best, from, to, offset, lines int
	for text := range bytes.Lines(head) {
		if isAnnotation(strings.TrimPrefix(string(text), `"`)) {
			offset, lines = offset+len(text), lines+1
			continue
		}
		for _, comma := range ",;\t|" {
			in, candidate := newCSV(bytes.NewReader(head[offset:]), comma), row{}
			if r.readCSV(in, lines, &candidate) != nil {
				continue // only blank lines are left
			}
			if n := rate(score, candidate.cells); n > best {
				best, header, r.comma = n, candidate, comma
				from, to = offset, offset+int(in.InputOffset())
			}
		}
		if offset, lines = offset+len(text), lines+1; lines > maxTitleRows {
			break
		}
	}
	if best == 0 {
		return r.Errorf(1, 1, "", "no header: expected a row of column names")
	}
	r.setHeader(header, r.readTitles(string(head[:from])))
	r.startCSV(bytes.Count(head[:to], []byte("\n")))
	r.quoted = bytes.ContainsRune(head[from:to], '"')
	r.Notation.pointMayGroup = r.comma == ';'
	_, err := r.Discard(to)
	return err
}

// readTitles keeps the annotations among the lines above a header, and reports whether there is other text.
func (r *Reader) readTitles(lines string) (titled bool) {
	for line := range strings.Lines(lines) {
		if isAnnotation(strings.TrimPrefix(line, `"`)) {
			r.annotate(line)
		} else if strings.TrimSpace(line) != "" {
			titled = true
		}
	}
	return titled
}

// startCSV reads the rows after a number of lines.
func (r *Reader) startCSV(lines int) {
	in := newCSV(r.Source.Reader, r.comma)
	r.read = func(to *row) error {
		if err := r.readCSV(in, lines, to); err != nil {
			return err
		}
		return r.checkJoinedRows(to)
	}
}

func newCSV(r io.Reader, comma rune) *csv.Reader {
	in := csv.NewReader(r)
	in.Comma, in.FieldsPerRecord, in.ReuseRecord = comma, -1, true
	in.TrimLeadingSpace = comma != '\t'
	in.LazyQuotes = true // many exports quote nothing, and have quotes in the names and commands of jobs
	return in
}

func (r *Reader) readCSV(in *csv.Reader, linesAbove int, to *row) error {
	record, err := in.Read()
	if err != nil {
		return err
	}
	to.cells, to.at = append(to.cells[:0], record...), to.at[:0]
	for i := range record {
		line, column := in.FieldPos(i)
		to.at = append(to.at, position{linesAbove + line, column})
	}
	to.line = to.at[0].line
	return nil
}

// Headerless reads comma-separated rows under a header that the file omits.
func (s *Source) Headerless(header []string) *Reader {
	r := s.newReader()
	r.Header, r.comma = header, ','
	r.startCSV(0)
	return r
}

// Words reads rows of cells separated by blanks, under a header that the file omits. A semicolon
// begins a comment.
func (s *Source) Words(header []string) *Reader {
	r, line := s.newReader(), 0
	r.Header = header
	r.read = func(to *row) error {
		text, err := r.readLine()
		if err != nil {
			return err
		}
		text, _, _ = strings.Cut(text, ";")
		line++
		cells, at := to.cells[:0], to.at[:0]
		for i := 0; i < len(text); i++ {
			from := i
			for i < len(text) && text[i] > ' ' {
				i++
			}
			if i > from {
				cells, at = append(cells, text[from:i]), append(at, position{line, from + 1})
			}
		}
		*to = row{line: line, cells: cells, at: at}
		return nil
	}
	return r
}

// Lines reads a row from each line, under a header that the file omits. split gets the trimmed line, and returns a cell
// for each column, or nil for a line that is no row.
func (s *Source) Lines(header []string, split func(line string) []string) *Reader {
	r := s.newReader()
	r.Header = header
	line := 0
	r.read = func(to *row) error {
		text, err := r.readLine()
		if err != nil {
			return err
		}
		line++
		if isAnnotation(text) {
			r.annotate(text)
		}

		cells := split(strings.TrimSpace(text))
		*to = row{line: line, cells: cells, at: slices.Repeat([]position{{line, 1}}, len(cells))}
		return nil
	}
	return r
}

func (r *Reader) readLine() (string, error) {
	text, err := r.ReadString('\n')
	if err == io.EOF && text != "" {
		err = nil
	}
	return strings.TrimRight(text, "\r\n"), err
}
