package tableprint

import (
	"bytes"
	"encoding/json"
	"io"
	"strings"
)

// WriteJSON writes v indented, with a newline at the end and without escaping <, > and &.
func WriteJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// JSON returns what WriteJSON writes.
func JSON(v any) ([]byte, error) {
	var b bytes.Buffer
	err := WriteJSON(&b, v)
	return b.Bytes(), err
}

// JSONLine returns a value as JSON on one line, which is also YAML in flow style.
func JSONLine(v any) (string, error) {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(v)
	return strings.TrimSpace(b.String()), err
}

// MustMarshal is json.Marshal for plain values, which cannot fail. It panics if one does.
func MustMarshal(v any) string {
	data, err := json.Marshal(v)
	if err != nil {
		panic("tableprint: a value cannot be written: " + err.Error())
	}
	return string(data)
}
