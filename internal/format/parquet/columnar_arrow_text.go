//go:build !386 && !arm && !mips && !mipsle

package parquet

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"io"
	"math/big"
	"strconv"
	"strings"
	"time"

	"github.com/apache/arrow/go/v17/arrow"
	"github.com/apache/arrow/go/v17/parquet"
	"github.com/apache/arrow/go/v17/parquet/file"
	"github.com/apache/arrow/go/v17/parquet/schema"
)

// TextRows reads any Parquet file row by row. next fills one cell per column, and returns io.EOF
// at the end. Timestamps are ISO dates, durations end in their unit, and nulls and lists are empty.
// checkSize receives the bytes of all pages after decompression, before any is read.
func TextRows(data []byte, checkSize func(bytes int64) error) (header []string, next func(cells []string) error, err error) {
	defer recoverCorrupt(&err)
	f, err := file.NewParquetReader(bytes.NewReader(data))
	if err != nil {
		return nil, nil, fmt.Errorf("not a valid Parquet file: %w", err)
	}
	var size int64
	for _, group := range f.MetaData().RowGroups {
		for _, column := range group.Columns {
			size += column.GetMetaData().GetTotalUncompressedSize()
		}
	}
	if err := checkSize(size); err != nil {
		return nil, nil, err
	}
	t := &textRows{file: f, units: map[string]string{}}
	for _, field := range arrowFields(f) {
		if d, ok := field.Type.(*arrow.DurationType); ok {
			t.units[field.Name] = d.Unit.String()
		}
	}
	for i := range f.MetaData().Schema.NumColumns() {
		header = append(header, f.MetaData().Schema.Column(i).Path())
	}
	return header, t.next, nil
}

// recoverCorrupt turns a panic into an error: the library panics on many corrupt files.
func recoverCorrupt(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("not a valid Parquet file: %v", p)
	}
}

type textRows struct {
	file    *file.Reader
	units   map[string]string // of durations, which Parquet stores as plain integers
	columns []nextCell
	group   int   // the next row group
	left    int64 // rows of the current one
}

type nextCell func() (string, error)

func (t *textRows) next(cells []string) (err error) {
	defer recoverCorrupt(&err)
	for ; t.left <= 0; t.group++ {
		if t.group == t.file.NumRowGroups() {
			return io.EOF
		}
		g := t.file.RowGroup(t.group)
		t.left, t.columns = g.NumRows(), nil
		for i := range cells {
			c, err := g.Column(i)
			if err != nil {
				return fmt.Errorf("column %d: %w", i+1, err)
			}
			t.columns = append(t.columns, textOf(c, t.units[c.Descriptor().Path()]))
		}
	}
	t.left--
	for i, next := range t.columns {
		if cells[i], err = next(); err != nil {
			return fmt.Errorf("column %d: %w", i+1, err)
		}
	}
	return nil
}

const localTime = "2006-01-02T15:04:05.999999999"

func textOf(c file.ColumnChunkReader, unit string) nextCell {
	logical := c.Descriptor().LogicalType()
	if c.Descriptor().MaxRepetitionLevel() > 0 {
		c = nil
	}
	switch c := c.(type) {
	case *file.Int32ColumnChunkReader:
		return inBatches(c, func(v int32) string { return integerText(int64(v), logical) })
	case *file.Int64ColumnChunkReader:
		return inBatches(c, func(v int64) string { return integerText(v, logical) + unit })
	case *file.Int96ColumnChunkReader:
		return inBatches(c, func(v parquet.Int96) string { return v.ToTime().UTC().Format(localTime) })
	case *file.Float32ColumnChunkReader:
		return inBatches(c, func(v float32) string { return strconv.FormatFloat(float64(v), 'f', -1, 32) })
	case *file.Float64ColumnChunkReader:
		return inBatches(c, func(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) })
	case *file.BooleanColumnChunkReader:
		return inBatches(c, strconv.FormatBool)
	case *file.ByteArrayColumnChunkReader:
		return inBatches(c, func(v parquet.ByteArray) string { return bytesText(v, logical) })
	case *file.FixedLenByteArrayColumnChunkReader:
		return inBatches(c, func(v parquet.FixedLenByteArray) string { return bytesText(v, logical) })
	}
	return func() (string, error) { return "", nil }
}

