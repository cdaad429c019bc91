package memory

import (
	"fmt"
	"runtime"
	"slices"
	"sync"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// Need is the estimated memory of a run.
type Need struct {
	Label    string // of the run, for messages
	Least    int64  // bytes that it takes under any policy
	Expected int64  // bytes if no backlog builds up
	Worst    int64  // bytes if all jobs wait at once

}

// Claim stands for a run in progress.
type Claim struct {
	need Need
	of   *claims
}

// claims holds the runs in progress.
type claims struct {
	measure func() usage // nil: nothing is limited
	collect func()       // runs the garbage collector, after which measure is up to date

	turn     sync.Mutex // held by the run that starts next, so that small runs cannot starve it
	mu       sync.Mutex
	released *sync.Cond
	running  []*Claim
	atOnce   int    // the most runs that may go on side by side; 0 until one has yielded
	yielding *Claim // its memory is about to be freed
	input    int64  // estimated bytes of the largest one that was loaded
}

var process = newClaims(nil)

func newClaims(measure func() usage) *claims {
	c := &claims{measure: measure, collect: runtime.GC}
	c.released = sync.NewCond(&c.mu)
	return c
}

// NoteInput takes the estimated bytes that loading a file needs, so that an error can name them.
func NoteInput(bytes int64) { process.noteInput(bytes) }

func (c *claims) noteInput(bytes int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.input = max(c.input, bytes)
}

// CheckInput returns an error if something that takes at least some bytes cannot fit beside the
// inputs that are loaded. The error begins with what, and names the memory in which the expected
// bytes would fit.
func CheckInput(what string, least, expected int64) error {
	return process.checkInput(what, least, expected)
}

func (c *claims) checkInput(what string, least, expected int64) error {
	if c.measure == nil {
		return nil
	}
	now, loaded := c.measure(), int64(0)
	mayNotFit := now.heap+least > now.share(liveUpTo)
	if mayNotFit && !c.hasRuns() { // a run can yield its memory
		c.collect()
		loaded = c.measure().live
	}
	if loaded+least <= now.share(liveUpTo) {
		return nil
	}
	return now.refusal(what, loaded+expected)
}

// refusal is the error for an input that is expected to take some bytes of live data.
func (r room) refusal(what string, expected int64) error {
	return fmt.Errorf("out of memory: %s needs about %s, %s\n%s", what, size(r.required(expected)), r.exceeded(),
		withOverride("give the process more memory, or use a smaller input"))
}

// Check returns an error if a run cannot fit even by itself, and under the least demanding policy.
func Check(need Need) error { return process.checkLeast(need) }

func (c *claims) checkLeast(need Need) error {
	if c.measure == nil {
		return nil
	}
	now := c.measure()
	if need.Least <= now.share(liveUpTo) {
		return nil
	}
	return c.exhausted(now, []*Claim{{need: need}})
}

// Reserve waits until a run fits beside those in progress. A single run always starts, because
// its need is only an estimate. The caller must release the claim, and hold no other.
func Reserve(need Need) *Claim { return process.reserve(need) }

func (c *claims) reserve(need Need) *Claim {
	c.turn.Lock()
	defer c.turn.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	for !c.admits(need) {
		c.released.Wait()
	}
	claim := &Claim{need, c}
	c.running = append(c.running, claim)
	return claim
}

func (c *claims) admits(need Need) bool {
	if c.measure == nil || len(c.running) == 0 {
		return true
	}
	if c.atOnce > 0 && len(c.running) >= c.atOnce {
		return false
	}
	total := need.Expected
	for _, other := range c.running {
		total += other.need.Expected
	}
	return total <= c.measure().share(sharedUpTo)
}

// MustYield reports whether the run has to be abandoned to make room for the others. The caller
// then drops its data, releases the claim and reserves again. From then on fewer runs go on at once.
func (claim *Claim) MustYield() bool {
	c := claim.of
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.measure == nil || c.yielding != nil || len(c.running) == 1 {
		return false
	}
	now := c.measure()
	if now.live <= now.share(sharedUpTo) {
		return false
	}
	c.yielding, c.atOnce = claim, max(1, len(c.running)-1)
	return true
}

func (c *claims) hasRuns() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.running) > 0
}

// Release ends the claim.
func (claim *Claim) Release() {
	c := claim.of
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.yielding == claim || c.isCrowded() {
		c.collect() // until then its data counts against the other runs
	}
	if c.yielding == claim {
		c.yielding = nil
	}
	c.running = slices.DeleteFunc(c.running, func(other *Claim) bool { return other == claim })
	c.released.Broadcast()
}

func (c *claims) isCrowded() bool {
	if c.measure == nil {
		return false
	}
	now := c.measure()
	return now.heap > now.share(sharedUpTo)
}

// check returns an error if the live data does not fit and no run is about to free its own.
func (c *claims) check() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	now, most := c.measure(), liveUpTo
	if len(c.running) > 1 {
		most = yieldsUpTo
	}
	if c.yielding != nil || now.live <= now.share(most) {
		return nil
	}
	return c.exhausted(now, c.running)
}

func (c *claims) exhausted(now usage, running []*Claim) error {
	has := now.exceeded()
	remedy := "give the process more memory, or use fewer jobs, pods or nodes"
	if len(running) > 1 {
		remedy = "set GOMAXPROCS=1 for one run at a time, " + remedy
	}
	remedy = withOverride(remedy)
	if len(running) == 0 {
		if need := now.required(c.input); need > now.bytes {
			has += fmt.Sprintf(", and about %s for its largest file", size(need))
		}
		return fmt.Errorf("out of memory: the input needs %s\n%s", has, remedy)
	}
	run := running[0].need // the oldest has had the most time to grow
	estimate := ""
	if worst := now.required(run.Worst); worst > now.bytes {
		estimate = fmt.Sprintf(", and about %s if all jobs wait at once", size(worst))
	}
	return fmt.Errorf("out of memory: %s needs %s%s\n%s", run.Label, has, estimate, remedy)
}

func (r room) exceeded() string {
	bound := r.bound
	if r.reserved > r.bytes/2 {
		bound += ", of which the program itself reserves all but " + size(max(0, r.bytes-r.reserved))
	}
	return fmt.Sprintf("more than the %s that the process has (%s)", size(r.bytes), bound)
}

// withOverride adds the flag to a remedy, unless the user has set it.
func withOverride(remedy string) string {
	if limits.Memory.Max() != limits.Off {
		return remedy
	}
	return remedy + "; --" + limits.Memory.Flag + " overrides the amount"
}

func size(bytes int64) string {
	if bytes < 1<<30 {
		return fmt.Sprintf("%d MiB", bytes>>20)
	}
	return fmt.Sprintf("%.1f GiB", float64(bytes)/(1<<30))
}
