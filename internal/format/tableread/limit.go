package tableread

import (
	"bytes"
	"errors"
	"io"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// LimitRows refuses text with too many rows before any is parsed, since a parsed row takes far
// more time and memory than its text. Call it before Next and Peek. It does not count the rows of
// other kinds of file.
func (r *Reader) LimitRows(limit *limits.Limit) error {
	if r.Kind != "csv" && r.Kind != "jsonl" {
		return nil
	}
	c := rowCounter{csv: r.comma != 0, objects: r.Kind == "jsonl", line: r.row.line + 1}
	if n := len(r.ahead); n > 0 {
		c.line = r.ahead[n-1].line + 1
	}
	var parts []io.Reader // released as the parser consumes them
	buffer := make([]byte, headSize)
	for {
		n, err := r.Read(buffer)
		if !c.count(buffer[:n], limit.Max()) {
			return r.Errorf(c.line, 1, "rows", "the file has %v", limit.Exceeded())
		}
		if _, past := errors.AsType[*limits.Error](err); past {
			return r.readError(c.line, err)
		}
		parts = append(parts, bytes.NewReader(bytes.Clone(buffer[:n])))
		if err != nil {
			r.Counted = int(c.rows) + len(r.ahead)
			// The parser reports a read error when it gets there, with its line.
			r.use(io.MultiReader(append(parts, &sticky{err: err})...))
			return nil
		}
	}
}

// rowCounter counts the lines that begin a row. In CSV a quoted line break ends no row.
type rowCounter struct {
	csv, objects, quoted, inRow bool
	rows                        int64
	line                        int
}

// count takes the next part of the text. It stops with false at the first row past most.
func (c *rowCounter) count(text []byte, most int64) bool {
	for line := range bytes.Lines(text) {
		if content := bytes.TrimSpace(line); !c.inRow && len(content) > 0 {
			c.inRow = true
			if b := content[0]; b == '{' || !c.objects && (c.csv || b != ';') {
				c.rows++
			}
			if c.rows > most {
				return false
			}
		}
		if c.csv && bytes.Count(line, []byte(`"`))%2 == 1 {
			c.quoted = !c.quoted
		}
		if line[len(line)-1] == '\n' {
			c.line, c.inRow = c.line+1, c.quoted
		}
	}
	return true
}
