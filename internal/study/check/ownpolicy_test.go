package check

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
)

// limited has no log, and two jobs that only the quota keeps apart.
const limited = header + `cluster: {synthetic: {hosts: 2, gpus: 8}}
workload: {jobs: [{id: job, count: 2, duration: 2h, gpusPerPod: 8}]}
queues: [{name: default, quota: {gpu: 8}}]
policies: [gang]
`

// simulateOwn runs the only scenario of a corpus with a user's edit of gang, which is not registered.
func simulateOwn(t *testing.T, dir string, o Options, edit func(*policies.Options)) *entry {
	t.Helper()
	c, err := open(dir, &o)
	if err != nil {
		t.Fatal(err)
	}

	e := c.entries[0]
	own := &e.scenario.Policies[0]
	own.Declaration = &policies.Declaration{Name: own.Name, Base: "gang", Configure: func(_ policies.Settings, o *policies.Options) { edit(o) }}
	e.policies[0].PolicyChoice, e.policies[0].choice = *own, study.Choices(e.scenario)[0]
	if err := c.simulate(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	return e
}

func TestOptionsThatNewlyIgnoreQuotasFail(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": limited})
	if strings.Contains(get(t, dir, "a.baseline.yaml"), "keepsQuotas") {
		t.Error("the baseline of a shipped policy has changed")
	}
	keeps := func(*policies.Options) {}
	ignores := func(o *policies.Options) { o.Kueue.PassThrough = true }

	for _, c := range []struct {
		before  func(*policies.Options)
		problem string
	}{{keeps, "the policy newly ignores queue quotas"}, {ignores, ""}} {
		recorded := newBaseline(simulateOwn(t, dir, Options{Update: true}, c.before), "")
		e := simulateOwn(t, dir, byOutcome, ignores)
		e.baseline.Policies[0].KeepsQuotas = recorded.Policies[0].KeepsQuotas
		if got := e.compare("", "").Policies[0].Problem; got != c.problem {
			t.Errorf("got %q, want %q", got, c.problem)
		}
	}
}

func TestEqualRunsNameAnUncalledHook(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": limited})
	e := simulateOwn(t, dir, byOutcome, func(o *policies.Options) {
		o.Kueue.VictimCost = func(sim.View, int32) int64 { return 0 }
	})
	g := e.compare("", "")
	if g.Fails() || len(g.Notices) != 1 || !strings.Contains(g.Notices[0].Text, "VictimCost was never called") {
		t.Errorf("fails %v, with the notices %v", g.Fails(), g.Notices)
	}
}
