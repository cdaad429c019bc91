package ranking

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The simulated operator steps in only if two gangs hold GPUs. One alone can hold most of a cluster for months, and no
// real site would let it.

// decisiveHold is the share of a cluster's GPUs from which a long hold can account for the delays.
const decisiveHold = 0.1

// hold returns the candidate's largest hold of over a day, or nil. A deadlock has a note of its own.
func (c *Candidate) hold() (largest *metrics.Hold) {
	if c.verdict(deadlock) != nil {
		return nil
	}
	for _, r := range c.Runs {
		if r.Hold.GPUHours() > largest.GPUHours() {
			largest = r.Hold
		}
	}
	return largest
}

// RestsOnHold reports whether the candidate's delays assume that nobody frees the GPUs of one gang for days. Such
// delays get no price, and no worth in nodes.
func (c *Candidate) RestsOnHold() bool {
	h := c.hold()
	return h != nil && h.GPUs >= decisiveHold*c.Amount("gpus.capacity")
}

// HoldNotes names the largest hold among some candidates. implied is the one that the reader has in mind, or nil.
func HoldNotes(all []*Candidate, implied *Candidate) notice.List {
	var worst *Candidate
	for _, c := range all {
		if c.hold() != nil && (worst == nil || c.hold().GPUHours() > worst.hold().GPUHours()) {
			worst = c
		}
	}
	if worst == nil {
		return nil
	}

	h := worst.hold()
	length := tableprint.Rounded(h.Seconds)
	if !worst.Runs[0].RanOnce() { // other replays may lack this hold
		length = "up to " + length
	}
	fact := fmt.Sprintf("job %s holds %s idle for %s", text.OneLine(h.Job), text.Count(int(h.GPUs), "GPU"), length)
	if !worst.RestsOnHold() {
		return notice.List{notice.Warning(notice.LongHold, "%s, %s.", worst.openingOfRow(), fact)}
	}
	n := notice.Doubt(notice.LongHold, "%s, %s. The delays of that row assume that nobody kills that job.", worst.openingOfRow(), fact)
	if worst == implied {
		n = n.WithShort("%s", text.Sentence(fact+". The delays assume that nobody kills it"))
	}
	return notice.List{n}
}

// openingOfRow begins a sentence on a policy, a step or a cell of a sweep.
func (c *Candidate) openingOfRow() string {
	inSweep := whereInSweep([]*Candidate{c}, nil)
	return capitalised(cmp.Or(inSweep, c.under()))
}
