package policytest_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/policies"
	_ "github.com/gangplan/gangplan/policies/all"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/policies/policytest"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

func TestRegisteredPolicies(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, d := range policies.All() {
		t.Run(d.Name, func(t *testing.T) { policytest.Check(t, func() sim.Policy { return d.New(nil) }) })
	}
}

type failureRecorder struct {
	testing.TB
	message string
}

func (r *failureRecorder) Errorf(format string, args ...any) {
	r.message = fmt.Sprintf(format, args...)
}

type faultyBinder struct {
	sim.Binder
	cycle func(b sim.Binder, tx *sim.Tx) bool
}

func (b faultyBinder) Cycle(tx *sim.Tx) bool { return b.cycle(b.Binder, tx) }

func TestFaultyPoliciesFail(t *testing.T) {
	runs := 0
	for want, cycle := range map[string]func(sim.Binder, *sim.Tx) bool{
		"not deterministic": func(b sim.Binder, tx *sim.Tx) bool { return runs%2 == 0 && b.Cycle(tx) },
		"open transaction": func(_ sim.Binder, tx *sim.Tx) bool {
			tx.SimulateRemoval(0, true)
			return false
		},
		// Simulated room hides the excess from the engine's own check.
		"is oversubscribed": func(b sim.Binder, tx *sim.Tx) bool {
			host, room := tx.Cluster().HostDomain(1), topology.Resources{topology.GPU: 4000}
			tx.SimulateUsage(sim.Physical, host, room.Times(-1))
			defer tx.SimulateUsage(sim.Physical, host, room)
			return b.Cycle(tx)
		},
	} {
		r := &failureRecorder{TB: t}
		policytest.Check(r, func() sim.Policy {
			runs++
			d, _ := policies.Lookup("per-pod")
			p := d.New(nil)
			p.Binder = faultyBinder{p.Binder, cycle}
			return p
		})
		if !strings.Contains(r.message, want) {
			t.Errorf("got %q, want a failure with %q", r.message, want)
		}
	}
}

type stubAdmitter struct {
	sim.Admitter
	progress bool
}

func (a stubAdmitter) Cycle(*sim.Tx) bool { return a.progress }
func (a stubAdmitter) NextWake() int64    { return sim.Never }

// A failure that is no line's own names the first line of the controller or hook.
func TestFailureNamesTheAuthorsLine(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	stubbed := func(progress bool) func() sim.Policy {
		return func() sim.Policy {
			d, _ := policies.Lookup("gang")
			p := d.New(nil)
			p.Admitter = &stubAdmitter{p.Admitter, progress}
			return p
		}
	}
	hooked := func(edit func(*kueue.Options)) func() sim.Policy {
		d := policies.Declaration{Name: "x", Base: "gang-topology", Configure: func(_ policies.Settings, o *policies.Options) { edit(&o.Kueue) }}
		return func() sim.Policy { return d.New(nil) }
	}
	const line = `check_test.go:\d+: panic, \S+ into the run: .*`
	for want, newPolicy := range map[string]func() sim.Policy{
		"starts no job on any of the 50": stubbed(false),
		"starts no job": hooked(func(o *kueue.Options) {
			o.HoldUntil = func(sim.View, int32) int64 { return sim.Never }
		}),
		line + `the Admitter \*policytest_test.stubAdmitter has made \d+ cycles .* must return false`: stubbed(true),
		line + "times are in nanoseconds": hooked(func(o *kueue.Options) {
			o.HoldUntil = func(v sim.View, _ int32) int64 { return v.Now() + 3600 }
		}),
		line + "Domain returned 1000": hooked(func(o *kueue.Options) {
			o.Topology.Domain = func(sim.View, int32, []int32) int32 { return 1000 }
		}),
		line + "index out of range": hooked(func(o *kueue.Options) {
			o.QueueOrder = func(v sim.View, _ int32) (int32, int64) { return 0, v.QueueTime(-1) }
		}),
	} {
		r := &failureRecorder{TB: t}
		policytest.Check(r, newPolicy)
		if !regexp.MustCompile(want).MatchString(r.message) {
			t.Errorf("got %q, want a failure with %q", r.message, want)
		}
	}
}
