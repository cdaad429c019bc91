package staging

import (
	"context"
	"errors"
	"time"
)

// Exclusive waits until no other process of this machine has dir for itself, and keeps it until release is called. It serves an
// output that takes several writes, which would otherwise mix with those of another process. A folder that is absent, or
// cannot be locked, is not waited for.
func Exclusive(ctx context.Context, dir string) (release func(), err error) {
	const pause = 50 * time.Millisecond
	for {
		held, err := lock(dir)
		if !errors.Is(err, errLocked) {
			return func() { _ = held.Close() }, nil // held is nil without a lock
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(pause):
		}
	}
}
