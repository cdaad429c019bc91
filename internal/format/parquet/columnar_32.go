//go:build 386 || arm || mips || mipsle

package parquet

import "io"

// StreamParquet returns ErrUnsupported: Arrow's Parquet writer needs 64-bit atomics to be
// aligned, which Go does not promise on 32-bit processors, and panics.
func StreamParquet(io.Writer, []Column, [][2]string, func(*Table) bool) error { return ErrUnsupported }

// ReadParquet returns ErrUnsupported, as StreamParquet does.
func ReadParquet(io.ReaderAt, int64, ...string) (*Table, [][2]string, error) {
	return nil, nil, ErrUnsupported
}

// OpenParquet returns ErrUnsupported, as StreamParquet does.
func OpenParquet(string, ...string) (*Table, [][2]string, error) {
	return nil, nil, ErrUnsupported
}

// TextRows returns ErrUnsupported, as StreamParquet does.
func TextRows([]byte, func(int64) error) ([]string, func([]string) error, error) {
	return nil, nil, ErrUnsupported
}
