package staging

import "sync"

// writes counts the writes that an interrupt must not cut short.
var writes struct {
	sync.Mutex
	open int
}

// Hold marks a write as under way until release is called. Holds may nest, and release may be
// called more than once.
func Hold() (release func()) {
	add := func(n int) {
		writes.Lock()
		defer writes.Unlock()
		writes.open += n
	}
	add(1)
	return sync.OnceFunc(func() { add(-1) })
}

// IfIdle calls f unless a write is under way. No write begins until f returns.
func IfIdle(f func()) {
	writes.Lock()
	defer writes.Unlock()
	if writes.open == 0 {
		f()
	}
}
