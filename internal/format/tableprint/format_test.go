package tableprint

import (
	"encoding/json"
	"math"
	"slices"
	"testing"

	"pgregory.net/rapid"

	_ "github.com/gangplan/gangplan/internal/dev/seeded"
)

func TestDuration(t *testing.T) {
	for _, c := range []struct {
		seconds float64
		want    string
	}{
		{0, "0s"}, {0.0001, "0s"}, {0.012, "12ms"}, {0.9996, "1s"}, {1.5, "1.5s"}, {1.04, "1s"}, {9.94, "9.9s"},
		{9.9999, "10s"}, {10, "10s"}, {42.4, "42s"}, {59.6, "1m"}, {60, "1m"}, {320, "5m20s"}, {3599.6, "1h"},
		{3600, "1h"}, {8000, "2h13m"}, {7 * 3600, "7h"}, {86_399, "1d"}, {100_000, "1d4h"}, {86_400 * 30, "30d"}, {-90, "-1m30s"},
	} {
		if got := Duration(c.seconds); got != c.want {
			t.Errorf("%v s is %s, want %s", c.seconds, got, c.want)
		}
	}
}

func TestDecimal(t *testing.T) {
	for v, want := range map[float64]string{0: "0", 1234.5: "1,234.5", 0.00004: "0", 100: "100", 2.0 / 3: "0.6667"} {
		if got := Decimal(v); got != want {
			t.Errorf("%v is %s, want %s", v, got, want)
		}
	}
}

func TestPercent(t *testing.T) {
	if got := Percent(1, 3); got != "33.3%" {
		t.Errorf("a third is %s", got)
	}
	if got := Percent(1, 0); got != None {
		t.Errorf("a share of nothing is %s", got)
	}
}

func TestWrap(t *testing.T) {
	got := Wrap("  gangs – or pods – hold a-very-long-name ", 10)
	if want := []string{"gangs – or", "pods –", "hold", "a-very-long-name"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
	if got := Wrap("", 10); got != nil {
		t.Errorf("nothing wraps to %q", got)
	}
}

// A formatted duration is accurate to its last digit.
func TestDurationIsClose(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		seconds := rapid.Float64Range(0, 1e8).Draw(t, "seconds")
		text := Duration(seconds)
		back := 0.0
		for rest := text; rest != ""; {
			n := slices.IndexFunc([]rune(rest), func(r rune) bool { return r >= 'a' && r <= 'z' })
			var v float64
			if err := json.Unmarshal([]byte(rest[:n]), &v); err != nil {
				t.Fatalf("%q: %v", text, err)
			}
			unit := rest[n : n+1]
			rest = rest[n+1:]
			if unit == "m" && rest == "s" {
				unit, rest = "ms", ""
			}
			back += v * map[string]float64{"d": 86_400, "h": 3600, "m": 60, "s": 1, "ms": 0.001}[unit]
		}
		allowed := map[bool]float64{true: 0.0005, false: 0.05}[seconds < 1]
		switch {
		case seconds >= 86_400-30:
			allowed = 1800
		case seconds >= 3600-1:
			allowed = 30
		case seconds >= 10:
			allowed = 0.5
		}
		if math.Abs(back-seconds) > allowed+1e-9 {
			t.Fatalf("%v s is formatted as %s", seconds, text)
		}
	})
}

func TestWideLettersTakeTwoColumns(t *testing.T) {
	if got, want := Wrap("语言 语音 视觉", 9), []string{"语言 语音", "视觉"}; !slices.Equal(got, want) {
		t.Errorf("Wrap = %q, want %q", got, want)
	}
	for width, want := range map[int]string{5: "语言\n模型", 1: "语\n言\n模\n型"} {
		if got := WrapCell("语言模型", width); got != want {
			t.Errorf("WrapCell to %d = %q, want %q", width, got, want)
		}
	}
}
