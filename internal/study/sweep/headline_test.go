package sweep

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

func TestTheFirstReplyIsToWhatTheCommandLineAsks(t *testing.T) {
	for name, c := range map[string]struct {
		question Question
		targets  []string
		want     []Role
	}{
		"named policies":  {Question{}, nil, []Role{ChoiceRole, SizeRole}},
		"listed policies": {Question{ImpliesPolicies: true}, nil, []Role{SizeRole, ChoiceRole}},
		"a target":        {Question{}, []string{"p95<=1h"}, []Role{SizeRole, ChoiceRole}},
	} {
		s := madeUpSweep([]Axis{axisOn("policy", "per-pod", "gang"), axisOn("nodes", "8", "12")}, func(v map[string]string) float64 {
			return map[string]float64{"per-pod": 9, "gang": 2}[v["policy"]]
		})
		s.Question = c.question
		s.Targets = c.targets
		r := s.Review(s.AllCells())

		replies := r.replies()
		if got := lists.Map(replies, func(own reply) Role { return own.role }); !slices.Equal(got, c.want) {
			t.Fatalf("%s: replies = %v, want %v", name, got, c.want)
		}
		if b := (briefing{r}).brief(); !slices.Equal(b.Sentences, replies[0].Sentences) || b.Also[0].String() != replies[1].String() {
			t.Errorf("%s: headline = %q before %q, want one reply in each", name, answer.Texts(b.Sentences), b.Also)
		}
	}
}

func TestOnlyAnAskedChoicePrecedesUnexplainedWaiting(t *testing.T) {
	for axis, values := range map[string][]string{"policy": {"per-pod", "gang"}, "nodes": {"8", "12"}} {
		s := madeUpSweep([]Axis{axisOn(axis, values...)}, func(v map[string]string) float64 {
			return map[string]float64{values[0]: 9, values[1]: 2}[v[axis]]
		})
		s.Today = &Today{At: []int{0}, Check: &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 8 * 3600}}
		if got, want := (briefing{s.Review(s.AllCells())}).brief().ChoiceLeads, axis == "policy"; got != want {
			t.Errorf("%s: the choice leads: %v, want %v", axis, got, want)
		}
	}
}

// Queue a has four jobs at once for its one node, and queue b has none.
const shortOfQuota = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, policies: [gang],
  scale: {quotas: proportional}, queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}],
  workload: {jobs: [{id: j, queue: a, count: 4, gpus: 8, duration: 4h}]}}`

func TestOnlyALargerSizeNeedsLargerQuotas(t *testing.T) {
	for sizes, want := range map[string]bool{"nodes=2,4,8": true, "nodes=2": false} {
		s := storedSweep(t, shortOfQuota, sizes)
		b := briefing{s.Review(s.AllCells())}.brief()
		if got := slices.Contains(b.Premises, ranking.QuotasGrow); got != want {
			t.Errorf("%s: premises = %q, want larger quotas among them: %v", sizes, b.Premises, want)
		}
	}
}

func TestThePremiseOfTheChangesIsNotThatOfTheSize(t *testing.T) {
	s := storedSweep(t, strings.Replace(shortOfQuota, "policies: [gang]", "steps: true, today: gang", 1), "nodes=2,4,8")
	r := s.Review(s.AllCells())
	r.recommendation().BorrowedNodes = metrics.UnknownNodes
	b := briefing{r}.brief()
	if len(b.Premises) != 1 || b.Premises[0] == ranking.QuotasGrow {
		t.Errorf("premises = %q, want only that of the changes", b.Premises)
	}
	if premise := b.Sentences[len(b.Sentences)-2]; premise.Role != answer.Premise || !strings.Contains(premise.Text, ranking.QuotasGrow) {
		t.Errorf("sentences = %v, want the premise of the size before the changes", b.Sentences)
	}
	if changes := b.Sentences[len(b.Sentences)-1]; changes.Role != answer.Reservation {
		t.Errorf("the changes have the role %s, want one that a slide keeps", changes.Role)
	}
}

func TestASweepCallsAPolicyAsTheUserHasTypedIt(t *testing.T) {
	for policies, want := range map[string]string{"policy=kueue,volcano": "Kueue", "policy=gang,volcano": "gang"} {
		s := storedSweep(t, shortOfQuota, policies)
		if got := (briefing{s.Review(s.AllCells())}).brief().Table.Rows[0].Label(); got != want {
			t.Errorf("%s: the first row is %q, want %q", policies, got, want)
		}
	}
}

func TestAnOpenTimeoutAndAnAskedMetricGetWholeSentences(t *testing.T) {
	s := storedSweep(t, shortOfQuota, "timeout=5m,30m")
	s.Shown = []string{metrics.Requeues}
	got := strings.Join(answer.Texts(briefing{s.Review(s.AllCells())}.brief().Sentences), " ")
	for _, want := range []string{"The simulation puts the requeues at 0", "--set timing.start.median="} {
		if !strings.Contains(got, want) {
			t.Errorf("headline = %q, want %q in it", got, want)
		}
	}
}

func TestTheBriefHasTheChangesThatAllCellsShare(t *testing.T) {
	for demand, want := range map[string][]string{"demand=2": {"twice the demand"}, "demand=1,2": nil} {
		s := storedSweep(t, shortOfQuota, "nodes=2,4", demand)
		s.Baseline = nil // as with a target
		if got := (briefing{s.Review(s.AllCells())}).brief().WhatIf.Changes; !slices.Equal(got, want) {
			t.Errorf("%s: changes = %q, want %q", demand, got, want)
		}
	}
}

func TestMoreNodesAreNoPartOfTheSharedWhatIf(t *testing.T) {
	s := storedSweep(t, shortOfQuota, "nodes=2,4")
	outcome := func() string {
		r := s.Review(s.AllCells())
		return r.outcome(r.Base, r.Setups[1]).Where
	}
	if got := outcome(); got != "with 2 more nodes" {
		t.Errorf("outcome = %q, want the added nodes", got)
	}

	s.WhatIf = []string{"twice the demand"}
	if got := outcome(); got != "on 4 nodes" {
		t.Errorf("outcome = %q under a what-if, want the size", got)
	}
}
