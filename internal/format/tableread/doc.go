// Package tableread reads tables as people and programs save them: delimited or aligned text, JSON objects,
// workbooks and Parquet, compressed or not.
//
// Open removes compression and encoding, and Source.Table finds the header. Every kind of file
// then gives rows of text cells, and Reader.Number and Reader.Date settle how the file writes
// numbers and dates. Job logs and outage logs share its durations (duration.go), and what a title says
// of a time (titles.go). The package knows no column names. Errors of files are *decode.Error.
package tableread
