package memory

import (
	"github.com/gangplan/gangplan/internal/base/limits"
)

// room is a bound on the memory of the process.
type room struct {
	bytes int64  // as the user knows them
	bound string // what sets them

	// A limit on addresses also counts what takes no memory.
	reserved int64   // bytes outside the Go runtime
	holes    float64 // the share of the rest that is lost between large slices
}

var unbounded = room{bytes: limits.Off}

// share returns a fraction of the bytes that the Go runtime can use.
func (r room) share(fraction float64) int64 {
	return int64(fraction * (1 - r.holes) * float64(max(0, r.bytes-r.reserved)))
}

// required returns the value of bytes at which some live data would fit.
func (r room) required(live int64) int64 {
	return r.reserved + int64(float64(live)/liveUpTo/(1-r.holes))
}

func smaller(a, b room) room {
	if b.share(liveUpTo) < a.share(liveUpTo) {
		return b
	}
	return a
}
