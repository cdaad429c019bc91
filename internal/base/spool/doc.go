// Package spool keeps and sorts more records than should stay in memory. All but the first pages go to a
// temporary file, or stay in memory where none can be written.
package spool
