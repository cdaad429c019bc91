package size

import (
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
)

// searchOn describes a search on some cores. Each value takes a second of the test's virtual clock.
type searchOn struct {
	answer   string // as JSON, or the error
	counted  int    // the values that the answer has
	built    []int
	inFlight int // the most values at once
	rounds   int
}

func observe(t *testing.T, cores int, q *Question) (seen searchOn) {
	t.Helper()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(cores))
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		own, inFlight, start := *q, 0, time.Now()
		own.Build = func(i int) (*scenario.Scenario, error) {
			mu.Lock()
			inFlight++
			seen.built, seen.inFlight = append(seen.built, i), max(seen.inFlight, inFlight)
			mu.Unlock()
			time.Sleep(time.Second)
			mu.Lock()
			inFlight--
			mu.Unlock()
			return q.Build(i)
		}
		a, err := Find(t.Context(), &own)
		if err == nil {
			seen.counted = len(a.Policies[0].Curve)
		}
		text, _ := json.Marshal(a)
		seen.answer, seen.rounds = fmt.Sprint(string(text), err), int(time.Since(start)/time.Second)
		if inFlight > 0 {
			t.Errorf("%d values are in flight after the search", inFlight)
		}
	})
	return seen
}

func TestSpareCoresShortenASearchAndChangeNothing(t *testing.T) {
	bisection := askOf(t, parse(t, fortyJobs), []string{"nodes=1..200"}, "wait.max_seconds<=1m")
	bisection.Bisect = true
	uneven := fake(t, 500, func(i int) bool { return i >= 100 && i != 101 || i == 80 })
	for name, q := range map[string]*Question{"bisection": bisection, "scan": uneven} {
		two, many := observe(t, 2, q), observe(t, 16, q)
		if many.answer != two.answer || many.counted != two.counted {
			t.Errorf("%s: on 16 cores %d runs give\n%s\non two, %d give\n%s", name, many.counted, many.answer, two.counted, two.answer)
		}
		if extra := len(two.built) - 1 - two.counted; extra != 0 { // Find builds the first value once more
			t.Errorf("%s: two cores evaluate %d values that are not reported", name, extra)
		}
		if many.inFlight != 16 || many.rounds >= two.rounds {
			t.Errorf("%s: 16 cores have %d values in flight, and take %d rounds against %d", name, many.inFlight, many.rounds, two.rounds)
		}
	}
}

func TestOnlyAValueThatIsAskedForCanFail(t *testing.T) {
	q := fake(t, 500, func(i int) bool { return i >= 100 })
	sound, build := observe(t, 1, q), q.Build
	failAt := func(fails func(i int) bool) {
		q.Build = func(i int) (*scenario.Scenario, error) {
			if fails(i) {
				return nil, errors.New(fmt.Sprint("value ", i))
			}
			return build(i)
		}
	}
	failAt(func(i int) bool { return !slices.Contains(sound.built, i) })
	if got := observe(t, 16, q); got.answer != sound.answer {
		t.Errorf("a speculation changed the answer to %s", got.answer)
	}
	failAt(func(i int) bool { return i > 95 && i < 120 })
	if got, want := observe(t, 16, q).answer, observe(t, 1, q).answer; got != want || want == sound.answer {
		t.Errorf("got %s, want %s", got, want)
	}
}
