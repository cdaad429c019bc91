package compare

import (
	"encoding/binary"
	"math"
)

// flags returns the fields of a Job that are stored as bits.
func (j *Job) flags() [4]*bool { return [4]*bool{&j.started, &j.finished, &j.undone, &j.neverFits} }

// PackJobs encodes the jobs of a replay, with times in ms. The delay is stored less the wait, which most jobs have in common.
func PackJobs(jobs []Job) (packed []byte) {
	millis := func(seconds float64) int64 { return int64(math.Round(seconds * 1e3)) }
	for i := range jobs {
		j := &jobs[i]
		var bits byte
		for bit, flag := range j.flags() {
			if *flag {
				bits |= 1 << bit
			}
		}
		packed = append(packed, bits)

		var wait int64
		if j.started {
			wait = millis(j.wait)
			packed = binary.AppendVarint(packed, wait)
		}
		if j.finished {
			packed = binary.AppendVarint(packed, millis(j.delay)-wait)
		}
	}
	return packed
}

// UnpackJobs decodes another replay of the same jobs, and gives them the queues that they have in like.
// It returns false if the data are damaged or have another number of jobs.
func UnpackJobs(packed []byte, like []Job) (jobs []Job, ok bool) {
	ok = true
	next := func() float64 {
		millis, size := binary.Varint(packed)
		ok = ok && size > 0
		packed = packed[max(0, size):]
		return float64(millis) / 1e3
	}

	jobs = make([]Job, len(like))
	for i := range jobs {
		if len(packed) == 0 {
			return nil, false
		}
		j := &jobs[i]
		j.queue = like[i].queue
		for bit, flag := range j.flags() {
			*flag = packed[0]>>bit&1 == 1
		}
		packed = packed[1:]

		if j.started {
			j.wait = next()
		}
		if j.finished {
			j.delay = j.wait + next()
		}
	}
	return jobs, ok && len(packed) == 0
}
