// Package tableprint prints tables and notes for a terminal of 100 columns, as Markdown and as CSV.
// A [Grid] is a complete table, and a [Printer] composes other layouts. User text is escaped for
// each format and wrapped, never truncated. Output is the same in every locale.
package tableprint
