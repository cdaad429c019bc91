package check

import (
	"bytes"
	"math"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// drawTransitions generates arbitrary transitions that defeat the predictor.
func drawTransitions(t *rapid.T) sim.Transitions {
	small := rapid.OneOf(rapid.Int32Range(-1, 5), rapid.Int32())
	var ts sim.Transitions
	at := int64(0)
	for range rapid.IntRange(0, 40).Draw(t, "n") {
		at += rapid.OneOf(rapid.Just(int64(0)), rapid.Int64Range(0, 1<<50)).Draw(t, "dt")
		ts = append(ts, sim.Transition{Time: at, Kind: sim.TransitionKind(rapid.IntRange(1, 11).Draw(t, "kind")), Job: small.Draw(t, "job"),
			Rank: small.Draw(t, "rank"), Place: small.Draw(t, "place"), Count: small.Draw(t, "count"), Why: sim.Why(rapid.Byte().Draw(t, "why"))})
	}
	return ts
}

// Packing round-trips and is deterministic.
func TestLogsRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		logs := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) runLog {
			return runLog{rapid.String().Draw(t, "label"), rapid.Uint64().Draw(t, "seed"), drawTransitions(t), nil}
		}), 0, 3).Draw(t, "logs")
		file := packLogs(logs)
		got, err := unpackLogs(file)
		if err != nil || len(got) != len(logs) {
			t.Fatalf("%d logs of %d, %v", len(got), len(logs), err)
		}
		for i := range got {
			same := len(got[i].transitions) == len(logs[i].transitions)
			for k := range got[i].transitions {
				same = same && got[i].transitions[k] == logs[i].transitions[k]
			}
			if !same || got[i].label != logs[i].label || got[i].seed != logs[i].seed || study.DigestOf(got[i].transitions) != study.DigestOf(logs[i].transitions) {
				t.Fatalf("%+v was packed, %+v unpacked", logs[i], got[i])
			}
		}
		if !bytes.Equal(packLogs(got), file) {
			t.Fatal("packed twice, two files")
		}
	})
}

func TestExtremeTransitions(t *testing.T) {
	ts := sim.Transitions{
		{Time: 0, Kind: 255, Job: math.MinInt32, Rank: math.MaxInt32, Place: math.MinInt32, Count: math.MaxInt32, Why: 255},
		{Time: math.MaxInt64, Kind: sim.Bind, Job: math.MaxInt32, Rank: math.MinInt32, Place: math.MaxInt32, Count: math.MinInt32},
	}
	got, err := unpackLogs(packLogs([]runLog{{"x", math.MaxUint64, ts, nil}}))
	if err != nil || !reflect.DeepEqual(got[0].transitions, ts) || got[0].seed != math.MaxUint64 {
		t.Errorf("%+v, %v", got, err)
	}
}

// Damage gives an error, never a panic. The payload is damaged too, to get past gzip's checksum.
func TestDamagedLogs(t *testing.T) {
	file := packLogs([]runLog{{"gang", 1, drawTransitionsOnce(t), []replayLog{{"digest", []byte{0, 1, 2}}}}})
	for n := range file {
		if _, err := unpackLogs(file[:n]); err == nil {
			t.Errorf("%d of %d bytes are enough", n, len(file))
		}
	}
	if _, err := unpackLogs([]byte("transitions: []\n")); err != errDamaged {
		t.Errorf("a file of something else: %v", err)
	}
	inside := unzip(t, file)
	for i := range inside {
		for _, b := range []byte{0, 1, 0x7f, 0x80, 0xff} {
			damaged := bytes.Clone(inside)
			damaged[i] = b
			if got, err := unpackLogs(zip(damaged)); err == nil && len(got) > 1<<20 {
				t.Errorf("byte %d as %d: %d logs", i, b, len(got))
			}
		}
		if _, err := unpackLogs(zip(inside[:i])); err == nil {
			t.Errorf("%d of %d bytes are enough", i, len(inside))
		}
	}
	foreign := bytes.Clone(inside)
	foreign[len(recordMagic)-2] = '3'
	if _, err := unpackLogs(zip(foreign)); err != errForeign {
		t.Errorf("the next format: %v", err)
	}
}

func FuzzTapes(f *testing.F) {
	f.Add([]byte(recordMagic))
	f.Add([]byte(recordMagic + "\x01\x01a\x01\x01\x01\x01\x01\x01\x00\x01\x00\x01\x00\x01\x00\x01\x00\x01\x00"))
	f.Fuzz(func(t *testing.T, inside []byte) {
		logs, err := unpackLogs(zip(inside))
		if err != nil {
			return
		}
		again, err := unpackLogs(packLogs(logs))
		if err != nil || !reflect.DeepEqual(again, logs) {
			t.Errorf("%v, %+v became %+v", err, logs, again)
		}
	})
}
