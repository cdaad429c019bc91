package check

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestAReplacedPolicyIsComparedWithItsPredecessor(t *testing.T) {
	dir := corpusOfLog(t, logged)
	for _, c := range []struct {
		policies string
		options  Options
		replaces []string // of each row
		passes   bool
	}{
		{"[gang-topology]", byOutcome, []string{"gang"}, true},
		{"[{name: gang, as: mine}]", byOutcome, []string{"gang"}, true},
		{"[{name: gang, as: mine, strategy: BestEffortFIFO}]", byOutcome, []string{"gang"}, false},
		{"[gang, gang-topology]", byOutcome, []string{"", ""}, true},
		{"[per-pod, gang-topology]", byOutcome, []string{"", "", ""}, false},
		{"[gang-topology]", Options{}, []string{"", ""}, false},
	} {
		put(t, dir, scenarioOfLog, logged)
		edit(t, dir, scenarioOfLog, "[gang]", c.policies)
		g := run(t, dir, c.options)

		replaces := lists.Map(g.Scenarios[0].Policies, func(p gate.Policy) string { return p.Replaces })
		if !slices.Equal(replaces, c.replaces) || g.Passed != c.passes {
			t.Errorf("%s: replaces %q and passed = %v, want %q and %v", c.policies, replaces, g.Passed, c.replaces, c.passes)
		}
	}
}

// Without Kueue both jobs start at once, which looks like a gain.
func TestASuccessorThatIgnoresTheQuotasFails(t *testing.T) {
	for policy, passes := range map[string]bool{"[gang]": false, "[{name: per-pod, as: old}]": true} {
		dir := folder(t, map[string]string{"a.yaml": limited})
		edit(t, dir, "a.yaml", "[gang]", policy)
		run(t, dir, Options{Update: true})

		edit(t, dir, "a.yaml", policy, "[{name: per-pod, profile: pack}]")
		put(t, dir, "a.yaml", get(t, dir, "a.yaml")+"timing: {start: {median: 1s, p99: 1s}}\n")
		g := run(t, dir, byOutcome)
		if p := g.Scenarios[0].Policies[0]; g.Passed != passes || p.Outcome == nil || len(p.Outcome.Harms) > 0 {
			t.Errorf("after %s: passed = %v with the outcome %+v, want %v without a harm", policy, g.Passed, p.Outcome, passes)
		}
	}
}

// Its single run would stand beside the means of the other rows.
func TestANewPolicyHasNoJobDelay(t *testing.T) {
	dir := corpusOfLog(t, logged)
	edit(t, dir, scenarioOfLog, "[gang]", "[gang, per-pod]")

	policies := run(t, dir, byOutcome).Scenarios[0].Policies
	if policies[0].JobDelay == nil || policies[1].JobDelay != nil {
		t.Errorf("job delays = %v and %v, want only the first", policies[0].JobDelay, policies[1].JobDelay)
	}
}