// rowsPerBatch spreads the 4 KiB that the library allocates for each read from a dictionary. It is small, since
// each column of a wide file holds a batch.
const rowsPerBatch = 256

// batchReader is the reader of a column whose values have the type T.
type batchReader[T any] interface {
	file.ColumnChunkReader
	ReadBatch(n int64, values []T, levels, repetition []int16) (rows int64, present int, err error)
}

// inBatches returns the cells of a column one at a time. A batch may span pages, because the library gives each page
// a buffer of its own.
func inBatches[T any](column batchReader[T], text func(T) string) nextCell {
	valueBuffer := make([]T, rowsPerBatch)
	levelBuffer := make([]int16, rowsPerBatch)
	levelOfValue := column.Descriptor().MaxDefinitionLevel()

	// These are the unread rest of the batch. Each row has a level, but a null has no value.
	var values []T
	var levels []int16

	return func() (string, error) {
		if len(levels) == 0 {
			rows, present, err := column.ReadBatch(rowsPerBatch, valueBuffer, levelBuffer, nil)
			if err != nil {
				return "", err
			}
			if rows == 0 { // the library keeps the error of a page, such as an unsupported encoding, to itself
				return "", cmp.Or(column.Err(), io.ErrUnexpectedEOF)
			}
			values = valueBuffer[:present]
			levels = levelBuffer[:rows]
		}

		isNull := levels[0] < levelOfValue
		levels = levels[1:]
		if isNull {
			return "", nil
		}

		if len(values) == 0 {
			return "", io.ErrUnexpectedEOF
		}
		cell := text(values[0])
		values = values[1:]
		return cell, nil
	}
}

func integerText(v int64, logical schema.LogicalType) string {
	switch l := logical.(type) {
	case *schema.TimestampLogicalType:
		perSecond := int64(time.Second / tick(l.TimeUnit()))
		t := time.Unix(v/perSecond, v%perSecond*int64(tick(l.TimeUnit()))).UTC()
		if l.IsAdjustedToUTC() {
			return t.Format(time.RFC3339Nano)
		}
		return t.Format(localTime)
	case *schema.TimeLogicalType:
		return (time.Duration(v) * tick(l.TimeUnit())).String()
	case schema.DateLogicalType:
		return time.Unix(v*86400, 0).UTC().Format(time.DateOnly)
	case *schema.DecimalLogicalType:
		return decimalText(big.NewInt(v), l)
	}
	return strconv.FormatInt(v, 10)
}

func tick(unit schema.TimeUnitType) time.Duration {
	switch unit {
	case schema.TimeUnitMillis:
		return time.Millisecond
	case schema.TimeUnitMicros:
		return time.Microsecond
	}
	return time.Nanosecond
}

func bytesText(v []byte, logical schema.LogicalType) string {
	switch l := logical.(type) {
	case *schema.DecimalLogicalType:
		n := new(big.Int).SetBytes(v)
		if len(v) > 0 && v[0] >= 0x80 {
			n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(8*len(v))))
		}
		return decimalText(n, l)
	case schema.IntervalLogicalType:
		part := binary.LittleEndian.Uint32
		return strings.TrimPrefix(fmt.Sprintf("%d months %dd %dms", part(v), part(v[4:]), part(v[8:])), "0 months ")
	case schema.UUIDLogicalType:
		return hex.EncodeToString(v)
	}
	return string(v)
}

func decimalText(n *big.Int, l *schema.DecimalLogicalType) string {
	return strings.TrimSuffix(fmt.Sprintf("%de-%d", n, l.Scale()), "e-0")
}
