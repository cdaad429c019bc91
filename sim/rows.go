package sim

import (
	"iter"

	"github.com/gangplan/gangplan/sim/ledger"
)

// NumJobs returns the number of jobs of the run.
func (r *Result) NumJobs() int {
	if r.rows != nil {
		return len(r.rows.at)
	}
	return len(r.Jobs)
}

// Row returns the outcome of job j.
func (r *Result) Row(j int) (row JobRow) {
	if r.rows == nil {
		return r.Jobs[j]
	}
	r.rows.read(j, &row)
	return row
}

// Rows yields the index and the outcome of every job. A row is valid until the next one.
func (r *Result) Rows() iter.Seq2[int, *JobRow] {
	return func(yield func(int, *JobRow) bool) {
		var row JobRow
		for j := range r.NumJobs() {
			if row = r.Row(j); !yield(j, &row) {
				return
			}
		}
	}
}

// Messages yields the jobs that have a JobRow.Message, in order.
func (r *Result) Messages() iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		if r.rows != nil && len(r.rows.messages) == 0 {
			return
		}
		for j, row := range r.Rows() {
			if row.Message != "" && !yield(j, row.Message) {
				return
			}
		}
	}
}

// BoundsOf returns a job's time by bottleneck, and false for a run without a fabric.
func (r *Result) BoundsOf(j int) (b Bounds, ok bool) {
	switch {
	case r.Bounds != nil:
		return r.Bounds[j], true
	case r.rows == nil || r.Config.Fabric == nil:
		return b, false
	}
	rest := r.rows.read(j, new(JobRow))
	for p := range NumBottlenecks {
		b.Ran[p], b.Stalled[p] = rest.sum(), rest.sum()
	}
	return b, true
}

// expand moves the rows into Jobs and Bounds.
func (r *Result) expand() {
	jobs := make([]JobRow, r.NumJobs())
	var bounds []Bounds
	if r.Config.Fabric != nil {
		bounds = make([]Bounds, len(jobs))
	}
	for j := range jobs {
		if jobs[j] = r.Row(j); bounds != nil {
			bounds[j], _ = r.BoundsOf(j)
		}
	}
	r.Jobs, r.Bounds, r.rows = jobs, bounds, nil
}

// rowLog receives the outcome of each job when it ends. Exact quantiles and paired comparisons need
// all of them, so they are kept, as varints: most fields are small or zero.
type rowLog struct {
	pages    [][]byte
	at       []rowPlace // by job
	messages map[int]string
}

type rowPlace struct{ page, offset uint32 }

// A page has up to rowPageBytes. It is full once it may lack the room for a row with its Bounds.
const rowPageBytes, maxRowBytes = 1 << 20, 640

// write stores a row without its Message. bounds is nil without a fabric.
func (l *rowLog) write(j int32, r *JobRow, bounds *Bounds) {
	last := len(l.pages) - 1
	if last < 0 || cap(l.pages[last])-len(l.pages[last]) < maxRowBytes {
		l.pages = append(l.pages, make([]byte, 0, maxRowBytes+min(rowPageBytes-maxRowBytes, 128*len(l.at))))
		last++
	}
	b := l.pages[last]
	l.at[j] = rowPlace{uint32(last), uint32(len(b))}
	b = append(b, byte(r.State), byte(r.Refusal), bit(r.NeverFits)|bit(r.Carried)<<1)
	for _, n := range [...]int64{int64(r.Queue), int64(r.Pods), int64(r.Admitted), int64(r.Requeues), r.GPUs,
		r.Submit, r.FirstAdmit - r.Submit, r.FirstStart - r.FirstAdmit, r.Work, r.RunNanos - r.Work,
		r.Finish - r.FirstStart - r.RunNanos, r.AllReduce, r.Locality, r.Step} {
		b = appendVarint(b, uint64(n))
	}
	for _, n := range r.Evictions {
		b = appendVarint(b, uint64(n))
	}
	b = appendSums(b, r.Spent.Useful, r.Spent.StallLocality, r.Spent.StallContention, r.Spent.Lost)
	for p := BottleneckNone; bounds != nil && p < NumBottlenecks; p++ {
		b = appendSums(b, bounds.Ran[p], bounds.Stalled[p])
	}
	l.pages[last] = b
}

// read fills a row and returns the reader, which stands at the job's Bounds.
func (l *rowLog) read(j int, r *JobRow) varints {
	b := l.pages[l.at[j].page][l.at[j].offset:]
	r.State, r.Refusal, r.NeverFits, r.Carried = JobState(b[0]), Reason(b[1]), b[2]&1 != 0, b[2]&2 != 0
	in := varints{b, 3}
	r.Queue, r.Pods, r.Admitted, r.Requeues = int32(in.next()), int32(in.next()), int32(in.next()), int32(in.next())
	r.GPUs, r.Submit = in.next(), in.next()
	r.FirstAdmit = r.Submit + in.next()
	r.FirstStart = r.FirstAdmit + in.next()
	r.Work = in.next()
	r.RunNanos = r.Work + in.next()
	r.Finish = r.FirstStart + r.RunNanos + in.next()
	r.AllReduce, r.Locality, r.Step = in.next(), in.next(), in.next()
	for c := range r.Evictions {
		r.Evictions[c] = int32(in.next())
	}
	r.Spent = ledger.Spent{Useful: in.sum(), StallLocality: in.sum(), StallContention: in.sum(), Lost: in.sum()}
	r.Message = l.messages[j]
	return in
}

func bit(set bool) byte {
	if set {
		return 1
	}
	return 0
}

func appendSums(b []byte, sums ...ledger.Uint128) []byte {
	for _, s := range sums {
		b = appendVarint(appendVarint(b, s.Hi), s.Lo)
	}
	return b
}

// appendVarint writes seven bits a byte, lowest first. The high bit says that more follow.
func appendVarint(b []byte, n uint64) []byte {
	for ; n >= 0x80; n >>= 7 {
		b = append(b, byte(n)|0x80)
	}
	return append(b, byte(n))
}

// varints reads what appendVarint wrote.
type varints struct {
	data []byte
	at   int
}

func (v *varints) next() (n int64) {
	for shift := uint(0); ; shift += 7 {
		b := v.data[v.at]
		v.at++
		if n |= int64(b&0x7f) << (shift & 63); b < 0x80 {
			return n
		}
	}
}

func (v *varints) sum() ledger.Uint128 {
	return ledger.Uint128{Hi: uint64(v.next()), Lo: uint64(v.next())}
}
