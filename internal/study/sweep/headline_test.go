package sweep

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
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
		r := s.Review(s.cells())

		replies := r.replies()
		if got := lists.Map(replies, func(own reply) Role { return own.role }); !slices.Equal(got, c.want) {
			t.Fatalf("%s: replies = %v, want %v", name, got, c.want)
		}
		if b := r.brief(answer.Text); !slices.Equal(b.Headline, replies[0].Sentences) || b.Also[0] != replies[1].String() {
			t.Errorf("%s: headline = %q before %q, want one reply in each", name, b.Headline, b.Also)
		}
	}
}

func TestOnlyAnAskedChoicePrecedesUnexplainedWaiting(t *testing.T) {
	for axis, values := range map[string][]string{"policy": {"per-pod", "gang"}, "nodes": {"8", "12"}} {
		s := madeUpSweep([]Axis{axisOn(axis, values...)}, func(v map[string]string) float64 {
			return map[string]float64{values[0]: 9, values[1]: 2}[v[axis]]
		})
		s.Today = &Today{At: []int{0}, Check: &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 8 * 3600}}
		if got, want := s.Review(s.cells()).brief(answer.Text).ChoiceLeads, axis == "policy"; got != want {
			t.Errorf("%s: the choice leads: %v, want %v", axis, got, want)
		}
	}
}
