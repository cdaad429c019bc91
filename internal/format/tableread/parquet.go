package tableread

import (
	"io"

	"github.com/gangplan/gangplan/internal/format/parquet"
)

func (r *Reader) openParquet() error {
	data, err := io.ReadAll(r.Source) // the index is at the end
	if err != nil {
		return r.readError(1, err)
	}
	header, next, err := parquet.TextRows(data, r.size.Check)
	if err != nil {
		return r.readError(1, err)
	}
	rows := 0
	r.Kind, r.Header = "parquet", header
	r.read = func(to *row) error {
		rows++
		to.line, to.cells = rows, append(to.cells[:0], header...)
		return next(to.cells)
	}
	return nil
}
