package kube

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// jsonReader parses JSON into yaml.v3 nodes, ten times faster than the library and one list item at
// a time: a dump of 10,000 nodes is about 250 MB.
type jsonReader struct {
	name         string
	text         string
	validateOnly bool // validate only; build no nodes

	pos, line, begin int // begin is the offset of the current line
	depth            int
	each             func(*yaml.Node) error // gets every document, and every item of a list
}

const maxNesting = 1000

// skippedLists names the lists that dominate API server output and are never used.
var skippedLists = map[string]bool{"managedFields": true, "images": true}

// checkJSON returns the first syntax error, or nil. Documents may be separated by ---.
func checkJSON(name, text string) *Error {
	j := &jsonReader{name: name, text: text, validateOnly: true, line: 1}
	if err := j.documents(); err != nil {
		return err.(*Error)
	}
	return nil
}

// readJSON calls each for every document and top-level list item.
func readJSON(name, text string, each func(*yaml.Node) error) error {
	j := &jsonReader{name: name, text: text, line: 1}
	var forecast memory.Forecast
	j.each = func(n *yaml.Node) error {
		if err := forecast.Add(float64(j.pos) / float64(len(text))); err != nil {
			return &Error{File: name, Msg: err.Error()}
		}
		return each(n)
	}
	return j.documents()
}

// maxDocument bounds one document of a stream in bytes. It can be a large list and is held in memory.
const maxDocument = 1 << 28

// streamJSON calls each for every document of a stream, of which it holds little more than one. The
// document lacks its top-level list items; items parses it again, and passes them one at a time.
func streamJSON(name string, r io.Reader, each func(document *yaml.Node, items itemSource) error) error {
	j := jsonReader{name: name, line: 1, each: func(*yaml.Node) error { return nil }}
	for atEnd := false; ; {
		j.space()
		start := j
		document, err := j.document()
		if err == nil {
			err = each(document, func(item func(*yaml.Node) error) error {
				start.each = item
				_, err := start.document()
				return err
			})
			if err != nil {
				return err
			}
			continue
		}

		// An error close to the end of the text may only mean that the rest has not been read yet.
		const longestWord, leastRead = 64, 64 << 10
		rest := start.text[start.pos:]
		switch {
		case atEnd && rest == "":
			return nil
		case atEnd && j.pos == len(j.text):
			return start.fail("the object that begins here does not end: the file was cut off")
		case atEnd || j.pos+longestWord < len(j.text):
			return err
		case len(rest) >= maxDocument:
			return start.fail("the object that begins here is longer than %d bytes", maxDocument)
		}
		var text strings.Builder
		text.WriteString(rest)
		_, err = io.CopyN(&text, r, int64(max(leastRead, len(rest))))
		atEnd = errors.Is(err, io.EOF)
		if err != nil && !atEnd {
			return decode.Errorf(name, j.line, 0, "", "cannot be read: %v", err)
		}
		j = start
		j.text, j.pos, j.begin = text.String(), 0, j.begin-j.pos
	}
}

// An itemSource calls its argument for the items of a list, until that fails.
type itemSource func(item func(*yaml.Node) error) error

func (j *jsonReader) fail(format string, args ...any) error {
	return &Error{File: j.name, Line: j.line, Column: j.pos - j.begin + 1, Msg: "not JSON: " + fmt.Sprintf(format, args...)}
}

func (j *jsonReader) space() {
	for ; j.pos < len(j.text); j.pos++ {
		switch j.text[j.pos] {
		case ' ', '\t', '\r':
		case '\n':
			j.line++
			j.begin = j.pos + 1
		default:
			return
		}
	}
}

// peek returns the next byte, 0 at the end.
func (j *jsonReader) peek() byte {
	if j.pos < len(j.text) {
		return j.text[j.pos]
	}
	return 0
}

func (j *jsonReader) documents() error {
	for {
		j.space()
		for j.pos == j.begin && strings.HasPrefix(j.text[j.pos:], "---") {
			j.pos += len("---")
			j.space()
		}
		if j.pos == len(j.text) {
			return nil
		}
		n, err := j.document()
		if err != nil {
			return err
		}
		if err := j.emit(n); err != nil {
			return err
		}
	}
}

func (j *jsonReader) document() (*yaml.Node, error) {
	if c := j.peek(); c != '{' && c != '[' {
		return nil, j.fail("expected an object in braces, got %s", j.upcoming())
	}
	return j.value(true)
}

func (j *jsonReader) emit(n *yaml.Node) error {
	if j.validateOnly {
		return nil
	}
	return j.each(n)
}

// upcoming quotes the upcoming input for a message.
func (j *jsonReader) upcoming() string {
	if j.pos >= len(j.text) {
		return "the end of the file"
	}
	word, _, _ := strings.Cut(j.text[j.pos:min(len(j.text), j.pos+20)], "\n")
	return decode.Quote(word)
}

func (j *jsonReader) node(kind yaml.Kind, tag, value string, at int) *yaml.Node {
	if j.validateOnly {
		return nil
	}
	n := &yaml.Node{Kind: kind, Tag: tag, Value: value, Line: j.line, Column: at - j.begin + 1}
	if tag == "!!str" {
		n.Style = yaml.DoubleQuotedStyle
	}
	return n
}

