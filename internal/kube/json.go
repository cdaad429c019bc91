package kube

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// jsonReader makes yaml.v3 nodes of a text that encoding/json has found valid, one list item at a time: a dump of 10,000
// nodes is about 250 MB. With that package's tokens in its place, trace inspect took about 30 % longer on a dump of Workloads.
type jsonReader struct {
	text             string
	pos, line, begin int                    // begin is the offset of the current line
	each             func(*yaml.Node) error // gets the items of a document's list
}

// skippedLists names the lists that dominate API server output and are never used.
var skippedLists = map[string]bool{"managedFields": true, "images": true}

// separator may stand between documents, as in YAML.
const separator = "\n---"

// checkJSON returns the first syntax error, or nil.
func checkJSON(name, text string) error {
	if json.Valid([]byte(text)) { // spares a single document the decoder's copy
		return nil
	}
	blanked := strings.NewReader(strings.ReplaceAll(text, separator, "\n   "))
	return streamJSON(name, blanked, func(*yaml.Node, itemSource) error { return nil })
}

// readJSON calls each for every document and top-level list item of a text that has passed checkJSON.
func readJSON(name, text string, each func(*yaml.Node) error) error {
	j := &jsonReader{text: text, line: 1}
	var forecast memory.Forecast
	j.each = func(n *yaml.Node) error {
		if err := forecast.Add(float64(j.pos) / float64(len(text))); err != nil {
			return &Error{File: name, Msg: err.Error()}
		}
		return each(n)
	}
	for j.next() != 0 {
		document, err := j.value(true)
		if err == nil {
			err = j.each(document)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// An itemSource calls its argument for the items of a list, until that fails.
type itemSource func(item func(*yaml.Node) error) error

// anyJSON is a value that is only checked.
type anyJSON struct{}

func (*anyJSON) UnmarshalJSON([]byte) error { return nil }

// streamJSON calls each for every document of a stream, of which it holds little more than one. The
// document lacks its top-level list items; items parses it again, and passes them one at a time.
func streamJSON(name string, r io.Reader, each func(document *yaml.Node, items itemSource) error) error {
	var unread bytes.Buffer // what follows the last document
	d := json.NewDecoder(io.TeeReader(r, &unread))
	j := jsonReader{line: 1, each: func(*yaml.Node) error { return nil }}
	for {
		before := d.InputOffset()
		err := d.Decode(&anyJSON{})
		if err == io.EOF {
			return nil
		}
		j.begin, j.pos = j.begin-j.pos, 0
		if err != nil {
			j.text = unread.String()
			return j.failure(name, err)
		}

		j.text = string(unread.Next(int(d.InputOffset() - before)))
		start := j
		document, _ := j.value(true) // its each never fails
		err = each(document, func(item func(*yaml.Node) error) error {
			start.each = item
			_, err := start.value(true)
			return err
		})
		if err != nil {
			return err
		}
	}
}

// failure gives a position to the decoder's error in the document with which the text begins.
func (j *jsonReader) failure(name string, err error) error {
	end := len(j.text) - len(strings.TrimLeft(j.text, " \t\r\n"))
	message := "cannot be read: " + err.Error()
	if err == io.ErrUnexpectedEOF {
		message = "not JSON: the object that begins here does not end: the file was cut off"
	}
	if _, isSyntax := errors.AsType[*json.SyntaxError](err); isSyntax {
		// The decoder's offset counts from the start of the stream, and only roughly.
		again, _ := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(j.text), &anyJSON{}))
		end, message = int(again.Offset)-1, "not JSON: "+err.Error()
	}
	if last := strings.LastIndexByte(j.text[:end], '\n'); last >= 0 {
		j.line, j.begin = j.line+strings.Count(j.text[:end], "\n"), last+1
	}
	return decode.Errorf(name, j.line, end-j.begin+1, "", "%s", message)
}

// next moves to the next value or closing bracket, and returns its first byte, or 0 at the end.
func (j *jsonReader) next() byte {
	for ; j.pos < len(j.text); j.pos++ {
		switch c := j.text[j.pos]; c {
		case ' ', '\t', '\r', ',', ':':
		case '\n':
			j.line, j.begin = j.line+1, j.pos+1
			if strings.HasPrefix(j.text[j.pos:], separator) {
				j.pos += len(separator) - 1
			}
		default:
			return c
		}
	}
	return 0
}

// value returns the next value. If that is a document, the items of its list go to each, whose error ends the reading.
func (j *jsonReader) value(isDocument bool) (*yaml.Node, error) {
	first := j.next()
	n := &yaml.Node{Kind: yaml.ScalarNode, Line: j.line, Column: j.pos - j.begin + 1}
	switch first {
	case '{':
		n.Kind, n.Tag = yaml.MappingNode, "!!map"
		return n, j.members(n, isDocument)
	case '[':
		n.Kind, n.Tag = yaml.SequenceNode, "!!seq"
		return n, j.items(n, isDocument)
	}

	n.Value = j.token()
	switch {
	case first == '"':
		n.Tag, n.Style, n.Value = "!!str", yaml.DoubleQuotedStyle, unquoted(n.Value)
	case first == 't', first == 'f':
		n.Tag = "!!bool"
	case first == 'n':
		n.Tag = "!!null"
	case strings.ContainsAny(n.Value, ".eE"):
		n.Tag = "!!float"
	default:
		n.Tag = "!!int"
	}
	return n, nil
}

func (j *jsonReader) members(object *yaml.Node, isDocument bool) error {
	j.pos++
	for j.next() != '}' {
		key, _ := j.value(false)
		isList := j.next() == '['
		if isList && skippedLists[key.Value] {
			j.skipList()
			continue
		}
		value, err := j.value(isDocument && isList && key.Value == "items")
		if err != nil {
			return err
		}
		object.Content = append(object.Content, key, value)
	}
	j.pos++
	return nil
}

func (j *jsonReader) items(list *yaml.Node, arePassedOn bool) error {
	j.pos++
	for j.next() != ']' {
		item, _ := j.value(false)
		if !arePassedOn {
			list.Content = append(list.Content, item)
		} else if err := j.each(item); err != nil {
			return err
		}
	}
	j.pos++
	return nil
}

func (j *jsonReader) skipList() {
	j.pos++
	for depth := 1; depth > 0; {
		j.next()
		switch j.token() {
		case "[":
			depth++
		case "]":
			depth--
		}
	}
}

// token consumes a bracket, a string with its quotes, a number or a word.
func (j *jsonReader) token() string {
	from := j.pos
	switch j.text[from] {
	case '{', '}', '[', ']':
		j.pos++
	case '"':
		for j.pos++; j.text[j.pos] != '"'; j.pos++ {
			if j.text[j.pos] == '\\' {
				j.pos++
			}
		}
		j.pos++
	default:
		for j.pos < len(j.text) && strings.IndexByte(" \t\r\n,{}[]\"", j.text[j.pos]) < 0 {
			j.pos++
		}
	}
	return j.text[from:j.pos]
}

func unquoted(quoted string) string {
	if !strings.Contains(quoted, `\`) {
		return quoted[1 : len(quoted)-1]
	}
	var s string
	_ = json.Unmarshal([]byte(quoted), &s) // it is valid
	return s
}
