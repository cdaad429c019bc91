package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
)

// WindowKind is the rule that sets the measurement window of a run.
type WindowKind uint8

// The rules. None depends on another run, so a run has the same figures alone and in a comparison.
const (
	// WindowAuto is 0 to Config.Until if that is set, else WindowArrivals for a steady stream of
	// jobs, else WindowOwn.
	WindowAuto     WindowKind = iota
	WindowArrivals            // first to last submission
	WindowOwn                 // first submission to the run's own end
	WindowFixed               // Window.From to Window.To
)

// String returns the name of the rule in scenarios and results.
func (k WindowKind) String() string { return [...]string{"auto", "arrivals", "own", "fixed"}[k] }

// Window is the period that the headline figures cover. It changes no decision and no digest.
type Window struct {
	Kind WindowKind
	// From and To are ns from the start of the scenario. In a Config only WindowFixed reads
	// them, and a To of 0 stands for the run's own end. A window never reaches past Config.Until.
	From, To int64
}

// WindowTotals is the ledger inside the measurement window, over all GPU models, in
// milli-GPU x ns. A run that ends inside the window is extended to the window's end.
type WindowTotals struct {
	Window   // resolved: Kind is not WindowAuto
	Accounts [ledger.NumAccounts]ledger.Uint128
	Reserved ledger.Uint128 // quota reserved for pods that are not bound
	Stalls   Stalls
}

// A stream of jobs is steady if it has steadyJobs and lasts steadyDurations median durations.
// In a shorter one most of the work is done after the last submission.
const steadyJobs, steadyDurations = 100, 10

// WindowRule returns the kind of window that a run will have, which is never WindowAuto.
func (c *Config) WindowRule() WindowKind { return resolveWindow(c).Kind }

// resolveWindow applies the rule. To is Never for a window that ends with the run.
func resolveWindow(cfg *Config) Window {
	w := cfg.Window
	first, last, steady := arrivals(cfg)
	switch {
	case w.Kind == WindowFixed:
		if w.To == 0 {
			w.To = Never
		}
	case w.Kind == WindowAuto && cfg.Until > 0:
		w = Window{WindowFixed, 0, cfg.Until}
	case w.Kind == WindowArrivals, w.Kind == WindowAuto && steady && !cfg.Feedback: // with feedback the last submission moves
		w = Window{WindowArrivals, first, last}
	default:
		w = Window{WindowOwn, first, Never}
	}
	if cfg.Until > 0 {
		w.To = min(w.To, cfg.Until)
	}
	w.From = min(w.From, w.To)
	return w
}

// arrivals returns the first and last submission of sorted jobs, and whether they are steady.
func arrivals(cfg *Config) (first, last int64, steady bool) {
	jobs := cfg.NumJobs()
	if jobs == 0 {
		return 0, 0, false
	}
	first, last = cfg.submit(0), cfg.submit(jobs-1)
	short := 0 // the nearest-rank median is short exactly if half of the jobs are
	for j := range jobs {
		if _, duration := cfg.times(j); work(cfg.Template(j), duration) <= (last-first)/steadyDurations {
			short++
		}
	}
	return first, last, last > first && jobs >= steadyJobs && 2*short >= jobs
}

// windowMeter accumulates the totals of the window. An account that GPUs stand in is the
// difference of two readings. Running time is settled later, so stretches are split at the
// window's edges and those between the edges are added when they are settled.
type windowMeter struct {
	Window
	passed   int // edges that the clock has reached
	readings [2]ledgerReading
	spent    ledger.Spent
	useful   []ledger.Uint128 // that part of spent by GPU model; nil unless there are several
	stalls   Stalls
}

func newWindowMeter(cfg *Config) windowMeter {
	w := windowMeter{Window: resolveWindow(cfg)}
	site := cfg.Site()
	if site.HasSeveralModels() {
		w.useful = make([]ledger.Uint128, len(cfg.Cluster.Models))
	}
	return w
}

// ledgerReading holds the cumulative sums at one time.
type ledgerReading struct {
	accounts    [ledger.NumAccounts]ledger.Uint128
	reserved    ledger.Uint128
	unavailable []ledger.Sums // see Result.Unavailable
}

func (w *windowMeter) edges() [2]int64 { return [2]int64{w.From, w.To} }

