package study

import (
	"encoding/binary"
	"sync"

	"github.com/gangplan/gangplan/internal/base/spool"
	"github.com/gangplan/gangplan/sim"
)

// spooled has what a run leaves for a reader that may come later. It is in a temporary file, since it can be larger than
// all the rest of the run.
type spooled struct {
	mu      sync.Mutex // held while it is read
	spool   spool.Spool
	records *spool.List

	// For transitions.
	count  int
	time   int64 // of the last
	buffer []byte
}

// newSpooled returns an empty list, which lasts until EndSharing.
func (all *simulations) newSpooled() *spooled {
	s := &spooled{}
	s.records = s.spool.NewList()

	all.mu.Lock()
	defer all.mu.Unlock()
	all.spooled = append(all.spooled, s)
	return s
}

func (s *spooled) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.spool.Close()
}

// showAllocations reads the records of a sim.AllocationLog.
func (s *spooled) showAllocations(w AllocationWatcher) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	sim.AllocationPeriods(s.records.All(), w.During)
	return s.spool.Err()
}

func (s *spooled) addTransition(x sim.Transition) {
	s.buffer = s.buffer[:0]
	for _, n := range [...]int64{x.Time - s.time, int64(x.Kind), int64(x.Job), int64(x.Rank), int64(x.Place), int64(x.Count), int64(x.Why)} {
		s.buffer = binary.AppendVarint(s.buffer, n)
	}
	s.records.Add(s.buffer)
	s.count++
	s.time = x.Time
}

func (s *spooled) transitions() (sim.Transitions, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var rest []byte
	next := func() int64 {
		n, size := binary.Varint(rest)
		rest = rest[size:]
		return n
	}

	all := make(sim.Transitions, 0, s.count)
	var now int64
	for record := range s.records.All() {
		s.buffer = append(s.buffer[:0], record...)
		rest = s.buffer
		now += next()
		all = append(all, sim.Transition{Time: now, Kind: sim.TransitionKind(next()), Job: int32(next()), Rank: int32(next()),
			Place: int32(next()), Count: int32(next()), Why: sim.Why(next())})
	}
	return all, s.spool.Err()
}
