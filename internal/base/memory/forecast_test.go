package memory

import (
	"strings"
	"testing"
)

const fileObjects = 1 << 20

// readFile forecasts a file in a room of 1 GiB, with the live data that a function gives for the
// objects so far. It returns how many were read, and the number of garbage collections.
func readFile(live func(objects int64) int64, share func(objects int64) float64) (read int64, collections int, err error) {
	c := newClaims(func() usage { return usage{room{bytes: 1 << 30, bound: "a test"}, live(read), live(read)} })
	c.collect = func() { collections++ }
	var f Forecast
	for err == nil && read < fileObjects {
		read++
		err = f.add(c, share(read))
	}
	return read, collections, err
}

func evenly(objects int64) float64 { return float64(objects) / fileObjects }

func TestAFileThatCannotFitIsRefusedEarly(t *testing.T) {
	read, _, err := readFile(func(objects int64) int64 { return 2048 * objects }, evenly)
	// 2 GiB are live at the end: 2 x 1.15 x 1.75 / 0.85.
	if err == nil || !strings.Contains(err.Error(), "it needs about 4.7 GiB, more than the 1.0 GiB") {
		t.Errorf("the error is %v", err)
	}
	if read > fileObjects/7 {
		t.Errorf("%d objects were read first", read)
	}
}

func TestAFileThatFitsIsNotRefused(t *testing.T) {
	for name, live := range map[string]func(objects int64) int64{
		"steady growth":        func(objects int64) int64 { return 700 * objects },
		"new objects at first": func(objects int64) int64 { return 40<<20 + 2048*min(objects, 90_000) },
		"a list that grows once": func(objects int64) int64 {
			return 40<<20 + 100*objects + min(1, objects/5000)*(400<<20)
		},
	} {
		if _, _, err := readFile(live, evenly); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAFileOfUnknownSizeIsNotExtrapolated(t *testing.T) {
	_, _, err := readFile(func(objects int64) int64 { return 700 * objects }, func(int64) float64 { return 0 })
	if err != nil {
		t.Error(err)
	}
}

func TestASmallHeapIsNotCollected(t *testing.T) {
	if _, collections, _ := readFile(func(objects int64) int64 { return objects }, evenly); collections != 0 {
		t.Errorf("%d collections", collections)
	}
}

func TestWhatIsLoadedCountsAgainstTheNextInput(t *testing.T) {
	c, now := fixed()
	now.live, now.heap = 500, 500
	if c.checkInput("it", 400, 400) == nil {
		t.Error("an input is accepted that does not fit beside the last")
	}
	c.collect = func() { now.live = 100 }
	if err := c.checkInput("it", 400, 400); err != nil {
		t.Errorf("garbage counts against an input: %v", err)
	}
}
