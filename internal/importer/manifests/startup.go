package manifests

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// This file sets Kueue's readiness timeout against the time that pods need to start.

// statesStartUp reports whether the user has said how long pods need.
func (p *pair) statesStartUp() bool {
	return p.Base.Timing.Start != nil || p.pooled.Config.Timing.Start != sim.StartUp{}
}

// shortestStartUp returns the first percentile of the stated start-up, or else of the usual one.
func (p *pair) shortestStartUp() time.Duration {
	if p.statesStartUp() {
		return firstPercentile(p.pooled.Config.Timing.Start)
	}
	return firstPercentile(sim.Kubernetes.Start)
}

// needsLatencies reports whether the runs get the usual start-up, because pods that start at once would meet any changed timeout.
// The logged jobs have met today's timeout, so a very short one refutes that start-up.
func (p *pair) needsLatencies() bool {
	before, after := p.before.File.WaitForPodsReady, p.after.File.WaitForPodsReady
	isChanged := p.before.Scheduler == p.after.Scheduler && !reflect.DeepEqual(before, after)
	isRefuted := before != nil && before.Timeout > 0 && time.Duration(before.Timeout) < p.shortestStartUp()
	return isChanged && !p.statesStartUp() && !isRefuted
}

// withUsualLatencies keeps the latencies that a timing states. It spells out the start-up, which the preset alone does not give to a log.
// A log keeps its preset, by which its durations include that start-up.
func withUsualLatencies(timing file.Timing) file.Timing {
	usual := sim.Kubernetes.Start
	if timing.Preset != file.LoggedTiming {
		timing.Preset = sim.Kubernetes.Name
	}
	timing.Start = &file.StartUp{
		Median:  new(file.Duration(usual.Median)),
		P99:     new(file.Duration(usual.P99)),
		InitMin: new(file.Duration(usual.InitMin)),
		InitMax: new(file.Duration(usual.InitMax)),
	}
	return timing
}

// checkTimeouts keeps a review from a replay in which nearly every job would be evicted for ever. A new timeout of that kind is
// an outage. Today's timeout is an error, since it contradicts the stated start-up, unless the change repairs it.
func (p *pair) checkTimeouts(c *Change) error {
	if len(c.Review.Changes) == 0 {
		return nil
	}
	before, after := timeoutOf(c.Before), timeoutOf(c.After)
	shortest := p.shortestStartUp()

	if after < min(before, shortest) {
		c.Review.Outages = append(c.Review.Outages, p.timeoutOutage(c.Review.Changes, after))
		c.Review.SkipsReplay = true
		return nil
	}
	if before >= shortest || !p.statesStartUp() {
		return nil
	}
	if after < shortest {
		return fmt.Errorf("timing.start: 99%% of pods would need %s or more, but the logged jobs ran under today's waitForPodsReady.timeout of %s: "+
			"expected a start-up that meets it", file.Duration(shortest), file.Duration(before))
	}
	return p.repairTimeout(c)
}

// repairTimeout gives today's version the new timeout too. Skipping the runs would hide the harm of another change.
func (p *pair) repairTimeout(c *Change) error {
	c.Review.Repaired = append(c.Review.Repaired, p.timeoutOutage(c.Review.Changes, timeoutOf(c.Before)))
	note := notice.Doubt("repaired-timeout", "Both sides were replayed with the new timeout, since pods cannot meet the old one.")
	c.Review.Findings = append(c.Review.Findings, note.Weighing(notice.MayReverse))

	var repaired *file.WaitForPodsReady
	if c.After.Config.PodsReady.Enabled {
		repaired = new(file.Or(p.before.File.WaitForPodsReady, file.WaitForPodsReady{}))
		repaired.Timeout = file.Duration(timeoutOf(c.After))
	}
	p.before.File.WaitForPodsReady = repaired
	return p.setScenarios(c)
}

// timeoutOf returns the longest duration for a scenario without a timeout.
func timeoutOf(s *scenario.Scenario) time.Duration {
	if !s.Config.PodsReady.Enabled {
		return math.MaxInt64
	}
	return time.Duration(s.Config.PodsReady.Timeout)
}

// timeoutOutage blames the changed field, or else the simulated change that has brought it, such as a new Configuration.
func (p *pair) timeoutOutage(changes []gate.FieldChange, timeout time.Duration) gate.Outage {
	ofField := lists.Filter(changes, func(c gate.FieldChange) bool { return strings.Contains(c.Field, "waitForPodsReady") })
	simulated := lists.Filter(changes, func(c gate.FieldChange) bool { return c.Effect == gate.Simulated })
	ofConfiguration := lists.Filter(simulated, func(c gate.FieldChange) bool { return strings.HasPrefix(c.Object, "Config") })
	cause := slices.Concat(ofField, ofConfiguration, simulated, changes)[0]

	source := "the assumed start-up (timing.start states yours)"
	if p.statesStartUp() {
		source = "the stated start-up"
	}
	reason := fmt.Sprintf("gives pods %s to become ready, but 99%% need %s or more with %s, so Kueue would evict nearly every job",
		file.Duration(timeout), file.Duration(p.shortestStartUp()), source)
	return gate.Outage{Object: cause.Object, Reason: reason, File: cause.File, Line: cause.Line}
}

// firstPercentile returns the whole seconds within which one pod in a hundred is ready.
func firstPercentile(s sim.StartUp) time.Duration {
	mostSeconds := min(s.Median/1e9+s.InitMax/1e9+2, math.MaxInt32)
	seconds := sort.Search(int(mostSeconds), func(seconds int) bool {
		return scenario.ShareReady(s, 1, time.Duration(seconds)*time.Second) >= scenario.HopelessShare
	})
	return time.Duration(seconds) * time.Second
}
