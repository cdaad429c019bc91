package tableread

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// jsonStart accepts leading comments, so that they are reported as errors of JSON.
var jsonStart = regexp.MustCompile(`^\s*(//.*\s*)*(\{|\[\s*[\[\]{"\d])`)

const (
	sampledObjects = 1000 // whose keys make the first header
	maxKeys        = 4096
)

// objects reads JSON objects as rows: one after another, or in an array, which may be a member
// of an outer object. A nested value is a cell with its JSON text, and null an empty cell.
type objects struct {
	r         *Reader
	dec       *json.Decoder
	lines     lineIndex
	raw       json.RawMessage
	columns   map[string]int
	depth     int  // brackets and braces around the rows
	hasFields bool // the outer object names the columns, so each row is a list
}

func (r *Reader) openJSON() error {
	o := &objects{r: r, lines: lineIndex{r: r.Source}, columns: map[string]int{}}
	o.dec = json.NewDecoder(&o.lines)
	r.Kind, r.read, r.ragged, r.header.at = "jsonl", o.read, true, []position{}
	if enterArray(json.NewDecoder(bytes.NewReader(r.Head()))) > 0 {
		r.AllowLongLines()
		r.Header = fieldsOfLists(r.Head())
		o.hasFields = r.Header != nil
		r.Kind, o.depth = "json", enterArray(o.dec)
	}
	r.Peek(func([]string) bool { return len(r.ahead) < sampledObjects })
	if r.err != io.EOF {
		return r.err
	}
	if len(r.ahead) == 1 && len(r.Header) > 1 && !slices.ContainsFunc(r.ahead[0].cells, isScalar) {
		return r.Errorf(r.ahead[0].line, 1, "", "one object holds whole columns or rows: expected %s", oneObjectPerRow)
	}
	return nil
}

const oneObjectPerRow = `one object for each row, as pandas writes with to_json(orient="records")`

func isScalar(cell string) bool {
	return !strings.HasPrefix(cell, "{") && !strings.HasPrefix(cell, "[")
}

// enterArray reads up to the first row of an array and returns its depth, or 0 if there is none.
func enterArray(dec *json.Decoder) int {
	if t, _ := dec.Token(); t == json.Delim('[') {
		return 1
	}
	for dec.More() {
		key, err := dec.Token()
		if slices.Contains([]json.Token{"jobs", "data", "rows", "records"}, key) {
			if t, _ := dec.Token(); t == json.Delim('[') {
				return 2
			}
			break
		}
		if err != nil || dec.Decode(new(json.RawMessage)) != nil {
			break
		}
	}
	return 0
}

func (o *objects) read(to *row) error {
	if !o.dec.More() && o.depth > 0 {
		return o.end()
	}
	if err := o.dec.Decode(&o.raw); err == io.EOF && o.depth == 0 {
		return err
	} else if err != nil {
		return o.fail(err)
	}
	start, text := o.dec.InputOffset()-int64(len(o.raw)), string(o.raw)
	at := o.lines.position(start)
	if o.hasFields {
		return o.readList(at, to)
	}
	if text[0] == '[' {
		return o.r.Errorf(at.line, at.column, "", "a list without names: expected %s", oneObjectPerRow)
	}
	if text[0] != '{' {
		return o.r.Errorf(at.line, at.column, "", "expected an object of fields in braces")
	}
	n := len(o.r.Header)
	to.line, to.cells = at.line, append(to.cells[:0], make([]string, n)...)
	to.at = append(to.at[:0], make([]position, n)...)
	for m := range Members(text) {
		at := o.lines.position(start + int64(m.offset))
		i, known := o.columns[m.Key]
		if !known {
			i = len(o.r.Header)
			o.columns[m.Key], o.r.Header = i, append(o.r.Header, m.Key)
			to.cells, to.at = append(to.cells, ""), append(to.at, position{})
		}
		if i == maxKeys {
			return o.r.Errorf(at.line, at.column, "", "more than %d keys: expected one object a row", maxKeys)
		} else if to.at[i].line > 0 {
			return o.r.Errorf(at.line, at.column, decode.Printable(m.Key), "the field is duplicated")
		}
		to.cells[i], to.at[i] = m.Cell, at
	}
	return nil
}

var (
	listOfFields = regexp.MustCompile(`"fields"\s*:\s*(\[[^\]]*\])`)
	listsAsData  = regexp.MustCompile(`^\s*\{[^{]*"data"\s*:\s*\[\s*\[`)
)

