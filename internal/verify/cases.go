package verify

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// eachLine calls f with every line of JSON of a file, plain or gzipped; shipped is used
// when path is empty. Errors carry file and line.
func eachLine(path string, shipped []byte, f func(line []byte) error) error {
	return eachCase(path, shipped, nil, f)
}

// errUnknownRelease refuses a whole file of cases.
var errUnknownRelease = errors.New("gangplan does not know the rules of Kueue")

// eachCase is eachLine for a suite: a line that f refuses, or panics on, adds one failed case
// to out, and the other lines are still read. A file without any readable case is an error.
// With a nil out, so is the first unreadable line.
func eachCase(path string, shipped []byte, out *[]Outcome, f func(line []byte) error) error {
	var first error
	readable := false
	err := scanLines(path, shipped, func(where string, line []byte) error {
		refusal := errors.New("expected one JSON object a line")
		var crash error
		if json.Valid(line) {
			refusal = nil
			crash = catchPanic(func() { refusal = f(line) })
		}
		readable = readable || refusal == nil
		if refusal == nil && crash == nil {
			return nil
		}

		err := fmt.Errorf("%s: %w", where, cmp.Or(crash, refusal))
		if out == nil || errors.Is(err, errUnknownRelease) {
			return err
		}
		first = cmp.Or(first, err)
		*out = append(*out, Outcome{ID: cmp.Or(caseID(line), where), Verdict: Outside, Reason: err.Error()})
		return nil
	})
	if err == nil && !readable {
		return first
	}
	return err
}

// decoding makes a function for eachCase of one that takes a case.
func decoding[C any](f func(*C) error) func(line []byte) error {
	return func(line []byte) error {
		var c C
		if err := readCase(line, &c); err != nil {
			return err
		}
		return f(&c)
	}
}

// catchPanic turns a panic of f into an error. Cases reach the engine without the validation
// that scenarios get, so an inconsistent one can violate its invariants.
func catchPanic(f func()) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the case could not be run: %v", p)
		}
	}()
	f()
	return nil
}

// caseID returns the name that a line gives its case, or "".
func caseID(line []byte) string {
	var c struct{ ID, Case, Name string }
	if json.Unmarshal(line, &c) != nil {
		return ""
	}
	return cmp.Or(c.ID, c.Case, c.Name)
}

// scanLines calls f with every line that is not blank, and its position as file:line.
func scanLines(path string, shipped []byte, f func(where string, line []byte) error) error {
	name, data := path, shipped
	if path == "" {
		name = "shipped cases"
	} else {
		var err error
		if data, err = os.ReadFile(path); err != nil {
			return err
		}
	}
	r, err := tableread.Open(bytes.NewReader(data), name, limits.InputBytes)
	if err != nil {
		return err
	}
	r.AllowLongLines()
	scan := bufio.NewScanner(r)
	scan.Buffer(nil, 64<<20)
	n, empty := 0, true
	for scan.Scan() {
		line := scan.Bytes()
		n++
		if len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		empty = false
		if err := f(fmt.Sprintf("%s:%d", name, n), line); err != nil {
			return err
		}
	}
	if err := scan.Err(); err != nil {
		return fmt.Errorf("%s:%d: %w", name, n+1, err)
	}
	if empty {
		return fmt.Errorf("%s: no cases", name)
	}
	return nil
}

// readCase decodes a line. Unknown fields are allowed, since recordings carry remarks, unless one
// looks like a misspelling of a missing field.
func readCase(line []byte, into any) error {
	if err := json.Unmarshal(line, into); err != nil {
		return err
	}
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(line, &fields); err != nil {
		return err
	}
	known := fieldNames(reflect.TypeOf(into).Elem())
	missing := slices.DeleteFunc(slices.Clone(known), func(name string) bool { return fields[name] != nil })
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if hint := text.Hint(name, missing); hint != "" && !slices.Contains(known, name) {
			return fmt.Errorf("unknown field %q%s", name, hint)
		}
	}
	if len(missing) == len(known) {
		return fmt.Errorf("expected a case, with fields such as %q", known[0])
	}
	return nil
}

// decodeStrictly refuses unknown fields.
func decodeStrictly(data []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	return d.Decode(into)
}

// fieldNames returns the JSON names of a struct's fields, including embedded ones.
func fieldNames(t reflect.Type) (names []string) {
	for _, f := range reflect.VisibleFields(t) {
		if name := f.Tag.Get("json"); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// unsupportedError names a feature of a case that gangplan does not model.
type unsupportedError string

func (e unsupportedError) Error() string { return string(e) }

func cannot(format string, args ...any) error { return unsupportedError(fmt.Sprintf(format, args...)) }

// unanswered marks a case Skipped for an unsupportedError and Outside for any other error.
func (o Outcome) unanswered(err error) Outcome {
	o.Verdict, o.Reason = Outside, err.Error()
	if _, ok := errors.AsType[unsupportedError](err); ok {
		o.Verdict = Skipped
	}
	return o
}
