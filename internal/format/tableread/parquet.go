package tableread

import (
	"io"

	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/upgrade"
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
		err := next(to.cells)
		r.recodeForUpgrade(to.cells)
		return err
	}
	return nil
}

// recodeForUpgrade reads cells of bytes as an upgraded scenario expects.
func (r *Reader) recodeForUpgrade(cells []string) {
	if r.encoding != upgrade.GuessedEncoding {
		return
	}
	for i, cell := range cells {
		cells[i] = string(upgrade.GuessCell([]byte(cell)))
	}
}
