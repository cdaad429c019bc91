package scenario

import (
	"reflect"
)

// Document is a non-scenario file that is decoded by the same strict rules and keeps its positions.
type Document struct {
	file *File
	errs errorList
}

// LoadDocument decodes a file of the given kind into the struct that v points to, tagged like File.
// expected describes the file in errors, as in "a corpus with apiVersion, kind and scenarios". The
// error is an Errors.
func LoadDocument(name, kind, expected string, v any) (*Document, error) {
	data, err := readFile(name)
	if err != nil {
		return nil, Errors{{File: name, Msg: "cannot be read: " + reason(err)}}
	}
	return ParseDocument(name, data, kind, expected, v)
}

// ParseDocument is like LoadDocument for data in memory. name appears in errors.
func ParseDocument(name string, data []byte, kind, expected string, v any) (*Document, error) {
	root, err := document(name, data, expected)
	if err != nil {
		return nil, err
	}
	f := &File{name: name, root: root}
	d := newDecoder(f)
	if d.checkHeader(root, kind, expected); len(d.errs.list) == 0 {
		d.decode(root, reflect.ValueOf(v).Elem())
	}
	if err := d.errs.err(name); err != nil {
		return nil, err
	}
	return &Document{file: f}, nil
}

// Fail records an error at a path of field names and list indexes.
func (d *Document) Fail(steps []any, format string, args ...any) {
	d.errs.add(d.file.errorAt(steps, format, args...))
}

// Err returns the recorded errors as an Errors, or nil.
func (d *Document) Err() error { return d.errs.err(d.file.name) }
