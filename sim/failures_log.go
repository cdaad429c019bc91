package sim

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/rng"
)

// logReader plays one copy of a log block by block. In a replay a block is the whole period. The log
// is a circle, so that every outage is equally likely to be drawn.
type logReader struct {
	log    *OutageLog
	seed   uint64
	number int // of the copy

	block  int64 // its number; block 0 starts at OutageLog.Begin
	offset int64 // where in the log the block starts
	first  int   // the first outage at or after offset
	shift  int   // added to the slots of the block
	read   int   // outages of the block so far
}

func newLogReader(log *OutageLog, seed uint64, number int) *logReader {
	r := &logReader{log: log, seed: seed, number: number}
	// No outage lasts longer than the period, so earlier blocks cannot reach into the run.
	r.open(-(log.Period+max(0, log.Begin))/r.length() - 1)
	return r
}

func (r *logReader) length() int64 { return cmp.Or(r.log.Block, r.log.Period) }

func (r *logReader) open(block int64) {
	r.block, r.read, r.offset = block, 0, 0
	id := rng.StableID("outage log", int64(r.number))
	switch {
	case r.log.Block > 0:
		r.offset = r.randomOffset(id, uint64(block))
		// A long outage that is drawn twice would overlap itself on its own node, and count only once.
		slots := uint64(len(r.log.Copies[r.number]))
		r.shift = int(rng.Below(rng.Hash(r.seed, rng.NodeRepair, id, uint64(block)), slots))
	case r.number > 0:
		r.offset = r.randomOffset(id, 0)
	}
	r.first, _ = slices.BinarySearchFunc(r.log.Outages, r.offset, func(o Outage, t int64) int { return cmp.Compare(o.From, t) })
}

func (r *logReader) randomOffset(id, attempt uint64) int64 {
	return int64(rng.Below(rng.Hash(r.seed, rng.NodeFault, id, attempt), uint64(r.log.Period/ms))) * ms
}

func (r *logReader) next() (outage, bool) {
	log := r.log
	once := log.Block == 0 && !log.Repeat
	earliest := int64(0)
	if once {
		earliest = max(0, log.Begin)
	}
	for {
		start := log.Begin + r.block*r.length()
		if once && r.block > 0 || start >= lastOutage-log.Period {
			return outage{}, false
		}
		row := log.Outages[(r.first+r.read)%len(log.Outages)]
		into := (row.From - r.offset + log.Period) % log.Period
		if r.read == len(log.Outages) || into >= r.length() {
			r.open(r.block + 1)
			continue
		}
		r.read++
		nodes := log.Copies[r.number]
		node := nodes[(int(row.Slot)+r.shift)%len(nodes)]
		o := outage{from: start + into, to: start + into + (row.To - row.From), first: node, last: node + 1, isDrain: row.Drain}
		if node < 0 || o.from < earliest && o.to <= earliest {
			continue
		}
		if earliest > 0 {
			o.from = max(o.from, earliest)
		}
		return o, true
	}
}
