package file

import (
	"reflect"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/upgrade"
)

// Document is a non-scenario file that is decoded by the same strict rules and keeps its positions.
type Document struct {
	file *File
	errs ErrorList
}

// LoadDocument decodes a file of the given kind into the struct that v points to, tagged like File.
// expected describes the file in errors, as in "a corpus with apiVersion, kind and scenarios". The
// error is a decode.Errors.
func LoadDocument(name, kind, expected string, v any) (*Document, error) {
	data, err := ReadFile(name)
	if err != nil {
		return nil, decode.Errors{{File: name, Msg: "cannot be read: " + Cause(err).Error()}}
	}
	return ParseDocument(name, data, kind, expected, v)
}

// ParseDocument is like LoadDocument for data in memory. name appears in errors.
func ParseDocument(name string, data []byte, kind, expected string, v any) (*Document, error) {
	root, err := document(name, data, expected)
	if err != nil {
		return nil, err
	}
	upgrade.Document(root)
	f := &File{name: name, root: root}
	d := newDecoder(f)
	if d.checkHeader(root, kind, expected); d.Errs.Len() == 0 {
		d.Decode(root, reflect.ValueOf(v).Elem())
	}
	if err := d.Errs.Err(name); err != nil {
		return nil, err
	}
	return &Document{file: f}, nil
}

// Fail records an error at a path of field names and list indexes.
func (d *Document) Fail(steps []any, format string, args ...any) {
	d.errs.Add(d.file.ErrorAt(steps, format, args...))
}

// Err returns the recorded errors as a decode.Errors, or nil.
func (d *Document) Err() error { return d.errs.Err(d.file.name) }

// Decoder returns a decoder for the fields of the type Value, which the document has left undecoded.
func (d *Document) Decoder() *Decoder { return newDecoder(d.file) }

// ForgetPositions leaves lines and columns out of later errors, for a text that the user has not seen.
func (d *Document) ForgetPositions() { visit(d.file.root, forgetPosition) }
