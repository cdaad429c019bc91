// Package progress redraws one status line on a terminal. A file gets a whole line now and then, and a pipe gets nothing.
//
// The context carries the line. A command names its stages, and each simulation reports by itself.
package progress
