// Package parquet holds tables of nullable columns and stores them as Parquet. It is the only
// package that imports Arrow. Equal tables and metadata give equal bytes on every machine.
package parquet