// value parses a value. The items of a document are emitted rather than kept.
func (j *jsonReader) value(document bool) (*yaml.Node, error) {
	at := j.pos
	switch c := j.peek(); {
	case c == '{':
		return j.object(document)
	case c == '[':
		return j.list(document)
	case c == '"':
		s, err := j.str()
		return j.node(yaml.ScalarNode, "!!str", s, at), err
	case c == '-' || c >= '0' && c <= '9':
		return j.number()
	}
	for _, word := range []struct{ text, tag string }{{"true", "!!bool"}, {"false", "!!bool"}, {"null", "!!null"}} {
		if strings.HasPrefix(j.text[j.pos:], word.text) {
			j.pos += len(word.text)
			return j.node(yaml.ScalarNode, word.tag, word.text, at), nil
		}
	}
	return nil, j.fail("expected a value, got %s", j.upcoming())
}

func (j *jsonReader) enter() error {
	j.pos++
	if j.depth++; j.depth > maxNesting {
		return j.fail("nested more than %d times", maxNesting)
	}
	return nil
}

// next skips a comma. It reports whether another value follows before the closing byte.
func (j *jsonReader) next(first bool, closing byte) (bool, error) {
	j.space()
	if j.peek() == closing {
		j.pos++
		j.depth--
		return false, nil
	}
	if first {
		return true, nil
	}
	if j.peek() != ',' {
		return false, j.fail("expected a comma or %c, got %s", closing, j.upcoming())
	}
	j.pos++
	j.space()
	return true, nil
}

func (j *jsonReader) object(document bool) (*yaml.Node, error) {
	n := j.node(yaml.MappingNode, "!!map", "", j.pos)
	if err := j.enter(); err != nil {
		return nil, err
	}
	for first := true; ; first = false {
		if more, err := j.next(first, '}'); !more || err != nil {
			return n, err
		}
		if j.peek() != '"' {
			return nil, j.fail("expected the name of a field in quotes, got %s", j.upcoming())
		}
		at := j.pos
		name, err := j.str()
		if err != nil {
			return nil, err
		}
		key := j.node(yaml.ScalarNode, "!!str", name, at)
		if j.space(); j.peek() != ':' {
			return nil, j.fail("expected a colon, got %s", j.upcoming())
		}
		j.pos++
		j.space()
		value, err := j.member(name, document)
		if err != nil {
			return nil, err
		}
		if n != nil && value != nil {
			n.Content = append(n.Content, key, value)
		}
	}
}

// member parses the value of a field, or skips it and returns nil.
func (j *jsonReader) member(name string, document bool) (*yaml.Node, error) {
	isList := j.peek() == '['
	if isList && document && name == "items" {
		return j.list(true)
	}
	if isList && skippedLists[name] && !j.validateOnly {
		j.validateOnly = true
		_, err := j.value(false)
		j.validateOnly = false
		return nil, err
	}
	return j.value(false)
}

// list parses a list. If its items are documents, they are emitted rather than kept.
func (j *jsonReader) list(documents bool) (*yaml.Node, error) {
	n := j.node(yaml.SequenceNode, "!!seq", "", j.pos)
	if err := j.enter(); err != nil {
		return nil, err
	}
	for first := true; ; first = false {
		if more, err := j.next(first, ']'); !more || err != nil {
			return n, err
		}
		item, err := j.value(false)
		if err == nil && documents {
			err = j.emit(item)
		} else if n != nil {
			n.Content = append(n.Content, item)
		}
		if err != nil {
			return nil, err
		}
	}
}

// str parses a string.
func (j *jsonReader) str() (string, error) {
	escaped := false
	for i := j.pos + 1; i < len(j.text); i++ {
		switch c := j.text[i]; {
		case c == '"':
			raw := j.text[j.pos : i+1]
			if !escaped {
				j.pos = i + 1
				return raw[1 : len(raw)-1], nil
			}
			var s string
			if json.Unmarshal([]byte(raw), &s) != nil {
				return "", j.fail("%s has an invalid escape", decode.Quote(raw))
			}
			j.pos = i + 1
			return s, nil
		case c == '\\':
			escaped = true
			i++
		case c < ' ':
			return "", j.fail("unterminated string at the end of the line")
		}
	}
	err := j.fail("unterminated string")
	j.pos = len(j.text)
	return "", err
}

func (j *jsonReader) number() (*yaml.Node, error) {
	at := j.pos
	for j.pos < len(j.text) && strings.IndexByte("+-.eE0123456789", j.text[j.pos]) >= 0 {
		j.pos++
	}
	text, tag := j.text[at:j.pos], "!!int"
	if strings.ContainsAny(text, ".eE") {
		tag = "!!float"
	}
	if !json.Valid([]byte(text)) {
		j.pos = at
		return nil, j.fail("%s is not a number", decode.Quote(text))
	}
	return j.node(yaml.ScalarNode, tag, text, at), nil
}
