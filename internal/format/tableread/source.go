package tableread

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/bzip2"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"regexp"
	"strings"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"golang.org/x/text/encoding/unicode"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
)

const (
	headSize = 64 << 10 // bytes in which a format and a header are sought
	maxLine  = 1 << 20  // bytes; each line is held in memory

	zipMagic     = "PK\x03\x04"
	parquetMagic = "PAR1"
)

// Source is a file without its compression. Text has no byte order mark and is not UTF-16.
type Source struct {
	*bufio.Reader
	Name string

	size  *limits.Limit
	bytes *int64     // unpacked so far, with those of the earlier files of the same input
	lines *lineLimit // nil unless the file is text
}

// Open unpacks r, which may hold size bytes, and rejects binary files that are no tables.
func Open(r io.Reader, name string, size *limits.Limit) (*Source, error) {
	return openAs(r, &Source{Name: name, size: size, bytes: new(int64)})
}

// OpenNext is Open for a further file of the same input. The limit applies to all of them together.
func (s *Source) OpenNext(r io.Reader, name string) (*Source, error) {
	return openAs(r, &Source{Name: name, size: s.size, bytes: s.bytes})
}

func openAs(r io.Reader, s *Source) (*Source, error) {
	s.use(r)
	if err := s.unpack(); err != nil {
		return nil, s.readError(1, err)
	}
	switch {
	case s.begins(zipMagic), s.begins(parquetMagic):
		return s, nil
	case s.begins("\xd0\xcf\x11\xe0"):
		return nil, s.Errorf(1, 1, "", "an xls or encrypted workbook: save it as xlsx or CSV")
	}
	s.decodeText()
	head := s.Head()
	if at := bytes.IndexByte(head, 0); at >= 0 {
		return nil, s.Errorf(1+bytes.Count(head[:at], []byte("\n")), 1, "",
			"a NUL byte: expected text, xlsx or Parquet")
	}
	if _, err := s.Peek(1); err != nil && err != io.EOF {
		return nil, s.readError(1, err)
	}
	returns := bytes.Count(head, []byte("\r"))
	s.lines = &lineLimit{r: s.Reader, name: s.Name, line: 1, most: maxLine,
		returns: returns > bytes.Count(head, []byte("\n")) && !bytes.Contains(head, []byte("\r\n"))}
	s.use(s.lines)
	return s, nil
}

func (s *Source) use(r io.Reader) { s.Reader = bufio.NewReaderSize(&sticky{r: r}, headSize) }

func (s *Source) begins(magic string) bool { return bytes.HasPrefix(s.Head(), []byte(magic)) }

func (s *Source) unpack() (err error) {
	var r io.Reader = s.Reader
	switch {
	case s.begins("\x1f\x8b"):
		r, err = gzip.NewReader(r)
	case s.begins("\x28\xb5\x2f\xfd"), s.begins("\x50\x2a\x4d\x18"):
		r, err = zstd.NewReader(r, zstd.WithDecoderConcurrency(1)) // starts no goroutine
	case s.begins("BZh") && bytes.Index(s.Head(), []byte("1AY&SY")) == 4:
		r = bzip2.NewReader(r)
	case s.begins(zipMagic):
		r, err = unzip(s.size.Reader(r))
	}
	if err != nil {
		return err
	}
	s.use(s.size.SharedReader(r, s.bytes))
	if _, err := tar.NewReader(bytes.NewReader(s.Head())).Next(); err == nil {
		return errors.New("it is a tar archive: unpack it first")
	}
	return nil
}

// decodeText recognises UTF-16 by its mark, or by the zero bytes of ASCII letters.
func (s *Source) decodeText() {
	h := string(s.Head()) + strings.Repeat(" ", 4)
	switch {
	case s.begins("\xef\xbb\xbf"):
		s.Discard(3)
	case s.begins("\xff\xfe"), h[1] == 0 && h[3] == 0:
		s.use(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(s.Reader))
	case s.begins("\xfe\xff"), h[0] == 0 && h[2] == 0:
		s.use(unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder().Reader(s.Reader))
	}
}

// Head returns the next bytes without consuming them. They are valid until the next read.
func (s *Source) Head() []byte {
	b, _ := s.Peek(headSize)
	return b
}

// AllowLongLines lifts the bound on a line, for documents that may be a single one.
func (s *Source) AllowLongLines() {
	if s.lines != nil {
		s.lines.most = math.MaxInt
	}
}

// Errorf returns an error at a position of the file.
func (s *Source) Errorf(line, column int, field, format string, args ...any) error {
	return decode.Errorf(s.Name, line, column, oneLine(field), "%s", oneLine(fmt.Sprintf(format, args...)))
}

// oneLine replaces the control characters that a file or a library put into a message.
func oneLine(s string) string { return controls.ReplaceAllString(s, " ") }

var controls = regexp.MustCompile(`\p{Cc}`)

func (s *Source) readError(line int, err error) error {
	if e, ok := errors.AsType[*decode.Error](err); ok {
		return e
	}
	return s.Errorf(line, 0, "", "cannot be read: %v", err)
}

// sticky repeats a reader's first error, because Head discards errors.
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
	name         string
	line, length int // the current line and its bytes so far
	most         int
	returns      bool // lines end in a carriage return, which becomes a line feed
}

func (l *lineLimit) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	if l.returns {
		copy(p, bytes.ReplaceAll(p[:n], []byte("\r"), []byte("\n")))
	}
	for part := range bytes.Lines(p[:n]) {
		text, ended := bytes.CutSuffix(part, []byte("\n"))
		if l.length += len(text); l.length > l.most {
			return 0, decode.Errorf(l.name, l.line, 1, "",
				"the line is longer than %d bytes: expected one row a line", l.most)
		}
		if ended {
			l.line, l.length = l.line+1, 0
		}
	}
	return n, err
}

// WithFile opens the file at a path as an input, and passes it to use.
func WithFile(path string, use func(*Source) error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	src, err := Open(f, path, limits.InputBytes)
	if err != nil {
		return err
	}
	return use(src)
}
