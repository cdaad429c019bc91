package study

import (
	"errors"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
)

// runFaulty runs faulty choices and requires an *InternalError.
func runFaulty(t *testing.T, opts Options, choices ...Choice) *InternalError {
	t.Helper()
	outcomes, err := Run(t.Context(), deadlockConfig(t), choices, opts)
	var fault *InternalError
	if !errors.As(err, &fault) || outcomes != nil {
		t.Fatalf("outcomes %v, error %v", outcomes, err)
	}
	return fault
}

// An invariant violation includes the data needed to reproduce it.
func TestBrokenInvariant(t *testing.T) {
	admitTwice := func(tx *sim.Tx) {
		tx.AdmitFree(0)
		tx.Commit()
		tx.AdmitFree(0)
	}
	fault := runFaulty(t, Options{Record: true}, faultyChoice("rogue/x", 2, admitTwice))
	if fault.Label != "rogue/x" || fault.Seed != 7 || fault.Time != 60*sec || fault.What != "admit a job that is not queued" {
		t.Errorf("%+v", fault)
	}
	if fault.Digest == 0 || fault.Digest == sim.NewDigest {
		t.Errorf("digest %x", fault.Digest)
	}
	for _, part := range []string{"rogue/x", "seed 7", "panic_test.go:", "1m into the run", "admit a job"} {
		if !strings.Contains(fault.Error(), part) {
			t.Errorf("%q output lacks %q", fault.Error(), part)
		}
	}
}

// Any other panic is reported with its stack.
func TestAnyPanic(t *testing.T) {
	index := func(*sim.Tx) {
		var none []int
		none[len(none)]++
	}
	for _, record := range []bool{false, true} {
		fault := runFaulty(t, Options{Record: record}, faultyChoice("rogue", 3, index))
		if fault.Time != 120*sec || !strings.Contains(fault.What, "index out of range") || !strings.Contains(string(fault.Stack), "TestAnyPanic") {
			t.Errorf("%+v", fault)
		}
		if known := fault.Digest != 0; known != record {
			t.Errorf("digest %x with recording %v", fault.Digest, record)
		}
	}
}

// No line of a user's is on the stack, so the bug is gangplan's.
func TestOwnBugNamesNoSource(t *testing.T) {
	fault := runFaulty(t, Options{}, Choice{Label: "none", New: func() sim.Policy { return sim.Policy{} }})
	if fault.Source != "" || !strings.Contains(fault.Error(), "seed 7, at 0 ns") {
		t.Errorf("%+v", fault)
	}
}

func TestPanicOfAConstructor(t *testing.T) {
	c := Choice{Label: "none", New: func() sim.Policy { panic("no such parameter") }}
	if fault := runFaulty(t, Options{}, c); fault.What != "no such parameter" || fault.Time != 0 {
		t.Errorf("%+v", fault)
	}
}

// The first failing choice in order is reported, regardless of timing.
func TestFirstFailureIsReported(t *testing.T) {
	fail := func(what string) func(*sim.Tx) { return func(*sim.Tx) { panic(what) } }
	for range 20 {
		choices := append(choose(t, three...), faultyChoice("late", 3, fail("late")), faultyChoice("early", 1, fail("early")))
		if fault := runFaulty(t, Options{}, choices...); fault.Label != "late" {
			t.Fatalf("reported %s", fault.Label)
		}
	}
}

func TestGuard(t *testing.T) {
	err := Guard("rogue", 9, func() error { panic("two and two are five") })
	fault, ok := errors.AsType[*InternalError](err)
	if !ok || fault.Label != "rogue" || fault.Seed != 9 || fault.What != "two and two are five" || !strings.Contains(string(fault.Stack), "TestGuard") {
		t.Errorf("%+v", err)
	}
	if plain := errors.New("bad input"); Guard("rogue", 9, func() error { return plain }) != plain || Guard("rogue", 9, func() error { return nil }) != nil {
		t.Error("an error that is none of a panic is another")
	}
}
