package limits

import (
	"io"
)

// Reader returns a reader that fails with an *Error once r has more bytes than the limit.
func (l *Limit) Reader(r io.Reader) io.Reader { return l.SharedReader(r, new(int64)) }

// SharedReader is Reader for one of several files whose bytes add up in read.
func (l *Limit) SharedReader(r io.Reader, read *int64) io.Reader { return &reader{r, l, read} }

type reader struct {
	r     io.Reader
	limit *Limit
	read  *int64
}

func (r *reader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	*r.read += int64(n)
	if past := r.limit.Check(*r.read); past != nil {
		return 0, past
	}
	return n, err
}
