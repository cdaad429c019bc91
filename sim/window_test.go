package sim_test

import (
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/sim/quota"
)

func TestWindowRules(t *testing.T) {
	for _, c := range []struct {
		name            string
		jobs            int
		duration, until int64 // s
		given, want     sim.Window
	}{
		{name: "steady", jobs: 101, duration: 10, want: sim.Window{Kind: sim.WindowArrivals, From: 5, To: 105}},
		{name: "too few jobs", jobs: 99, duration: 1, want: sim.Window{Kind: sim.WindowOwn, From: 5, To: 104}},
		{name: "jobs too long", jobs: 101, duration: 11, want: sim.Window{Kind: sim.WindowOwn, From: 5, To: 116}},
		{name: "until", jobs: 101, duration: 10, until: 50, want: sim.Window{Kind: sim.WindowFixed, To: 50}},
		{name: "arrivals stop at until", jobs: 101, duration: 10, until: 50,
			given: sim.Window{Kind: sim.WindowArrivals}, want: sim.Window{Kind: sim.WindowArrivals, From: 5, To: 50}},
		{name: "own", jobs: 101, duration: 10,
			given: sim.Window{Kind: sim.WindowOwn}, want: sim.Window{Kind: sim.WindowOwn, From: 5, To: 115}},
		{name: "from only", jobs: 1, duration: 10,
			given: sim.Window{Kind: sim.WindowFixed, From: 7 * sec}, want: sim.Window{Kind: sim.WindowFixed, From: 7, To: 15}},
		{name: "past the end", jobs: 1, duration: 10,
			given: sim.Window{Kind: sim.WindowFixed, To: 99 * sec}, want: sim.Window{Kind: sim.WindowFixed, To: 99}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := &randomCase{policy: "gang", cfg: sim.Config{Cluster: hosts(8, 8), Queues: []quota.Queue{{Name: "q"}},
				Until: c.until * sec, Window: c.given}}
			c.want.From, c.want.To = c.want.From*sec, c.want.To*sec
			var useful ledger.Uint128
			for i := range c.jobs { // one job a second, and none waits
				j := gang(strconv.Itoa(i), 1, 1, c.duration)
				j.Submit = int64(5+i) * sec
				s.cfg.Jobs = append(s.cfg.Jobs, j)
				useful.AddProduct(1000, uint64(max(0, min(c.want.To, j.Submit+j.Duration)-max(c.want.From, j.Submit))))
			}
			_, r := s.simulate(t)
			if got := r.Window.Accounts[ledger.Useful]; r.Window.Window != c.want || got != useful {
				t.Errorf("window %v with %s useful GPU-s, want %v with %s", r.Window.Window, gpuSeconds(got), c.want, gpuSeconds(useful))
			}
		})
	}
}

// Two windows that cover a run add up to its ledger, and neither changes the run.
func TestAdjacentWindowsAddUp(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := drawCase(t, options{})
		cut := rapid.Int64Range(1, 300).Draw(t, "cut") * sec
		s.cfg.Window = sim.Window{Kind: sim.WindowFixed, From: cut}
		_, after := s.simulate(t)
		s.cfg.Window = sim.Window{Kind: sim.WindowFixed, To: min(cut, after.End)}
		_, before := s.simulate(t)
		if before.Digest != after.Digest {
			t.Fatalf("the window changed the digest")
		}
		for a := range ledger.NumAccounts {
			var want ledger.Uint128
			for m := range before.Books.Models() {
				want.Add(before.Books.Sum(m, a))
			}
			got := before.Window.Accounts[a]
			if got.Add(after.Window.Accounts[a]); got != want {
				t.Errorf("%v: the windows hold %s GPU-s, the run %s", a, gpuSeconds(got), gpuSeconds(want))
			}
		}
	})
}
