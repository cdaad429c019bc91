package spool

import (
	"encoding/binary"
	"fmt"
	"iter"
	"os"
)

// Sizes in bytes.
const (
	pageSize     = 32 << 10
	mostInMemory = 256 << 10
	lengthSize   = 4 // before each record
)

// A Spool stores the pages of some lists. The zero value is empty.
type Spool struct {
	file     *os.File
	isLinked bool // the file still has its name
	isFull   bool // the file cannot be written
	written  int64
	inMemory int
	buffer   []byte
	err      error
}

// A page has whole records, in text or else in the file.
type page struct {
	text   string
	offset int64
	size   int
}

// Err returns the error that has ended the reading of a list early, or nil.
func (s *Spool) Err() error { return s.err }

// Close frees the temporary file.
func (s *Spool) Close() {
	if s.file == nil {
		return
	}
	s.file.Close()
	if s.isLinked {
		os.Remove(s.file.Name())
	}
}

func (s *Spool) store(data []byte) page {
	if s.inMemory >= mostInMemory && !s.isFull {
		p, err := s.write(data)
		if err == nil {
			return p
		}
		s.isFull = true
	}
	s.inMemory += len(data)
	return page{text: string(data)}
}

func (s *Spool) write(data []byte) (p page, err error) {
	if s.file == nil {
		s.file, err = os.CreateTemp("", "gangplan-*")
		if err != nil {
			return p, err
		}
		s.isLinked = os.Remove(s.file.Name()) != nil // so that a killed process leaves nothing; Windows refuses
	}
	p.offset = s.written
	p.size, err = s.file.Write(data)
	s.written += int64(p.size)
	return p, err
}

func (s *Spool) load(p page) string {
	if p.size == 0 {
		return p.text
	}
	if len(s.buffer) < p.size {
		s.buffer = make([]byte, p.size)
	}
	if _, err := s.file.ReadAt(s.buffer[:p.size], p.offset); err != nil {
		s.err = fmt.Errorf("a temporary file cannot be read: %w", err)
		return ""
	}
	return string(s.buffer[:p.size])
}

// A List is a sequence of records.
type List struct {
	spool *Spool
	pages []page
	last  []byte // not yet a page
}

// NewList returns an empty list.
func (s *Spool) NewList() *List { return &List{spool: s} }

// Add appends a copy of a record, which must be shorter than 4 GiB.
func (l *List) Add(record []byte) {
	if len(l.last)+lengthSize+len(record) > pageSize {
		l.endPage()
	}
	l.last = binary.BigEndian.AppendUint32(l.last, uint32(len(record)))
	l.last = append(l.last, record...)
}

func (l *List) endPage() {
	if len(l.last) > 0 {
		l.pages, l.last = append(l.pages, l.spool.store(l.last)), l.last[:0]
	}
}

// All yields the records. One that is kept holds its whole page in memory.
func (l *List) All() iter.Seq[string] {
	return func(yield func(string) bool) {
		for c := l.start(); c.next(); {
			if !yield(c.record) {
				return
			}
		}
	}
}

// A cursor is a position in a list.
type cursor struct {
	spool        *Spool
	record, rest string // of the current page
	pages        []page // after it
	prefix       uint64 // of the record
}

func (l *List) start() *cursor {
	l.endPage()
	l.last = nil
	return &cursor{spool: l.spool, pages: l.pages}
}

func (c *cursor) next() bool {
	if c.rest == "" && len(c.pages) > 0 {
		c.rest, c.pages = c.spool.load(c.pages[0]), c.pages[1:]
	}
	if c.rest == "" {
		return false
	}
	end := lengthSize + Uint32(c.rest)
	c.record, c.rest = c.rest[lengthSize:end], c.rest[end:]
	c.prefix = prefixOf(c.record)
	return true
}
