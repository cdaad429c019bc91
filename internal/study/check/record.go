package check

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// recordMagic begins every transitions file. The number is the format version.
const recordMagic = "gangplan transitions 1\n"

// replaysMagic replaces it if some run has replays, which then follow the transitions of each run.
const replaysMagic = "gangplan transitions 2\n"

// maxRecord bounds the uncompressed size of a transitions file, in bytes.
const maxRecord = 1 << 28

var errForeign = errors.New("written by another version of gangplan")

var errDamaged = errors.New("damaged")

var errOutdated = errors.New("out of date with the baseline")

// runLog is the transitions of one run.
type runLog struct {
	label       string
	seed        uint64
	transitions sim.Transitions
	replays     []replayLog
}

// packLogs encodes runs as one gzip file with a column per field. Each value is a delta from a
// prediction based on earlier transitions and runs, which takes one to two bytes per transition.
func packLogs(logs []runLog) []byte {
	w := &packer{unit: timeUnit(logs)}
	hasReplays := slices.ContainsFunc(logs, func(l runLog) bool { return l.replays != nil })
	if hasReplays {
		w.raw(replaysMagic)
	} else {
		w.raw(recordMagic)
	}
	w.number(uint64(w.unit))
	w.number(uint64(len(logs)))
	known := map[int32]jobTiming{}
	for i := range logs {
		w.text(logs[i].label)
		w.number(logs[i].seed)
		w.transitions(logs[i].transitions, newPredictor(known))
		if hasReplays {
			w.replays(logs[i].replays)
		}
	}
	var out bytes.Buffer
	z, err := gzip.NewWriterLevel(&out, gzip.BestCompression)
	if err == nil {
		_, err = z.Write(w.b)
	}
	if err := errors.Join(err, z.Close()); err != nil {
		panic("check: " + err.Error()) // unreachable: the level is valid and a Buffer cannot fail
	}
	return out.Bytes()
}

// unpackLogs decodes the output of packLogs. The error is errForeign or errDamaged.
func unpackLogs(file []byte) ([]runLog, error) {
	z, err := gzip.NewReader(bytes.NewReader(file))
	if err != nil {
		return nil, errDamaged
	}
	b, err := io.ReadAll(io.LimitReader(z, maxRecord+1))
	if err != nil || len(b) > maxRecord {
		return nil, errDamaged
	}
	r := &unpacker{b: b}
	magic := r.raw(len(recordMagic))
	hasReplays := string(magic) == replaysMagic
	if string(magic) != recordMagic && !hasReplays {
		if bytes.HasPrefix(magic, []byte(recordMagic[:len(recordMagic)-2])) {
			return nil, errForeign
		}
		return nil, errDamaged
	}
	r.unit = int64(r.number())
	logs := make([]runLog, r.count())
	known := map[int32]jobTiming{}
	for i := range logs {
		logs[i] = runLog{r.text(), r.number(), r.transitions(newPredictor(known)), nil}
		if hasReplays {
			logs[i].replays = r.replays()
		}
	}
	if r.bad || len(r.b) > 0 {
		return nil, errDamaged
	}
	return logs, nil
}

// The columns in decoding order. A field's prediction may depend on the fields before it.
const (
	colKind = iota
	colJob
	colTime
	colRank
	colPlace
	colCount
	colWhy
	numColumns
)

type packer struct {
	b    []byte
	unit int64 // common divisor of all times
}

func (w *packer) raw(s string)    { w.b = append(w.b, s...) }
func (w *packer) number(n uint64) { w.b = binary.AppendUvarint(w.b, n) }
func (w *packer) text(s string)   { w.number(uint64(len(s))); w.raw(s) }

func (w *packer) transitions(ts sim.Transitions, m *predictor) {
	var columns [numColumns][]byte
	put := func(column int, difference int64) { columns[column] = binary.AppendVarint(columns[column], difference) }
	for _, t := range ts {
		columns[colKind] = append(columns[colKind], byte(t.Kind))
		columns[colWhy] = append(columns[colWhy], byte(t.Why))
		put(colJob, int64(t.Job)-int64(m.job(t.Kind)))
		put(colTime, t.Time/w.unit-m.time(t.Kind, t.Job)/w.unit)
		put(colRank, int64(t.Rank)-int64(m.rank(t.Kind, t.Job)))
		put(colPlace, int64(t.Place)-int64(m.place(t.Kind, t.Job, t.Rank)))
		put(colCount, int64(t.Count)-int64(m.count(t.Job, t.Rank)))
		m.learn(t)
	}
	w.number(uint64(len(ts)))
	for i := range columns {
		w.text(string(columns[i]))
	}
}

func (w *packer) replays(logs []replayLog) {
	w.number(uint64(len(logs)))
	for _, l := range logs {
		w.text(l.digest)
		w.text(string(l.jobs))
	}
}

// timeUnit returns the greatest common divisor of all times.
func timeUnit(logs []runLog) int64 {
	unit := int64(0)
	for i := range logs {
		for _, t := range logs[i].transitions {
			for a := t.Time; a != 0; {
				unit, a = a, unit%a
			}
		}
	}
	return max(1, unit)
}

// unpacker decodes a buffer. Once bad is set, every read returns zero.
type unpacker struct {
	b    []byte
	bad  bool
	unit int64
}

func (r *unpacker) fail() { r.bad, r.b = true, nil }

func (r *unpacker) raw(n int) []byte {
	if n > len(r.b) {
		r.fail()
		return nil
	}
	out := r.b[:n]
	r.b = r.b[n:]
	return out
}

func (r *unpacker) number() uint64 {
	n, size := binary.Uvarint(r.b)
	if size <= 0 {
		r.fail()
		return 0
	}
	r.b = r.b[size:]
	return n
}

