// Package progress redraws one status line on a terminal. It writes nothing to logs and pipes.
package progress
