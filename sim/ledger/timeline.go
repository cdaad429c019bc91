package ledger

import (
	"math"
	"math/bits"

	"github.com/gangplan/gangplan/internal/base/uint128"
)

// Timeline splits sums into equal time buckets, so that the buckets of each lane add up exactly.
// The length of a run is unknown, so buckets start at one second and merge to the next round width
// when there would be too many. Merging gives what wider buckets would have held.
//
// A lane is either recorded from a running sum at the end of each bucket, or filled afterwards by
// Settle and Lose.
type Timeline struct {
	lanes, limit int
	width        int64     // of a bucket, ns
	open         int       // the current bucket
	end          int64     // its end, or math.MaxInt64 on overflow
	amounts      []Uint128 // bucket x lane
	recorded     []Uint128 // by lane: the sum of its buckets
}

// MaxBuckets is how many buckets a timeline has at most; one of many lanes has fewer, down to
// minBuckets, so that it stays within maxCells amounts.
const (
	MaxBuckets = 1024
	minBuckets = 128
	maxCells   = 1 << 20
)

const second = int64(1e9)

// widths are those of buckets, in s, up to a day; then they double. Each divides the next.
var widths = []int64{1, 5, 10, 30, 60, 300, 600, 1800, 3600, 7200, 14400, 43200, 86400}

// NewTimeline returns an empty timeline at time 0. Afterwards nothing allocates.
func NewTimeline(lanes int) *Timeline {
	limit := min(MaxBuckets, max(minBuckets, maxCells/max(1, lanes)))
	return &Timeline{lanes: lanes, limit: limit, width: second, end: second,
		amounts: make([]Uint128, lanes*limit), recorded: make([]Uint128, lanes)}
}

// Turns reports whether time t lies beyond the open bucket, after merging buckets until it
// is within the limit. The caller then brings its sums to End, records every lane, calls
// Turn, and asks again.
func (l *Timeline) Turns(t int64) bool {
	if t <= l.end {
		return false
	}
	for l.index(t) >= int64(l.limit) {
		l.merge()
	}
	return t > l.end
}

// index returns the bucket (from, to] that contains t.
func (l *Timeline) index(t int64) int64 { return max(0, t-1) / l.width }

// End returns the end of the open bucket.
func (l *Timeline) End() int64 { return l.end }

// Turn opens the next bucket.
func (l *Timeline) Turn() {
	l.open++
	l.setEnd()
}

func (l *Timeline) setEnd() {
	l.end = math.MaxInt64
	if hi, lo := bits.Mul64(uint64(l.open+1), uint64(l.width)); hi == 0 && lo < math.MaxInt64 {
		l.end = int64(lo)
	}
}

// merge makes buckets of the next width.
func (l *Timeline) merge() {
	wider := 2 * l.width
	for _, w := range widths {
		if w*second > l.width {
			wider = w * second
			break
		}
	}
	factor := int(wider / l.width)
	for b := 1; b <= l.open; b++ {
		from, to := l.row(b), l.row(b/factor)
		for i := range from {
			if b%factor == 0 {
				to[i] = from[i]
			} else {
				to[i].Add(from[i])
			}
		}
	}
	kept := l.open/factor + 1
	clear(l.amounts[kept*l.lanes : (l.open+1)*l.lanes])
	l.width, l.open = wider, kept-1
	l.setEnd()
}

func (l *Timeline) row(bucket int) []Uint128 {
	return l.amounts[bucket*l.lanes : (bucket+1)*l.lanes]
}

// Record adds the growth of a lane's sum since the last call to the open bucket.
func (l *Timeline) Record(lane int, sum Uint128) {
	by := sum
	by.Sub(l.recorded[lane])
	l.recorded[lane] = sum
	l.amounts[l.open*l.lanes+lane].Add(by)
}

// Close ends the timeline and drops later buckets. The caller then records each lane once more with
// its sum at that time, which corrects the last bucket.
func (l *Timeline) Close(end int64) {
	l.open = int(min(int64(l.open), l.index(end)))
	l.end = end
	clear(l.recorded)
	for b := range l.Buckets() {
		for lane, amount := range l.row(b) {
			l.recorded[lane].Add(amount)
		}
	}
}

