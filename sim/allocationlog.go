package sim

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
)

// An AllocationLog writes the allocations of a run at all times, for a reader that learns only after the run which times
// it needs. Each instant that changes some gives a record of numbers: its delay, its number of parts, and its edits.
//
// The allocations are kept in parts. The first has those that belong to no admitted job, and each further one those of
// the job at a position of View.Active.
type AllocationLog struct {
	engine       *Engine // nil once the log is closed
	write        func(record []byte)
	written      int // bytes
	parts        [][]Allocation
	at           int64   // the last instant that was written
	touched      []int32 // jobs whose part may have changed since
	hasIdleNodes bool    // some node may be down or withheld
	compared     uint64  // allocations and nodes so far
	record       []byte
	buffer       []Allocation
}

// A log gives up beyond logBytes, or once it has compared comparisonsPerEvent allocations for each event and
// freeComparisons more. A second run is then cheaper.
const logBytes, comparisonsPerEvent, freeComparisons = 256 << 20, 64, 1 << 22

// LogAllocations begins a log, whose records are valid during the call of write. Call it before the first Step, and
// Update after each. It changes nothing in the run.
func (e *Engine) LogAllocations(write func(record []byte)) *AllocationLog {
	e.allocations = &AllocationLog{engine: e, write: write, parts: make([][]Allocation, 1), hasIdleNodes: true}
	e.allocations.Update()
	return e.allocations
}

// touch notes that the allocations of a job, or its position among the admitted ones, may have changed.
func (l *AllocationLog) touch(j int32) {
	if l != nil && (len(l.touched) == 0 || l.touched[len(l.touched)-1] != j) {
		l.touched = append(l.touched, j)
	}
}

// touchNodes notes that the idle GPUs of some node have gone to another account.
func (l *AllocationLog) touchNodes() {
	if l != nil {
		l.hasIdleNodes = true
	}
}

// Update adds what the last Step has changed.
func (l *AllocationLog) Update() {
	e := l.engine
	if e == nil {
		return
	}

	before := len(l.parts)
	l.parts = resized(l.parts, 1+len(e.active))
	l.record = appendNumbers(l.record[:0], e.now-l.at, int64(len(l.parts)))
	head := len(l.record)
	l.edit(0, l.listOthers())
	for _, j := range l.touched {
		if e.jobs[j].state == Admitted {
			l.edit(1+int(e.jobs[j].activeAt), e.appendPods(l.buffer[:0], j))
		}
	}
	l.touched = l.touched[:0]

	if len(l.record) > head || len(l.parts) != before {
		l.write(l.record)
		l.written += len(l.record)
		l.at = e.now
	}
	if l.written > logBytes || l.compared > freeComparisons+comparisonsPerEvent*e.events.seq {
		l.Close()
	}
}

// listOthers returns the allocations that follow those of the admitted jobs in AppendAllocations and AppendWithheld.
func (l *AllocationLog) listOthers() []Allocation {
	e := l.engine
	if !l.hasIdleNodes {
		return e.appendReserved(e.appendTerminating(l.buffer[:0]))
	}

	list := e.appendDown(l.buffer[:0])
	down := len(list)
	list = e.appendReserved(e.appendTerminating(list))
	inUse := len(list)
	list = e.tx.AppendWithheld(list)
	l.hasIdleNodes = down > 0 || len(list) > inUse
	l.compared += uint64(len(e.nodes.status))
	return list
}

// edit gives a part new allocations. Their beginning and end are mostly as before, and only the rest is written.
func (l *AllocationLog) edit(part int, now []Allocation) {
	old := l.parts[part]
	l.buffer = now
	l.compared += uint64(len(now))

	shorter := min(len(old), len(now))
	head, tail := 0, 0
	for head < shorter && old[head] == now[head] {
		head++
	}
	for head+tail < shorter && old[len(old)-1-tail] == now[len(now)-1-tail] {
		tail++
	}
	added := now[head : len(now)-tail]
	removed := len(old) - head - tail
	if len(added) == 0 && removed == 0 {
		return
	}

	l.record = appendNumbers(l.record, int64(part), int64(head), int64(removed), int64(len(added)))
	for _, a := range added {
		l.record = appendNumbers(l.record, int64(a.Job)+1, int64(a.Node), a.GPUs, int64(a.Account))
	}
	l.parts[part] = slices.Replace(old, head, head+removed, added...)
}

// Close ends the writing, and reports whether the log is whole. It is not if it would have been too large or too slow.
func (l *AllocationLog) Close() (isWhole bool) {
	if l.engine == nil {
		return false
	}
	l.engine.allocations = nil
	*l = AllocationLog{}
	return true
}

// AllocationPeriods reads the records of a whole log, and calls visit for consecutive periods [from, to), in ns, from 0
// to Never. During the call, appendAll appends what AppendAllocations and then AppendWithheld did in the period.
func AllocationPeriods(records iter.Seq[string], visit func(from, to int64, appendAll func([]Allocation) []Allocation)) {
	parts := make([][]Allocation, 1)
	appendAll := func(list []Allocation) []Allocation {
		for _, part := range parts[1:] {
			list = append(list, part...)
		}
		return append(list, parts[0]...)
	}
	var rest string
	next := func() (n int64) {
		n, rest = cutNumber(rest)
		return n
	}

	var from int64
	var added []Allocation
	for rest = range records {
		to := from + next()
		visit(from, to, appendAll)
		from = to

		parts = resized(parts, int(next()))
		for rest != "" {
			part, head, removed := next(), int(next()), int(next())
			added = added[:0]
			for range next() {
				added = append(added, Allocation{int32(next() - 1), int32(next()), next(), ledger.Account(next())})
			}
			parts[part] = slices.Replace(parts[part], head, head+removed, added...)
		}
	}
	visit(from, Never, appendAll)
}

// resized returns n parts, of which the new ones are empty.
func resized(parts [][]Allocation, n int) [][]Allocation {
	before := len(parts)
	parts = slices.Grow(parts, max(0, n-before))[:n]
	for i := before; i < n; i++ {
		parts[i] = parts[i][:0]
	}
	return parts
}

// appendNumbers writes seven bits to a byte, the lowest first. The eighth says that more follow. No number is negative.
func appendNumbers(b []byte, numbers ...int64) []byte {
	for _, n := range numbers {
		for ; n >= 0x80; n >>= 7 {
			b = append(b, byte(n)|0x80)
		}
		b = append(b, byte(n))
	}
	return b
}

func cutNumber(b string) (n int64, rest string) {
	for i := 0; ; i++ {
		n |= int64(b[i]&0x7f) << (7 * i)
		if b[i] < 0x80 {
			return n, b[i+1:]
		}
	}
}