// count reads a length, which cannot exceed the remaining bytes.
func (r *unpacker) count() int {
	n := r.number()
	if n > uint64(len(r.b)) {
		r.fail()
		return 0
	}
	return int(n)
}

func (r *unpacker) text() string { return string(r.raw(r.count())) }

// difference reads a signed delta and adds the prediction.
func (r *unpacker) difference(expected int32) int32 {
	d, size := binary.Varint(r.b)
	v := d + int64(expected)
	if size <= 0 || v != int64(int32(v)) {
		r.fail()
		return 0
	}
	r.b = r.b[size:]
	return int32(v)
}

// time reads a delta from the predicted time, in units.
func (r *unpacker) time(expected, unit int64) int64 {
	d, size := binary.Varint(r.b)
	n := expected/max(1, unit) + d // overflow makes n negative
	if size <= 0 || n < 0 || unit < 1 || n > math.MaxInt64/unit {
		r.fail()
		return 0
	}
	r.b = r.b[size:]
	return n * unit
}

func (r *unpacker) transitions(m *predictor) sim.Transitions {
	n := r.count()
	var columns [numColumns]unpacker
	for i := range columns {
		columns[i].b = r.raw(r.count())
	}
	if len(columns[colKind].b) != n || len(columns[colWhy].b) != n {
		r.fail()
		return nil
	}
	ts := make(sim.Transitions, n)
	for i := range ts {
		ts[i] = m.read(&columns, r.unit)
		m.learn(ts[i])
	}
	for i := range columns {
		if columns[i].bad || len(columns[i].b) > 0 {
			r.fail()
		}
	}
	return ts
}

func (r *unpacker) replays() (logs []replayLog) {
	for n := r.count(); n > 0 && !r.bad; n-- {
		logs = append(logs, replayLog{r.text(), r.raw(r.count())})
	}
	return logs
}

func (m *predictor) read(columns *[numColumns]unpacker, unit int64) (t sim.Transition) {
	t.Kind = sim.TransitionKind(columns[colKind].raw(1)[0])
	t.Why = sim.Why(columns[colWhy].raw(1)[0])
	t.Job = columns[colJob].difference(m.job(t.Kind))
	t.Time = columns[colTime].time(m.time(t.Kind, t.Job), unit)
	t.Rank = columns[colRank].difference(m.rank(t.Kind, t.Job))
	t.Place = columns[colPlace].difference(m.place(t.Kind, t.Job, t.Rank))
	t.Count = columns[colCount].difference(m.count(t.Job, t.Rank))
	return t
}

// predictor guesses a transition's fields from earlier ones. Its accuracy affects only file size.
type predictor struct {
	last      sim.Transition
	submitted int32               // the last job submitted
	bound     int32               // the node of the last bind
	queue     map[int32]int32     // of each job
	pods      map[int32]int32     // of each job
	node      map[pod]int32       // where each pod was bound last
	started   map[int32]int64     // each job's latest start
	known     map[int32]jobTiming // from earlier runs
}

type pod struct{ job, rank int32 }

// jobTiming is a job's submission time and runtime, which most runs share.
type jobTiming struct{ submit, run int64 }

func newPredictor(known map[int32]jobTiming) *predictor {
	return &predictor{submitted: -1, queue: map[int32]int32{}, pods: map[int32]int32{}, node: map[pod]int32{}, started: map[int32]int64{}, known: known}
}

// time is never negative.
func (m *predictor) time(k sim.TransitionKind, job int32) int64 {
	p := m.known[job]
	switch at := m.started[job]; {
	case k == sim.Submit:
		return max(m.last.Time, p.submit)
	case k == sim.Finish && at <= math.MaxInt64-p.run:
		return max(m.last.Time, at+p.run)
	}
	return m.last.Time
}

func (m *predictor) job(k sim.TransitionKind) int32 {
	if k == sim.Submit {
		return m.submitted + 1
	}
	return m.last.Job
}

func (m *predictor) rank(k sim.TransitionKind, job int32) int32 {
	switch {
	case k != sim.Bind && k != sim.Ready:
		return -1
	case m.last.Kind == k && m.last.Job == job:
		return m.last.Rank + 1
	}
	return 0
}

func (m *predictor) place(k sim.TransitionKind, job, rank int32) int32 {
	switch {
	case k == sim.Bind:
		return m.bound
	case rank >= 0:
		return m.node[pod{job, rank}]
	case k == sim.Submit || k == sim.Admit || k == sim.Requeue:
		return m.queue[job]
	}
	return -1
}

func (m *predictor) count(job, rank int32) int32 {
	if rank >= 0 {
		return 1
	}
	return m.pods[job]
}

func (m *predictor) learn(t sim.Transition) {
	m.last = t
	switch p := m.known[t.Job]; t.Kind {
	case sim.Submit:
		m.submitted = t.Job
		m.queue[t.Job], m.pods[t.Job] = t.Place, t.Count
		m.known[t.Job] = jobTiming{t.Time, p.run}
	case sim.Barrier:
		m.started[t.Job] = t.Time
	case sim.Finish:
		m.known[t.Job] = jobTiming{p.submit, t.Time - m.started[t.Job]}
	case sim.Bind:
		m.bound = t.Place
		m.node[pod{t.Job, t.Rank}] = t.Place
	}
}

// findLog returns the log of a run and verifies its digest.
func findLog(logs []runLog, label string, seed uint64, digest string) (*runLog, error) {
	for i := range logs {
		if t := &logs[i]; t.label == label && t.seed == seed {
			if metrics.HexDigest(study.DigestOf(t.transitions)) != digest {
				return nil, errOutdated
			}
			return t, nil
		}
	}
	return nil, errors.New("missing some runs of the baseline")
}
