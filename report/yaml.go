package report

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"

	"gopkg.in/yaml.v3"
)

// longEscape matches yaml.v3's escape for a character above U+FFFF, or an escaped backslash.
var longEscape = regexp.MustCompile(`\\\\|\\U[0-9A-F]{8}`)

// writeYAML writes v as block-style YAML with the fields, order and numbers of its JSON.
func writeYAML(w io.Writer, v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	var b bytes.Buffer
	e := yaml.NewEncoder(&b)
	e.SetIndent(2)
	if err := errors.Join(e.Encode(yamlNode(d, false)), e.Close()); err != nil {
		return err
	}
	_, err = io.WriteString(w, longEscape.ReplaceAllStringFunc(b.String(), func(escape string) string {
		if r, err := strconv.ParseInt(escape[2:], 16, 32); err == nil {
			return string(rune(r))
		}
		return escape
	}))
	return err
}

// yamlNode converts the next value of d, which must be valid JSON. It quotes strings but not keys.
func yamlNode(d *json.Decoder, key bool) *yaml.Node {
	token, _ := d.Token()
	n := &yaml.Node{Kind: yaml.ScalarNode, Value: fmt.Sprint(token)}
	switch token := token.(type) {
	case nil:
		n.Value = "null"
	case string:
		if !key {
			n.Style = yaml.DoubleQuotedStyle
		}
	case json.Delim:
		if n.Kind = yaml.SequenceNode; token == '{' {
			n.Kind = yaml.MappingNode
		}
		for d.More() {
			n.Content = append(n.Content, yamlNode(d, token == '{' && len(n.Content)%2 == 0))
		}
		_, _ = d.Token() // the closing delimiter
	}
	return n
}
