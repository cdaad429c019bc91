package coverage

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func march(day int) time.Time { return time.Date(2026, 3, day, 0, 0, 0, 0, time.UTC) }

func parse(t *testing.T, parts ...Coverage) Coverage {
	t.Helper()
	var text string
	for _, part := range parts {
		text += part.Lines()
	}
	c, err := Parse(strings.Split(strings.TrimSpace(text), "\n"))
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestLinesAreReadBack(t *testing.T) {
	want := Coverage{From: march(1), To: march(9), Holes: []Hole{{OtherUsers, "the jobs of others: ask, or wait"}}}
	if got := parse(t, want); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	got := parse(t, Coverage{Holes: []Hole{{Jobs, "a \"b\"\nc"}}})
	if got.Holes[0].Detail != "a 'b' c" {
		t.Errorf("got %v", got)
	}
}

func TestJoinedPeriods(t *testing.T) {
	c := parse(t, Coverage{From: march(5), To: march(9)}, Coverage{From: march(1), To: march(5)})
	if !c.From.Equal(march(1)) || !c.To.Equal(march(9)) || c.Holes != nil {
		t.Errorf("adjacent periods give %v", c)
	}
	c = parse(t, Coverage{From: march(1), To: march(3)}, Coverage{From: march(5), To: march(9)})
	if !c.Lacks(Period) {
		t.Errorf("a gap gives %v", c)
	}
}

func TestBadLines(t *testing.T) {
	for _, line := range []string{"# gangplan lacks joy: x", "# gangplan covers: soon to later",
		"# gangplan covers: 2026-03-02T00:00:00Z to 2026-03-01T00:00:00Z"} {
		if _, err := Parse([]string{line}); err == nil {
			t.Errorf("%q was accepted", line)
		}
	}
}

func TestTheWeightOfEachHole(t *testing.T) {
	for _, kind := range Kinds {
		want := notice.MayChange
		if kind == Log || kind == OtherUsers || kind == GPUs || kind == Load {
			want = notice.StopsAnswer
		} else if kind == Uncounted {
			want = notice.MayReverse
		}
		n := Hole{kind, "something"}.Note()
		if n.Weight != want || !n.FailsStrict() {
			t.Errorf("%s: got %+v, want weight %d and a failure of --strict", kind, n, want)
		}
	}
}

func TestAConvertedLogKeepsItsPendingJobs(t *testing.T) {
	read, err := Parse(CellLines(Coverage{Pending: 133}.Cell()))
	if err != nil || read.Pending != 133 {
		t.Errorf("pending = %d with error %v, want 133", read.Pending, err)
	}
}
