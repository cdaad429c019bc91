package memory

// A Forecast refuses a file early if the objects that are kept of it are unlikely to fit. What an
// object takes depends on its kind and its fields, so the forecast measures that as the file is read.
// The zero value is ready for use.
type Forecast struct {
	objects, nextSampleAt int64
	samples               []sample
}

// sample is the live data after a share of a file was read.
type sample struct {
	share float64
	live  int64
}

const (
	// A sample costs a garbage collection. None is taken of a small file or a nearly empty heap.
	firstSampleAt = 1024 // objects
	sampledFrom   = 0.03 // of the room

	// evidence is the growth, in bytes, before which no file is refused. The start of a file can be unlike
	// its rest: a recording begins with all objects of a cluster, and may then only change them. A large
	// cluster stays below this amount, and a smaller room is full within seconds anyway.
	evidence = 192 << 20

	// overcount allows for what is allocated during a garbage collection, which then counts as live.
	overcount = 1.15

	// withWork makes the amount in an error suffice for the work that follows the reading too.
	withWork = 1.75
)

// Add counts an object that ends at a share of its file, from 0 to 1. The error names the memory
// that the whole file is expected to need.
func (f *Forecast) Add(share float64) error { return f.add(process, share) }

func (f *Forecast) add(c *claims, share float64) error {
	f.objects++
	if f.objects < max(firstSampleAt, f.nextSampleAt) || c.measure == nil {
		return nil
	}
	f.nextSampleAt = f.objects * 3 / 2
	if now := c.measure(); now.heap < now.share(sampledFrom) || c.hasRuns() { // their growth would count as the file's
		return nil
	}
	c.collect()
	now := c.measure()
	f.samples = append(f.samples, sample{share, now.live})
	if len(f.samples) < 3 {
		return nil
	}
	// One of the last two rates can hold a list that grew once for the whole file.
	last := f.samples[len(f.samples)-3:]
	rate := min(last[1].rateSince(last[0]), last[2].rateSince(last[1]))
	whenRead := overcount * (float64(now.live) + float64(rate*(1-share)))
	expected := int64(withWork * whenRead)
	hasEvidence := now.live-f.samples[0].live >= evidence
	if hasEvidence && int64(whenRead) > now.share(liveUpTo) {
		return now.refusal("judging by its first part, it", expected)
	}
	c.noteInput(expected)
	return nil
}

// rateSince returns the bytes that a whole file would take at the growth between two samples. The
// items of a list that was read at once end at the same share, and give no rate.
func (s sample) rateSince(earlier sample) float64 {
	if s.share <= earlier.share {
		return 0
	}
	return float64(s.live-earlier.live) / (s.share - earlier.share)
}
