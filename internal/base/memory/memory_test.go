package memory

import (
	"strings"
	"testing"
	"testing/synctest"
)

// fixed returns claims on a room of 1,000 bytes, and the measurement that they see.
func fixed() (*claims, *usage) {
	now := &usage{room: room{bytes: 1000, bound: "a test"}}
	return newClaims(func() usage { return *now }), now
}

// startsAfter requires that a run waits until a claim is released, and returns the run's claim.
func startsAfter(t *testing.T, need Need, other *Claim) *Claim {
	t.Helper()
	started := make(chan *Claim, 1)
	go func() { started <- other.of.reserve(need) }()
	synctest.Wait()
	if len(started) > 0 {
		t.Error("the run did not wait")
	}
	other.Release()
	return <-started
}

func TestRunsStartWhileTheyFit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := fixed()
		first, second := c.reserve(Need{Expected: 300}), c.reserve(Need{Expected: 300})
		third := startsAfter(t, Need{Expected: 300}, first)
		second.Release()
		startsAfter(t, Need{Expected: 5000}, third) // alone, any run starts
	})
}

func TestOneRunYieldsAndFewerGoOn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, now := fixed()
		first, second := c.reserve(Need{}), c.reserve(Need{})
		if first.MustYield() {
			t.Error("a run yields with an empty heap")
		}
		now.live = 900
		if !second.MustYield() || first.MustYield() {
			t.Error("exactly one run must yield")
		}
		if err := c.check(); err != nil {
			t.Errorf("while a run yields: %v", err)
		}
		second.Release()
		if first.MustYield() || c.check() == nil {
			t.Error("a single run must fail instead of yielding")
		}
		startsAfter(t, Need{}, first)
	})
}

// The amount in the error is a value for the same limit, under which the run fits.
func TestErrorNamesASufficientLimit(t *testing.T) {
	now := usage{room: room{bytes: 6 << 30, bound: "ulimit -v", reserved: 2 << 30, holes: 0.25}, live: 3 << 30}
	c := newClaims(func() usage { return now })
	c.reserve(Need{Label: "per-pod", Worst: 3 << 30})
	const want = "per-pod needs more than the 6.0 GiB that the process has (ulimit -v), and about 6.7 GiB"
	if err := c.check(); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v", err)
	}
	now.bytes = 68 << 30 / 10
	if err := c.check(); err != nil {
		t.Errorf("under 6.8 GiB: %v", err)
	}
}

func TestOnlyARunThatCannotFitIsRefusedAtOnce(t *testing.T) {
	c, _ := fixed()
	if err := c.checkLeast(Need{Least: 850, Expected: 5000}); err != nil {
		t.Errorf("a run that may fit is refused: %v", err)
	}
	err := c.checkLeast(Need{Label: "gang", Least: 851, Worst: 85 << 20})
	if err == nil || !strings.Contains(err.Error(), "gang needs more than") || !strings.Contains(err.Error(), "about 100 MiB") {
		t.Errorf("a run that cannot fit gives %v", err)
	}
}

func TestErrorWhileLoadingNamesTheNeedOfTheDocument(t *testing.T) {
	c, now := fixed()
	c.noteInput(9_100_000)
	c.noteInput(650)
	now.live = now.bytes
	if err := c.check(); err == nil || !strings.Contains(err.Error(), "and about 10 MiB for its largest file") {
		t.Errorf("the error is %v", err)
	}
}

func TestOnlyAnInputThatCannotFitIsRefusedAtOnce(t *testing.T) {
	c, _ := fixed()
	if err := c.checkInput("it", 850, 5000); err != nil {
		t.Errorf("an input that may fit is refused: %v", err)
	}
	if err := c.checkInput("it", 851, 85<<20); err == nil || !strings.Contains(err.Error(), "it needs about 100 MiB") {
		t.Errorf("an input that cannot fit gives %v", err)
	}
}

func TestErrorSaysHowLittleOfTheAddressesIsLeft(t *testing.T) {
	r := room{bytes: 1500 << 20, bound: "ulimit -v", reserved: 1300 << 20}
	if got := r.exceeded(); !strings.Contains(got, "reserves all but 200 MiB") {
		t.Error(got)
	}
}
