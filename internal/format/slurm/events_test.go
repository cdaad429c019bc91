package slurm

import (
	"strings"
	"testing"
)

func TestKindOfEvent(t *testing.T) {
	for want, states := range map[EventKind][]string{
		Outage:      {"DOWN", "DOWN*", "DOWN+DRAIN", "DOWN+POWERED_DOWN", "MAINT", "Power supply failed", "Degraded link", ""},
		Drain:       {"DRAIN", "DRAIN~", "drng", "IDLE+DRAIN+DEGRADED"},
		PowerSaving: {"POWER", "POWERED_DOWN", "IDLE+POWERED_DOWN", "idle~", "powering_up"},
		Future:      {"FUTURE", "FUTR"},
		Degraded:    {"DEG", "DEGRADED", "IDLE+DEGRADED", "MIXED+DEGRADED+PLANNED"},
	} {
		for _, state := range states {
			if got := KindOfEvent(state); got != want {
				t.Errorf("KindOfEvent(%q) = %d, want %d", state, got, want)
			}
		}
	}
}

func TestTheReasonOfADrainedGPUIsNeitherReadNorShared(t *testing.T) {
	const drained = "DrainedTRES=gres/gpu(IDX:3)(secret #4 (secret) secret=1 Gres=gpu:1),cpu(IDX:0-1)(secret)"
	fields := []string{"NodeName=g1", "CPUAlloc=0 CPUTot=8", "State=IDLE+DEGRADED", "LaterTRES=secret PreemptNote=secret LaterMode=secret",
		drained, "CurrentWatts=0", "Gres=gpu:8"}
	for _, separator := range []string{"\n   ", " "} {
		original := []byte(strings.Join(fields, separator) + "\n")
		anonymous, err := new(Anonymizer).File("n", original, false)
		if err != nil || strings.Contains(string(anonymous), "secret") {
			t.Errorf("the copy is %q, with the error %v", anonymous, err)
		}

		for _, data := range [][]byte{original, anonymous} {
			records, err := parseFile("n", data)
			if err != nil || len(records) != 1 || records[0].get("gres") != "gpu:8" || records[0].get("secret") != "" {
				t.Errorf("%q gives %+v, with the error %v", data, records, err)
			}
		}
	}

	if unknown := (&Node{state: "IDLE+DEGRADED"}).unknownStates(); unknown != nil {
		t.Errorf("unknown states = %q", unknown)
	}
}
