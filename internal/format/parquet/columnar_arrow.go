//go:build !386 && !arm && !mips && !mipsle

package parquet

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"unicode/utf8"

	"github.com/apache/arrow/go/v17/arrow"
	"github.com/apache/arrow/go/v17/arrow/ipc"
	"github.com/apache/arrow/go/v17/parquet"
	"github.com/apache/arrow/go/v17/parquet/compress"
	"github.com/apache/arrow/go/v17/parquet/file"
	"github.com/apache/arrow/go/v17/parquet/metadata"
	"github.com/apache/arrow/go/v17/parquet/schema"
)

// Only the low-level Parquet reader and writer are used, not their bridge from and to Arrow
// records: that one links gRPC and the compute kernels, 20 MB more of binary.

// createdBy versions the file layout. Callers put the gangplan version in the metadata.
const createdBy = "gangplan-columnar version 1.0.0"

// rowGroup is the number of rows that are encoded and can be skipped together.
const rowGroup = 128 * 1024

// arrowSchemaKey is the metadata entry from which Arrow readers get each column's doc and unit.
const arrowSchemaKey = "ARROW:schema"

// oneCompressor reuses one zstd encoder at the default level; Arrow's codec allocates megabytes for
// every page. Output does not depend on earlier input.
type oneCompressor struct{ compress.Codec }

func (c oneCompressor) EncodeLevel(dst, src []byte, _ int) []byte { return c.Encode(dst, src) }

func init() {
	zstd, err := compress.GetCodec(compress.Codecs.Zstd)
	if err != nil {
		panic(err) // unreachable: zstd is built in
	}
	compress.RegisterCodec(compress.Codecs.Zstd, oneCompressor{zstd})
}

// StreamParquet writes one zstd-compressed Parquet file, with meta as its key-value metadata in the given order. put appends
// one row and returns true, or returns false at the end. Only one row group is buffered, and w is not closed. The error is
// w's own, or names a column whose values cannot be stored.
func StreamParquet(w io.Writer, columns []Column, meta [][2]string, put func(t *Table) bool) (err error) {
	kv, err := keyValues(columns, meta)
	if err != nil {
		return err
	}
	out := &sink{w: w}
	defer func() { err = out.outcome(err, recover()) }()
	fw := file.NewParquetWriter(out, parquetSchema(columns),
		file.WithWriterProps(properties(columns)), file.WithWriteMetadata(kv))

	t := NewTable(columns...)
	for more := true; more; t.clear() {
		for more && t.Rows() < rowGroup {
			more = put(t)
		}
		if err := t.checkLengths(); err != nil {
			return fmt.Errorf("parquet: %w", err)
		}
		if t.Rows() == 0 {
			break
		}
		if err := t.writeGroup(fw.AppendRowGroup()); err != nil {
			return err
		}
	}
	return fw.Close()
}

// sink remembers the first error of a writer, because the Parquet library loses that of
// the footer, and hides the writer's Close, which the library would call.
type sink struct {
	w   io.Writer
	err error
}

func (s *sink) Write(p []byte) (int, error) {
	if s.err != nil {
		return 0, s.err
	}
	n, err := s.w.Write(p)
	s.err = err
	return n, err
}

// outcome converts the library's panic on a failed write to an error. Other panics propagate.
func (s *sink) outcome(err error, panicked any) error {
	switch {
	case s.err != nil:
		return s.err
	case panicked != nil:
		panic(panicked)
	}
	return err
}

// properties returns the settings on which the bytes of a file depend.
func properties(columns []Column) *parquet.WriterProperties {
	options := []parquet.WriterProperty{
		parquet.WithVersion(parquet.V2_6),
		parquet.WithCreatedBy(createdBy),
		parquet.WithCompression(compress.Codecs.Zstd),
		parquet.WithDictionaryDefault(false),
	}
	for _, c := range columns {
		options = append(options,
			parquet.WithDictionaryFor(c.Name, c.Dict && c.Kind == String),
			parquet.WithStatsFor(c.Name, c.Kind != Decimal38)) // readers disagree on decimal ordering
	}
	return parquet.NewWriterProperties(options...)
}

// parquetSchema returns one optional field per column.
func parquetSchema(columns []Column) *schema.GroupNode {
	fields := make(schema.FieldList, len(columns))
	for i, c := range columns {
		fields[i] = parquetField(c)
	}
	return schema.MustGroup(schema.NewGroupNode(parquet.DefaultRootName, parquet.Repetitions.Required, fields, -1))
}

func parquetField(c Column) schema.Node {
	const noID = -1
	optional := parquet.Repetitions.Optional
	switch c.Kind {
	case Int64:
		return schema.NewInt64Node(c.Name, optional, noID)
	case Float64:
		return schema.NewFloat64Node(c.Name, optional, noID)
	case Bool:
		return schema.NewBooleanNode(c.Name, optional, noID)
	case Decimal38:
		return schema.MustPrimitive(schema.NewPrimitiveNodeLogical(c.Name, optional,
			schema.NewDecimalLogicalType(38, 0), parquet.Types.FixedLenByteArray, decimalBytes, noID))
	}
	return schema.MustPrimitive(schema.NewPrimitiveNodeLogical(c.Name, optional,
		schema.StringLogicalType{}, parquet.Types.ByteArray, -1, noID))
}

