package sim

// A waitPeriod lies between two instants. Times are in ns.
type waitPeriod struct {
	from, to   int64
	jobs       int  // that wait
	isCounted  bool // and not sampled
	keepsStale bool // a stale event in it makes an instant
}

// next returns the like period that follows at once.
func (p waitPeriod) next() waitPeriod {
	p.from, p.to = p.to, p.to+(p.to-p.from)
	return p
}

// A periodList is compact, since a large run has millions of periods. Most are a controller's successive cycles, which
// are alike. Each series of those takes four numbers: the gap before it, a period's length, its jobs with the flags,
// and the number of periods.
type periodList struct {
	count uint32

	chunks [][]byte
	end    int64 // of the last series in chunks

	// The series that is still open.
	first, last waitPeriod
	length      int64
}

const countedFlag, staleFlag, flagBits = 1, 2, 2

func (l *periodList) add(p waitPeriod) {
	l.count++
	if l.length == 0 || p != l.last.next() {
		l.closeSeries()
		l.first = p
	}
	l.last = p
	l.length++
}

func (l *periodList) closeSeries() {
	if l.length == 0 {
		return
	}

	p := l.first
	jobsAndFlags := int64(p.jobs) << flagBits
	if p.isCounted {
		jobsAndFlags |= countedFlag
	}
	if p.keepsStale {
		jobsAndFlags |= staleFlag
	}

	const chunkBytes, seriesBytes = 16 << 10, 40
	if len(l.chunks) == 0 || len(l.chunks[len(l.chunks)-1]) > chunkBytes-seriesBytes {
		l.chunks = append(l.chunks, make([]byte, 0, chunkBytes))
	}
	chunk := &l.chunks[len(l.chunks)-1]
	*chunk = appendNumbers(*chunk, p.from-l.end, p.to-p.from, jobsAndFlags, l.length)
	l.end, l.length = l.last.to, 0
}

// all yields the periods with their positions.
func (l *periodList) all(yield func(uint32, waitPeriod) bool) {
	l.closeSeries()
	position, end := uint32(0), int64(0)
	for _, chunk := range l.chunks {
		rest := string(chunk)
		read := func() (number int64) {
			number, rest = cutNumber(rest)
			return number
		}

		for len(rest) > 0 {
			p := waitPeriod{from: end + read()}
			p.to = p.from + read()
			jobsAndFlags := read()
			p.jobs = int(jobsAndFlags >> flagBits)
			p.isCounted = jobsAndFlags&countedFlag != 0
			p.keepsStale = jobsAndFlags&staleFlag != 0

			for range read() {
				if !yield(position, p) {
					return
				}
				position, end, p = position+1, p.to, p.next()
			}
		}
	}
}
