package kube

import (
	"bytes"
	"io"
	"strings"
	"testing"
	"time"
)

// historyOfFolder takes dumps one after another, and returns those that have to stay.
func historyOfFolder(t *testing.T, dumps ...Source) (kept []Source) {
	t.Helper()
	current := dumps[0]
	for _, next := range dumps[1:] {
		s, err := Succeed(current, next, false)
		if err != nil {
			t.Fatal(err)
		}
		if s.LosesHistory {
			kept = append(kept, current)
		}
		current = func(add func(string, io.Reader) error) error {
			if err := next(add); err != nil {
				return err
			}
			return add("times.json", bytes.NewReader(s.Times))
		}
	}
	return append([]Source{current}, kept...) // as the names of the folders sort
}

func TestReplacedDumpsLeaveNoGap(t *testing.T) {
	running, later := batchJob("a", "1", 0, none, 1, ""), batchJob("b", "2", 130, 140, 1, "")
	kept := historyOfFolder(t, dumpAt(30, running), dumpAt(60, running), dumpAt(120), dumpAt(180, later), dumpAt(240, later))
	if len(kept) != 2 {
		t.Fatalf("%d dumps stay, want 2", len(kept))
	}
	all := mustMerge(t, dumpAt(30, running), dumpAt(60, running), dumpAt(120), dumpAt(180, later), dumpAt(240, later))
	d := mustMerge(t, kept...)
	if d.expiry.longestGap != time.Hour || !d.expiry.firstDump.Equal(all.expiry.firstDump) || len(d.Ignored) != len(all.Ignored) {
		t.Errorf("the dumps begin at %v, lie %v apart, and have the unknown kinds %v", d.expiry.firstDump, d.expiry.longestGap, d.Ignored)
	}
	want, _ := historyOf(t, all)
	if got, _ := historyOf(t, d); got != want {
		t.Errorf("history = %q, want %q", got, want)
	}
}

func TestTheNextDumpIsTheLatestWhateverItsTimes(t *testing.T) {
	shrunk := func(add func(string, io.Reader) error) error { return add("f", strings.NewReader(nodeAt(60, 4))) }
	d := mustMerge(t, historyOfFolder(t, dumpAt(60, batchJob("a", "1", 0, 63, 1, "")), shrunk, shrunk)...)
	if d.gpuCapacity() != 4000 {
		t.Errorf("the nodes have %d milli-GPUs, want the 4000 of the last dump", d.gpuCapacity())
	}
}