// keyValues returns the file's metadata: the caller's, then the columns' docs and units.
func keyValues(columns []Column, meta [][2]string) (metadata.KeyValueMetadata, error) {
	kv := metadata.NewKeyValueMetadata()
	for _, m := range meta {
		if m[0] == arrowSchemaKey {
			return nil, fmt.Errorf("parquet: metadata key %s is reserved", arrowSchemaKey)
		}
		if err := kv.Append(m[0], m[1]); err != nil {
			return nil, fmt.Errorf("parquet: %w", err)
		}
	}
	return kv, kv.Append(arrowSchemaKey, arrowSchema(columns))
}

// arrowSchema is what pyarrow and others show as the fields' metadata: an Arrow stream
// without records in base64.
func arrowSchema(columns []Column) string {
	types := [...]arrow.DataType{
		Int64:     arrow.PrimitiveTypes.Int64,
		Float64:   arrow.PrimitiveTypes.Float64,
		String:    arrow.BinaryTypes.String,
		Bool:      arrow.FixedWidthTypes.Boolean,
		Decimal38: &arrow.Decimal128Type{Precision: 38},
	}
	fields := make([]arrow.Field, len(columns))
	for i, c := range columns {
		fields[i] = arrow.Field{Name: c.Name, Type: types[c.Kind], Nullable: true,
			Metadata: arrow.NewMetadata([]string{"unit", "doc"}, []string{c.Unit, c.Doc})}
	}
	var b bytes.Buffer
	w := ipc.NewWriter(&b, ipc.WithSchema(arrow.NewSchema(fields, nil)))
	if err := w.Close(); err != nil {
		panic(err) // a buffer does not fail
	}
	return base64.StdEncoding.EncodeToString(b.Bytes())
}

// writeGroup writes the rows as one row group.
func (t *Table) writeGroup(g file.SerialRowGroupWriter) error {
	for i := range t.series {
		w, err := g.NextColumn()
		if err != nil {
			return err
		}
		if err := t.series[i].write(w); err != nil {
			return fmt.Errorf("parquet: column %q: %w", t.columns[i].Name, err)
		}
		if err := w.Close(); err != nil {
			return err
		}
	}
	return g.Close()
}

// write hands the values to the library, which takes a level per
// row (1 present, 0 null) and the present values only.
func (s *series) write(w file.ColumnChunkWriter) (err error) {
	levels := s.levels()
	switch w := w.(type) {
	case *file.Int64ColumnChunkWriter:
		_, err = w.WriteBatch(present(s.ints, s.nulls), levels, nil)
	case *file.Float64ColumnChunkWriter:
		_, err = w.WriteBatch(present(s.floats, s.nulls), levels, nil)
	case *file.BooleanColumnChunkWriter:
		_, err = w.WriteBatch(present(s.bools, s.nulls), levels, nil)
	case *file.ByteArrayColumnChunkWriter:
		var values []parquet.ByteArray
		if values, err = encodeStrings(present(s.strings, s.nulls)); err == nil {
			_, err = w.WriteBatch(values, levels, nil)
		}
	case *file.FixedLenByteArrayColumnChunkWriter:
		var values []parquet.FixedLenByteArray
		if values, err = encodeDecimals(present(s.decimals, s.nulls)); err == nil {
			_, err = w.WriteBatch(values, levels, nil)
		}
	}
	return err
}

// levels returns the definition level of each row.
func (s *series) levels() []int16 {
	levels := make([]int16, s.rows)
	for i := range levels {
		if s.nulls == nil || !s.nulls[i] {
			levels[i] = 1
		}
	}
	return levels
}

// present returns the values that are not null.
func present[T any](values []T, nulls []bool) []T {
	if nulls == nil {
		return values
	}
	out := make([]T, 0, len(values))
	for i, v := range values {
		if !nulls[i] {
			out = append(out, v)
		}
	}
	return out
}

// encodeStrings returns the strings as slices of one buffer.
func encodeStrings(values []string) ([]parquet.ByteArray, error) {
	total := 0
	for _, v := range values {
		if !utf8.ValidString(v) {
			return nil, fmt.Errorf("%q is not UTF-8", v)
		}
		total += len(v)
	}
	buffer, out := make([]byte, 0, total), make([]parquet.ByteArray, len(values))
	for i, v := range values {
		start := len(buffer)
		buffer = append(buffer, v...)
		out[i] = parquet.ByteArray(buffer[start:])
	}
	return out, nil
}

// encodeDecimals returns the stored form of the numbers as slices of one buffer.
func encodeDecimals(values []Int128) ([]parquet.FixedLenByteArray, error) {
	buffer, out := make([]byte, 0, decimalBytes*len(values)), make([]parquet.FixedLenByteArray, len(values))
	for i, v := range values {
		if !v.fits() {
			return nil, fmt.Errorf("%#x:%016x has more than 38 digits", v.Hi, v.Lo)
		}
		start := len(buffer)
		buffer = v.appendTo(buffer)
		out[i] = parquet.FixedLenByteArray(buffer[start:])
	}
	return out, nil
}
