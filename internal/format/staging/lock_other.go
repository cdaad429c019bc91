//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package staging

import (
	"errors"
	"os"
)

// lock is unsupported on this platform, so staleness is judged by age alone.
func lock(string) (*os.File, error) { return nil, errors.ErrUnsupported }
