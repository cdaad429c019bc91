package traces

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"

	"github.com/gangplan/gangplan/internal/decode"
	"github.com/gangplan/gangplan/internal/limits"
	"github.com/gangplan/gangplan/workloads"
)

// Error is invalid input with its position. Its fields are File, Line and Column (from 1, columns
// in bytes; 0 if unknown), Field (the column or key, if known) and Msg. It is distinct from
// kube.Error, so that a type switch can list both.
type Error decode.Error

// Error returns "file:line:column: field: message", omitting unknown parts.
func (e *Error) Error() string { return (*decode.Error)(e).Error() }

// fieldError is an error in a field whose position is not yet known.
type fieldError struct{ field, msg string }

func (e *fieldError) Error() string { return e.field + ": " + e.msg }

// headSize is how much of a source the formats see to recognise it, in bytes.
const headSize = 4096

// maxLine bounds a line in bytes, since each line is held in memory.
const maxLine = 1 << 20

// source is the text of a trace: without compression and byte order mark.
type source struct {
	*bufio.Reader
	name     string
	warnings []string // for Trace.Warnings
	budgets  []workloads.Budget
	limit    *lineLimit
}

// newSource decompresses r if needed and rejects binary input.
func newSource(r io.Reader, name string) (*source, error) {
	src := &source{Reader: bufio.NewReader(&sticky{r: r}), name: name}
	if bytes.HasPrefix(src.head(), []byte("\x1f\x8b")) {
		z, err := gzip.NewReader(src.Reader)
		if err != nil {
			return nil, src.readError(1, err)
		}
		r = z
	} else {
		r = src.Reader
	}
	src.limit = &lineLimit{r: limits.InputBytes.Reader(r), src: src, line: 1, most: maxLine}
	src.Reader = bufio.NewReaderSize(src.limit, 64<<10)
	if bytes.HasPrefix(src.head(), []byte("\xef\xbb\xbf")) {
		src.Discard(3)
	}
	if bytes.IndexByte(src.head(), 0) >= 0 {
		return nil, src.errorAt(1, 1, "", "not a text file: expected CSV or JSONL")
	}
	return src, nil
}

// head peeks at up to headSize bytes.
func (s *source) head() []byte {
	b, _ := s.Peek(headSize)
	return b
}

func (s *source) errorAt(line, column int, field, format string, args ...any) error {
	return &Error{s.name, line, column, field, fmt.Sprintf(format, args...)}
}

// readError positions a read error at a line.
func (s *source) readError(line int, err error) error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	return s.errorAt(line, 0, "", "cannot be read: %v", err)
}

// sticky repeats a reader's first error, because head discards errors.
type sticky struct {
	r   io.Reader
	err error
}

func (s *sticky) Read(p []byte) (n int, err error) {
	if s.err == nil {
		n, s.err = s.r.Read(p)
	}
	return n, s.err
}

// lineLimit is a reader that fails on an overlong line.
type lineLimit struct {
	r            io.Reader
	src          *source
	line, length int // the current line and its bytes so far
	most         int
}

func (l *lineLimit) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	for rest := p[:n]; len(rest) > 0; {
		end := bytes.IndexByte(rest, '\n')
		if end < 0 {
			end = len(rest)
		}
		if l.length += end; l.length > l.most {
			return 0, l.src.errorAt(l.line, 1, "", "the line is longer than %d bytes: expected a trace with one job a line", l.most)
		}
		if end == len(rest) {
			break
		}
		l.line, l.length, rest = l.line+1, 0, rest[end+1:]
	}
	return n, err
}
