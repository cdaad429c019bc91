package duration

import (
	"errors"
	"testing"
	"time"

	"github.com/gangplan/gangplan/workloads"
)

func TestParseAgreesWithGo(t *testing.T) {
	for _, text := range []string{"0", "-0s", "+5s", ".5h", "5.s", "1h30m", "30m1h", "010s", "3µs", "3μs", "1.4ns", "12.3456789012345s"} {
		want, err := time.ParseDuration(text)
		if err != nil {
			t.Fatal(err)
		}
		got, err := Parse(text)
		if err != nil || got != int64(want) {
			t.Errorf("%s: %d, %v; expected %d", text, got, err, want)
		}
	}
}

func TestParseSecondsDaysAndWeeks(t *testing.T) {
	for text, want := range map[string]int64{
		"90": 90e9, "0.5": 5e8, "1w": 604800e9, "1.5d": 129600e9, "1h2d": 49 * 3600e9, "36500d": Max,
		"90 min": 5400e9, "1 hour 30 minutes": 5400e9,
	} {
		got, err := ParseExact(text)
		if err != nil || got != want {
			t.Errorf("%s: %d, %v; expected %d", text, got, err, want)
		}
	}
	if Max != workloads.MaxTime {
		t.Errorf("Max is %d, but the engine's limit is %d", Max, int64(workloads.MaxTime))
	}
}

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]error{"-1": ErrNegative, "36500d1ns": ErrTooLong, "9999w": ErrTooLong, "1.5ns": ErrTooFine} {
		_, err := ParseExact(text)
		if err != want {
			t.Errorf("%s: %v, expected %v", text, err, want)
		}
	}
	for _, text := range []string{"", "-", ".", "s", "1h30", "1h-5m", "1m,30m", "5 5m", "5mo", "1e3", "1.2.3s", "--1s", "1:30"} {
		_, err := Parse(text)
		if _, ok := errors.AsType[*SyntaxError](err); !ok {
			t.Errorf("%q: %v, expected a syntax error", text, err)
		}
	}
}
