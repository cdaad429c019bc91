//go:build !386 && !arm && !mips && !mipsle

package parquet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/apache/arrow/go/v17/parquet"
	"github.com/apache/arrow/go/v17/parquet/compress"
	"github.com/apache/arrow/go/v17/parquet/file"
	"github.com/apache/arrow/go/v17/parquet/schema"
	"github.com/google/go-cmp/cmp"
)

// cellsOf returns the text of a file that has one column.
func cellsOf(t *testing.T, data []byte) (cells []string) {
	t.Helper()
	_, next, err := TextRows(data, func(int64) error { return nil })
	if err != nil {
		t.Fatal(err)
	}

	row := make([]string, 1)
	for {
		err := next(row)
		if errors.Is(err, io.EOF) {
			return cells
		}
		if err != nil {
			t.Fatal(err)
		}
		cells = append(cells, row[0])
	}
}

// The column is an optional field of an optional struct, so it has two levels of null.
func TestTextSurvivesTheEndsOfPagesAndBatches(t *testing.T) {
	name := schema.NewByteArrayNode("name", parquet.Repetitions.Optional, -1)
	node := schema.MustGroup(schema.NewGroupNode("job", parquet.Repetitions.Optional, schema.FieldList{name}, -1))

	want := make([]string, 5*rowsPerBatch+3)
	levels := make([]int16, len(want))
	var values []parquet.ByteArray
	for row := range want {
		levels[row] = int16(min(row%7, 2))
		if levels[row] == 2 {
			want[row] = fmt.Sprint("job-", row%401)
			values = append(values, parquet.ByteArray(want[row]))
		}
	}
	write := func(w file.ColumnChunkWriter) error {
		_, err := w.(*file.ByteArrayColumnChunkWriter).WriteBatch(values, levels, nil)
		return err
	}

	plain := parquet.WithDictionaryDefault(false)
	for name, options := range map[string][]parquet.WriterProperty{
		"dictionary":      nil,
		"full dictionary": {parquet.WithDictionaryPageSizeLimit(500)},
		"plain":           {plain},
		"snappy":          {plain, parquet.WithCompression(compress.Codecs.Snappy)},
		"newer pages":     {plain, parquet.WithDataPageVersion(parquet.DataPageV2), parquet.WithCompression(compress.Codecs.Zstd)},
	} {
		options = append(options, parquet.WithDataPageSize(100), parquet.WithBatchSize(9))
		got := cellsOf(t, foreign(t, node, write, options...))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: the cells differ (-want +got):\n%s", name, diff)
		}
	}
}

func TestADictionaryTakesNoAllocationPerCell(t *testing.T) {
	const rows = 20_000
	data := foreign(t, schema.NewInt64Node("gpus", parquet.Repetitions.Required, -1), func(w file.ColumnChunkWriter) error {
		_, err := w.(*file.Int64ColumnChunkWriter).WriteBatch(make([]int64, rows), nil, nil)
		return err
	})

	allocations := testing.AllocsPerRun(1, func() { cellsOf(t, data) })
	if allocations > rows/10 {
		t.Errorf("%d cells take %v allocations, want at most a tenth as many", rows, allocations)
	}
}

func TestAnUnsupportedEncodingIsNotTakenForATruncatedFile(t *testing.T) {
	data := foreign(t, schema.NewFloat64Node("duration", parquet.Repetitions.Required, -1), func(w file.ColumnChunkWriter) error {
		_, err := w.(*file.Float64ColumnChunkWriter).WriteBatch(make([]float64, 3), nil, nil)
		return err
	}, parquet.WithDictionaryDefault(false))

	// The library cannot write BYTE_STREAM_SPLIT either. For zeros, only the header of the page differs.
	const threeValues, plain, byteStreamSplit = "\x2c\x15\x06", "\x15\x00", "\x15\x12"
	data = bytes.Replace(data, []byte(threeValues+plain), []byte(threeValues+byteStreamSplit), 1)
	_, next, err := TextRows(data, func(int64) error { return nil })
	if err != nil {
		t.Fatal(err)
	}

	err = next(make([]string, 1))
	if err == nil || errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("error = %v, want that of the library", err)
	}
}
