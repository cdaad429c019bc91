//go:build !linux

package memory

// Other systems grow their swap on demand, so only --max-memory bounds the process there.

func machineRoom() room      { return unbounded }
func addressRoom(int64) room { return unbounded }
