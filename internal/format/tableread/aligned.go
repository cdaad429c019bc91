package tableread

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// aligned reads columns of fixed widths, which a line of dashes below the header gives.
type aligned struct {
	r      *Reader
	spans  [][]int // of each column, in bytes
	shapes []Shape // nil until Unquoted gives them
	line   int
}

var (
	dashedLine = regexp.MustCompile(`^ *-+( +-+)+\s*$`)
	dashes     = regexp.MustCompile(`-+`)
)

// openAligned reports whether one of the first lines is a known header above dashes, and then starts to read its rows.
func (r *Reader) openAligned(score Score) bool {
	a := &aligned{r: r}
	var above []string
	for text := range bytes.Lines(r.Head()) {
		a.line++
		if a.line > 1 && dashedLine.Match(text) {
			a.spans = dashes.FindAllIndex(text, -1)
			break
		}
		if a.line > maxTitleRows {
			break
		}
		above = append(above, string(text))
	}
	if a.spans == nil {
		return false
	}
	titles, names := above[:len(above)-1], above[len(above)-1]
	header := row{line: len(above), cells: a.split(strings.TrimRight(names, "\r\n"))}
	isDelimited := strings.ContainsAny(names, ",;|")
	if isDelimited || len(header.cells) != len(a.spans) || score(header.cells) == 0 {
		return false
	}

	for range a.line {
		r.readLine() // Head has shown that the lines are there
	}
	r.setHeader(header, r.readTitles(strings.Join(titles, "")))
	r.row.line = a.line
	r.aligned = a
	r.read = a.read
	return true
}

func (a *aligned) read(to *row) error {
	text, err := a.r.readLine()
	if err != nil {
		return err
	}
	a.line++
	if dashedLine.MatchString(text) { // of a joined file
		a.spans = dashes.FindAllStringIndex(text, -1)
	}
	*to = row{line: a.line, cells: a.split(text)}
	if a.shapes == nil {
		return nil
	}

	if len(to.cells) > len(a.shapes) {
		to.cells = a.withoutSurplus(to.cells)
	}
	for i, cell := range to.cells[:min(len(to.cells), len(a.shapes))] {
		if a.shapes[i].Complete != nil && a.r.IsCut(i, cell) {
			to.cells[i] = a.shapes[i].Complete(cell)
		}
	}
	return nil
}

// split divides a line at its tabs, or else by the widths. Its words count if it has lost its alignment.
func (a *aligned) split(text string) []string {
	if strings.TrimSpace(text) == "" || isAnnotation(text) {
		return []string{text}
	}
	cells, isAligned := a.byWidths(text)
	if strings.Contains(text, "\t") {
		cells = strings.Split(text, "\t")
		isAligned = len(cells) == len(a.spans)
	}
	if !isAligned && len(strings.Fields(text)) == len(a.spans) {
		return strings.Fields(text)
	}
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// byWidths cuts a line into its columns. A word that fills its column and overflows it, as a long run time does, moves
// the later ones. Any other text across a boundary shows that the line is not aligned.
func (a *aligned) byWidths(text string) (cells []string, isAligned bool) {
	isAligned = true
	from, shift := 0, 0
	for _, span := range a.spans {
		start := min(span[0]+shift, len(text))
		end := min(span[1]+shift, len(text))
		isOneWord := !strings.Contains(text[start:end], " ")
		for end < len(text) && text[end] != ' ' {
			isAligned = isAligned && isOneWord
			end++
			shift++
		}
		cells = append(cells, text[from:end])
		from = end
	}
	if strings.TrimSpace(text[from:]) != "" {
		return append(cells, text[from:]), false
	}
	return cells, isAligned
}

// withoutSurplus gives further cells to free text, or else drops those behind the last column, provided that every
// column then has its shape. Otherwise Next reports the width.
func (a *aligned) withoutSurplus(parts []string) []string {
	cells := align(a.shapes, parts)
	if cells != nil {
		return cells
	}
	cells = align(slices.Concat(a.shapes, []Shape{{Free: true}}), parts)
	if cells == nil {
		return parts
	}
	if First(parts[len(a.shapes):]) != "" {
		a.r.warn("further-fields", notice.MayChange, "some rows have fields behind the last column, which were left out")
	}
	return cells[:len(a.shapes)]
}

// IsAligned reports whether the table has columns of fixed widths.
func (r *Reader) IsAligned() bool { return r.aligned != nil }

// IsCut reports whether a cell fills its fixed width and ends in a plus, which marks a value that did not fit.
func (r *Reader) IsCut(column int, cell string) bool {
	if r.aligned == nil || column >= len(r.aligned.spans) {
		return false
	}
	span := r.aligned.spans[column]
	return strings.HasSuffix(cell, "+") && len(cell) >= span[1]-span[0]
}
