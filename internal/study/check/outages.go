package check

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/results/gate"
)

// baseManifests is what a baseline has accepted of a scenario's manifests.
type baseManifests struct {
	Releases map[string]string `yaml:"assumedReleases"` // of the schedulers, wherever the manifests name none
	Outages  []baseOutage      `yaml:"outages"`
}

type baseOutage struct {
	Object string `yaml:"object,required"`
	Reason string `yaml:"reason,required"`
}

// acceptManifests returns nil for a scenario without any.
func acceptManifests(set Manifests) *baseManifests {
	if set == nil {
		return nil
	}
	accepted := &baseManifests{Releases: set.AssumedReleases()}
	for _, o := range set.Outages(accepted.Releases) {
		accepted.Outages = append(accepted.Outages, baseOutage{o.Object, o.Reason})
	}
	return accepted
}

// lists also accepts a further queue that relies on a missing object, since the accepted ones show that it exists elsewhere.
func (m *baseManifests) lists(o gate.Outage) bool {
	return slices.ContainsFunc(m.Outages, func(b baseOutage) bool {
		return b.Reason == o.Reason && (b.Object == o.Object || o.LacksObject)
	})
}

// compareOutages fails a scenario for the outages that its baseline lacks. If that has no list, they may have been there all along, and so are only named.
func (e *entry) compareOutages(g *gate.Scenario) {
	accepted := e.baseline.Manifests
	switch {
	case e.manifests == nil:
	case accepted == nil:
		g.NamedOutages = e.manifests.Outages(nil)
	default:
		for _, o := range e.manifests.Outages(accepted.Releases) {
			if !accepted.lists(o) {
				g.Outages = append(g.Outages, o)
			}
		}
	}
}

// write writes nothing if m is nil.
func (m *baseManifests) write(w *bytes.Buffer) {
	if m == nil {
		return
	}
	fmt.Fprintf(w, "manifests:\n  assumedReleases:\n")
	for _, name := range slices.Sorted(maps.Keys(m.Releases)) {
		fmt.Fprintf(w, "    %s: %s\n", name, quoted(m.Releases[name]))
	}

	if len(m.Outages) == 0 {
		fmt.Fprintf(w, "  outages: []\n")
		return
	}
	fmt.Fprintf(w, "  outages:\n")
	for _, o := range m.Outages {
		fmt.Fprintf(w, "  - {object: %s, reason: %s}\n", quoted(o.Object), quoted(o.Reason))
	}
}
