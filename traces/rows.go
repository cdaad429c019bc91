package traces

import (
	"bufio"
	"bytes"
	"errors"
	"io"

	"github.com/gangplan/gangplan/internal/limits"
)

// limitRows refuses a source with too many rows before any is parsed: a job takes far more time
// and memory than its text. The text is buffered, and released as the parser consumes it.
func (s *source) limitRows(limit *limits.Limit, isCSV bool) error {
	if limit.Max() == limits.Off {
		return nil
	}
	c := rowCounter{csv: isCSV, line: 1}
	if isCSV {
		c.rows = -1 // the header
	}
	var parts []io.Reader
	buffer := make([]byte, 64<<10)
	for {
		n, err := s.Read(buffer)
		if !c.count(buffer[:n], limit.Max()) {
			return s.errorAt(c.line, 1, "rows", "the file has %v", limit.Exceeded())
		}
		if _, past := errors.AsType[*limits.Error](err); past {
			return s.readError(c.line, err)
		}
		parts = append(parts, bytes.NewReader(bytes.Clone(buffer[:n])))
		if err != nil {
			// The parser reports a read error when it gets there, with its line.
			s.Reader = bufio.NewReader(io.MultiReader(append(parts, &sticky{err: err})...))
			return nil
		}
	}
}

// rowCounter counts the lines that are not blank. In CSV a quoted line break ends no row.
type rowCounter struct {
	csv, quoted, inRow bool
	rows               int64
	line               int
}

// count takes the next part of the text. It stops with false at the first row past most.
func (c *rowCounter) count(text []byte, most int64) bool {
	for _, b := range text {
		switch {
		case b == '\n':
			c.line++
			c.inRow = c.quoted
		case !c.inRow && b > ' ':
			c.inRow = true
			if c.rows++; c.rows > most {
				return false
			}
		}
		if b == '"' && c.csv {
			c.quoted = !c.quoted
		}
	}
	return true
}
