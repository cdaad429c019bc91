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
	count, taken uint32 // periods

	chunks   []periodChunk
	end      int64 // of the last series in chunks
	takenEnd int64 // of the last period that was taken

	// The series that is still open.
	first, last waitPeriod
	length      int64
}

type periodChunk struct {
	series []byte
	end    int64 // of its last period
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

	const chunkBytes, seriesBytes = 4 << 10, 40
	if len(l.chunks) == 0 || len(l.chunks[len(l.chunks)-1].series) > chunkBytes-seriesBytes {
		l.chunks = append(l.chunks, periodChunk{series: make([]byte, 0, chunkBytes)})
	}
	chunk := &l.chunks[len(l.chunks)-1]
	chunk.series = appendNumbers(chunk.series, p.from-l.end, p.to-p.from, jobsAndFlags, l.length)
	chunk.end, l.end, l.length = l.last.to, l.last.to, 0
}

// take removes the chunks that end by a time, and visits their periods with their positions. It stops and returns
// false as soon as visit does.
func (l *periodList) take(until int64, visit func(uint32, waitPeriod) bool) bool {
	l.closeSeries()
	for len(l.chunks) > 0 && l.chunks[0].end <= until {
		rest := string(l.chunks[0].series)
		l.chunks[0] = periodChunk{}
		l.chunks = l.chunks[1:]
		read := func() (number int64) {
			number, rest = cutNumber(rest)
			return number
		}

		for len(rest) > 0 {
			p := waitPeriod{from: l.takenEnd + read()}
			p.to = p.from + read()
			jobsAndFlags := read()
			p.jobs = int(jobsAndFlags >> flagBits)
			p.isCounted = jobsAndFlags&countedFlag != 0
			p.keepsStale = jobsAndFlags&staleFlag != 0

			for range read() {
				if !visit(l.taken, p) {
					return false
				}
				l.taken++
				l.takenEnd, p = p.to, p.next()
			}
		}
	}
	return true
}
