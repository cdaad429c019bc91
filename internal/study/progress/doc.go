// Package progress redraws one status line on a terminal. It writes nothing to logs and pipes.
//
// The context carries the line. A command names its stages, and each simulation reports by itself.
package progress
