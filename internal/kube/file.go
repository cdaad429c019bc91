package kube

import (
	"io"
	"io/fs"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// fileSize returns the bytes of a regular file, and 0 for any other reader.
func fileSize(r io.Reader) int64 {
	f, isFile := r.(interface{ Stat() (fs.FileInfo, error) })
	if !isFile {
		return 0
	}
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return 0
	}
	return info.Size()
}

// readAll reads the text of r to the end. It preallocates for regular files, since a dump can be 250 MB.
func readAll(r io.Reader) (string, error) {
	limited := decode.Text(limits.InputBytes.Reader(r))
	if size := fileSize(r); size > 0 {
		if err := limits.InputBytes.Check(size); err != nil {
			return "", err
		}
		if err := checkRoomForText(size); err != nil {
			return "", err
		}
		var b strings.Builder
		b.Grow(int(size))
		_, err := io.Copy(&b, limited)
		return b.String(), err
	}
	// Parts are joined at the end: a growing buffer would take several times the limit.
	var parts []string
	var size int64
	buffer := make([]byte, 64<<10)
	for {
		n, err := limited.Read(buffer)
		parts, size = append(parts, string(buffer[:n])), size+int64(n)
		if err == io.EOF {
			break
		}
		if err != nil {
			return "", err
		}
	}
	if err := checkRoomForText(size); err != nil {
		return "", err
	}
	return strings.Join(parts, ""), nil
}

// checkRoomForText refuses a text that cannot fit. It is a single allocation, which the system would
// deny before the watch on memory sees it.
func checkRoomForText(size int64) error {
	const withObjects = 5 // for JSON without indentation; that of kubectl takes half as much
	return memory.CheckInput("it", size, withObjects*size)
}

// A progressReader knows how much of a file has been read.
type progressReader struct {
	r          io.Reader
	read, size int64
}

func (p *progressReader) Read(b []byte) (int, error) {
	n, err := p.r.Read(b)
	p.read += int64(n)
	return n, err
}

// share returns a fraction from 0 to 1. It stays 0 for a pipe, whose size is unknown.
func (p *progressReader) share() float64 {
	if p.size == 0 {
		return 0
	}
	return min(1, float64(p.read)/float64(p.size)) // a recording can still grow
}