// fieldsOfLists returns the names that XDMoD writes above its rows, without the remark that a time is a Unix time. It returns
// nil for any other document.
func fieldsOfLists(head []byte) (names []string) {
	m := listOfFields.FindSubmatch(head)
	if m == nil || !listsAsData.Match(head) || json.Unmarshal(m[1], &names) != nil {
		return nil
	}
	for i, name := range names {
		names[i] = strings.TrimSuffix(name, " (Timestamp)")
	}
	return names
}

// readList makes a row of the list that has just been decoded.
func (o *objects) readList(at position, to *row) error {
	var values []json.RawMessage
	if json.Unmarshal(o.raw, &values) != nil || len(values) != len(o.r.Header) {
		return o.r.Errorf(at.line, at.column, "", "expected a list of %d values, as in fields", len(o.r.Header))
	}
	*to = row{line: at.line, at: slices.Repeat([]position{at}, len(values))}
	for _, value := range values {
		to.cells = append(to.cells, cellOf(string(value)))
	}
	return nil
}

// end checks what follows the last row, so that a cut or joined file loses no rows unnoticed.
func (o *objects) end() error {
	for o.depth > 0 {
		switch t, err := o.dec.Token(); {
		case err != nil:
			return o.fail(err)
		case t == json.Delim('['), t == json.Delim('{'):
			o.depth++
		case t == json.Delim(']'), t == json.Delim('}'):
			o.depth--
		}
	}
	if _, err := o.dec.Token(); err != io.EOF {
		return o.fail(cmp.Or(err, errors.New("something follows the list of rows")))
	}
	return io.EOF
}

// fail returns an error in the value that is being read.
func (o *objects) fail(err error) error {
	o.dec.More() // skips white space
	at := o.lines.position(o.dec.InputOffset())
	isCutOff := err == io.EOF || err == io.ErrUnexpectedEOF
	if _, syntax := errors.AsType[*json.SyntaxError](err); syntax {
		// The decoder's offsets leave out what it read as tokens, so the value is parsed again.
		again := json.NewDecoder(o.dec.Buffered()).Decode(&o.raw)
		if e, ok := errors.AsType[*json.SyntaxError](again); ok {
			at = o.lines.position(o.dec.InputOffset() + e.Offset - 1)
		}
		isCutOff = again == io.EOF // the decoder calls an end between two rows a syntax error
		if !isCutOff {
			return o.r.Errorf(at.line, at.column, "", "not JSON: %v", err)
		}
	}
	if isCutOff {
		return o.r.Errorf(at.line, at.column, "", "the file ends inside an object or a list")
	}
	return o.r.readError(at.line, err)
}

// Member is a key of a JSON object and its value as a cell.
type Member struct {
	Key, Cell string
	offset    int // of the value
}

// Members lists the members of a valid JSON object. It keeps their order, duplicates and positions. So do the
// tokens of encoding/json, but with those trace inspect took 11 s in place of 4 s for a million objects.
func Members(object string) iter.Seq[Member] {
	return func(yield func(Member) bool) {
		var key string
		for i, from, depth := 1, 1, 0; i < len(object); i++ {
			switch c := object[i]; {
			case c == '"':
				for i++; object[i] != '"'; i++ {
					if object[i] == '\\' {
						i++
					}
				}
			case c == '{' || c == '[':
				depth++
			case depth > 0 && (c == '}' || c == ']'):
				depth--
			case depth == 0 && c == ':':
				key, from = object[from:i], i+1
			case depth == 0 && (c == ',' || c == '}') && key != "":
				value := strings.TrimLeft(object[from:i], " \t\r\n")
				if from = i + 1; !yield(Member{cellOf(key), cellOf(value), i - len(value)}) {
					return
				}
			}
		}
	}
}

func cellOf(value string) string {
	switch value = strings.TrimSpace(value); {
	case value == "null":
		return ""
	case value[0] != '"':
		return value
	case !strings.Contains(value, `\`), !utf8.ValidString(value): // Unmarshal would hide invalid bytes from CheckText
		return value[1 : len(value)-1]
	}
	var s string
	_ = json.Unmarshal([]byte(value), &s) // the object is valid
	return s
}

// lineIndex is a reader that converts ascending offsets to positions.
type lineIndex struct {
	r           io.Reader
	starts      []int64 // of the lines after the current one
	read, start int64
	passed      int // lines before the current one
}

func (l *lineIndex) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	for part := range bytes.Lines(p[:n]) {
		if l.read += int64(len(part)); part[len(part)-1] == '\n' {
			l.starts = append(l.starts, l.read)
		}
	}
	return n, err
}

func (l *lineIndex) position(offset int64) position {
	for len(l.starts) > 0 && l.starts[0] <= offset {
		l.start, l.starts, l.passed = l.starts[0], l.starts[1:], l.passed+1
	}
	return position{l.passed + 1, int(offset-l.start) + 1}
}