func (w *windowMeter) contains(s *ledger.Stretch) bool { return w.From <= s.From && s.From < w.To }

// has reports whether an instant is in the window, which includes both of its ends.
func (w *windowMeter) has(t int64) bool { return w.From <= t && t <= w.To }

// overlap returns the ns of a period that are in the window.
func (w *windowMeter) overlap(from, to int64) int64 { return max(0, min(to, w.To)-max(from, w.From)) }

// passWindowEdges stops the clock at every edge of the window before t.
func (e *Engine) passWindowEdges(t int64) {
	w := &e.window
	for edges := w.edges(); w.passed < len(edges) && edges[w.passed] < t; w.passed++ {
		e.moveClock(edges[w.passed])
		w.readings[w.passed] = e.readLedger(e.now)
		e.readBorrowed(w.passed)
		for _, j := range e.active {
			jb := &e.jobs[j]
			if jb.advance(e.now); jb.running && jb.wall > 0 {
				jb.parts = e.closeParts(j, jb.parts)
			}
		}
	}
}

// readLedger returns the sums at t, which is now or, once the run has ended, later.
func (e *Engine) readLedger(t int64) ledgerReading {
	r := ledgerReading{reserved: e.unusedQuota.sum}
	after := uint64(t - e.now)
	r.reserved.AddProduct(uint64(e.reservedAfterEnd()), after)
	for m := range e.ledger.Models() {
		rates := e.ledger.Rates(m).AfterEnd()
		for a := range ledger.NumAccounts {
			if !a.Settled() {
				r.accounts[a].Add(e.ledger.Sum(m, a))
			}
			r.accounts[a].AddProduct(uint64(rates[a]), after)
		}
		var sums ledger.Sums
		for _, a := range append([]ledger.Account{ledger.Down, ledger.Absent}, ledger.Withheld()...) {
			sums[a] = e.ledger.Sum(m, a)
			sums[a].AddProduct(uint64(e.ledger.Rate(m, a)), after)
		}
		r.unavailable = append(r.unavailable, sums)
	}
	return r
}

// unavailable returns Result.Unavailable once both edges have been read.
func (w *windowMeter) unavailable() []ledger.Sums {
	sums := slices.Clone(w.readings[1].unavailable)
	for m := range sums {
		for a := range sums[m] {
			sums[m][a].Sub(w.readings[0].unavailable[m][a])
		}
	}
	return sums
}

// closeWindow returns the totals once the clock is at the run's own end and all time is settled.
func (e *Engine) closeWindow() WindowTotals {
	w := &e.window
	if w.To == Never {
		w.To = max(w.From, e.now)
	}
	for i, edge := range w.edges() {
		if edge >= e.now {
			w.readings[i] = e.readLedger(edge)
		}
	}
	from, to := &w.readings[0], &w.readings[1]
	t := WindowTotals{Window: w.Window, Accounts: to.accounts, Reserved: to.reserved, Stalls: w.stalls}
	t.Reserved.Sub(from.reserved)
	for a := range t.Accounts {
		t.Accounts[a].Sub(from.accounts[a])
	}
	t.Accounts[ledger.Useful].Add(w.spent.Useful)
	t.Accounts[ledger.Lost].Add(w.spent.Lost)
	t.Accounts[ledger.StallLocality].Add(w.spent.StallLocality)
	contention := ledger.StallContention
	if int64(w.spent.StallContention.Hi) < 0 { // a nanosecond carried over an edge, see ledger.Stretch
		contention = ledger.StallLocality
	}
	t.Accounts[contention].Add(w.spent.StallContention)
	e.must(t.balanced(e.cfg.Cluster.GPUsByModel(), w.unavailable()), "the accounts of the window do not sum to capacity x time")
	return t
}

func (t *WindowTotals) balanced(capacity []int64, unavailable []ledger.Sums) bool {
	var got, want ledger.Uint128
	for m := range unavailable {
		for _, sum := range unavailable[m][ledger.Cordoned:] {
			got.Add(sum)
		}
	}
	for _, sum := range t.Accounts {
		got.Add(sum)
	}
	for _, milli := range capacity {
		want.AddProduct(uint64(milli), uint64(t.To-t.From))
	}
	return got == want
}
