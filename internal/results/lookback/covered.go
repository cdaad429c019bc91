package lookback

import (
	"time"

	"github.com/gangplan/gangplan/internal/model/demand"
)

// covered is the time for which a log has figures, in ns of the jobs' clock.
type covered struct {
	// The log has every job from `from` up to `complete`, so only that time can have unused GPUs.
	from, complete int64
	// Some of those jobs run on until `to`.
	to int64
}

// coveredFor returns the time for which the jobs have figures.
func (c *Collector) coveredFor(site Site) covered {
	if len(c.groups) == 0 {
		return covered{}
	}

	// 1. An export has the older jobs that were still running or waiting at its start. It lacks those that had ended by then.
	from := c.first
	begins := site.Origin + site.Covers.Begin(site.Start)
	if c.first < begins && begins <= c.last {
		from = begins
	}

	// 2. A log that states an earlier start was quiet until its first job. But a dump of Slurm states the start that it asked sacct
	// for, and the database may have been purged since, or have begun later. So that start counts only within a day of the first job.
	statesDate := !site.Covers.From.IsZero() && !site.Start.IsZero()
	mayBePurged := site.Format == "sacct" && c.first-begins >= demand.Day
	if statesDate && !mayBePurged {
		from = min(from, begins)
	}
	if site.From != nil {
		from = max(from, site.Origin+*site.From)
	}

	// 3. After its last submission a log may lack any job, unless it states a later end. A log whose jobs all came at once has
	// nothing but those jobs.
	lastEnd := c.lastEnd()
	complete := c.last + 1
	switch stated := site.Covers.To; {
	case !stated.IsZero() && !site.Covers.EndIsInferred && !site.Start.IsZero():
		complete = max(c.last, site.Origin+int64(stated.Sub(site.Start)))
	case c.last == c.first:
		complete = lastEnd
	}
	to := max(complete, lastEnd)

	// 4. Nothing counts after the end that the user asks for. If it follows the log within a day, as the end of a month does, the log reaches it.
	if site.To != nil {
		asked := site.Origin + *site.To
		if asked-complete < demand.Day {
			complete = asked
		}
		to = min(max(to, complete), asked)
	}
	return covered{from: from, complete: complete, to: to}
}

// Complete returns the times between which the log has every job, in ns from site.Origin. It ignores site.From and site.To.
func (c *Collector) Complete(site Site) (from, to int64) {
	site.From, site.To = nil, nil
	covered := c.coveredFor(site)
	return covered.from - site.Origin, covered.complete - site.Origin
}

// lastEnd returns the time at which the last job ended, or was submitted. A job without an end runs until the last of the others.
func (c *Collector) lastEnd() int64 {
	last := c.last + 1
	for _, g := range c.groups {
		for _, s := range c.spansOf(g) {
			if !s.isEndless() {
				last = max(last, s.start+s.length)
			}
		}
	}
	return last
}

// dateOfZero returns the date of time 0 of the jobs' clock, or the zero time for a log without dates.
func (s Site) dateOfZero() time.Time {
	if s.Start.IsZero() {
		return s.Start
	}
	return s.Start.Add(-time.Duration(s.Origin))
}