// Buckets returns the number of buckets: at least one, except in the zero Timeline.
func (l *Timeline) Buckets() int {
	if l.lanes == 0 {
		return 0
	}
	return l.open + 1
}

// Span returns the start and end of a bucket in ns. The last ends at the time of Close.
func (l *Timeline) Span(bucket int) (from, to int64) {
	from = int64(bucket) * l.width
	if bucket == l.open {
		return from, l.end
	}
	return from, from + l.width
}

// Amount returns what a bucket of a lane holds.
func (l *Timeline) Amount(bucket, lane int) Uint128 { return l.amounts[bucket*l.lanes+lane] }

// Settle is Ledger.Settle for the accounts that begin at lane. It spreads useful time and stalls
// evenly, which is exact unless the job's speed changed within the stretch.
func (l *Timeline) Settle(lane int, s *Stretch) {
	stalled, local := s.Wall-s.Useful, s.Wall-s.Unshared
	if stalled == 0 && local == 0 {
		l.spread(lane+int(Useful), s)
		return
	}
	rest := max(0, local-stalled) // see Stretch
	local -= rest
	var u, p int64 // useful and stalled by placement, in the buckets so far
	for done := int64(0); done < s.Wall; {
		b, next := l.cut(s, done)
		u2 := share(s.Useful, next, s.Wall)
		p2 := share(local, next-u2, stalled)
		row := l.row(b)[lane:]
		row[Useful].AddProduct(uint64(s.Milli), uint64(u2-u))
		row[StallLocality].AddProduct(uint64(s.Milli), uint64(p2-p))
		row[StallContention].AddProduct(uint64(s.Milli), uint64((next-done)-(u2-u)-(p2-p)))
		if done, u, p = next, u2, p2; done == s.Wall && rest > 0 {
			l.moveBack(b, lane+int(StallContention), lane+int(StallLocality), s.Milli, rest)
		}
	}
}

// moveBack moves milli x ns between lanes in the latest bucket that has it, because the contention
// that a carried nanosecond corrects may be in an earlier bucket.
func (l *Timeline) moveBack(bucket, from, to int, milli, ns int64) {
	var owed Uint128
	owed.AddProduct(uint64(milli), uint64(ns))
	for b := bucket; b >= 0 && !owed.IsZero(); b-- {
		row := l.row(b)
		part := owed
		if row[from].Less(part) {
			part = row[from]
		}
		row[from].Sub(part)
		row[to].Add(part)
		owed.Sub(part)
	}
	l.row(bucket)[from].Sub(owed) // zero unless the amount was never recorded
	l.row(bucket)[to].Add(owed)
}

// Lose records a stretch as lost, in the buckets in which it ran.
func (l *Timeline) Lose(lane int, s *Stretch) { l.spread(lane+int(Lost), s) }

// spread adds a whole stretch to one lane. A long job covers hundreds of buckets in full.
func (l *Timeline) spread(lane int, s *Stretch) {
	if s.Wall <= 0 {
		return
	}
	b, done := l.cut(s, 0)
	l.row(b)[lane].AddProduct(uint64(s.Milli), uint64(done))
	if done == s.Wall {
		return
	}

	last := min(l.open, int(l.index(s.From+s.Wall)))
	full := uint128.Product(uint64(s.Milli), uint64(l.width))
	between := l.amounts[(b+1)*l.lanes : last*l.lanes]
	for at := lane; at < len(between); at += l.lanes {
		between[at].Add(full)
	}

	rest := s.From + s.Wall - int64(last)*l.width
	l.row(last)[lane].AddProduct(uint64(s.Milli), uint64(rest))
}

// cut returns the bucket at an offset into a stretch, and the offset at which that bucket ends.
func (l *Timeline) cut(s *Stretch, done int64) (bucket int, next int64) {
	bucket = int((s.From + done) / l.width)
	if bucket >= l.open {
		return l.open, s.Wall
	}
	return bucket, min(s.Wall, int64(bucket+1)*l.width-s.From)
}

// share is floor(n x part / whole) for 0 <= part <= whole, and 0 if whole is 0.
func share(n, part, whole int64) int64 {
	if whole == 0 {
		return 0
	}
	hi, lo := bits.Mul64(uint64(n), uint64(part))
	q, _ := bits.Div64(hi, lo, uint64(whole))
	return int64(q)
}
