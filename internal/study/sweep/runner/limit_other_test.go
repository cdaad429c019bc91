//go:build !linux

package runner

// limitFiles does nothing.
func limitFiles(string) {}
