package metrics

import (
	"cmp"
	"encoding/json"
	"testing"
)

func TestACauseLeadsIfItExceedsNodesAndStatedQuotas(t *testing.T) {
	for _, c := range []struct {
		nodes, quota, outage, rest float64
		want                       CauseKind
	}{{0.2, 0, 0.3, 0.5, CauseOutage}, {0.3, 0, 0.2, 0.5, Unexplained}, {0.4, 0, 0.3, 0.3, ""}, {0, 0.4, 0.3, 0.3, ""}} {
		w := &RecordedWaiting{NodesShare: c.nodes, QuotaShare: c.quota,
			Causes: []Cause{{Kind: CauseOutage, Share: c.outage}}, Unexplained: &Cause{Kind: Unexplained, Share: c.rest}}
		if got := cmp.Or(w.LeadingOrRest(), &Cause{}).Kind; got != c.want || (w.Leading() != nil) != (c.want == CauseOutage) {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestAnOrderThatTheReplayHasDoesNotLead(t *testing.T) {
	for _, replayLacksIt := range []bool{true, false} {
		w := &RecordedWaiting{InOrder: replayLacksIt, Causes: []Cause{{Kind: CauseStrictOrder, Share: 1}}}
		if (w.Leading() != nil) != replayLacksIt {
			t.Errorf("%+v", w)
		}
	}
}

func TestTheWordsOfACauseFollowFromItsEvidence(t *testing.T) {
	for detail, want := range map[string]string{
		`{"limit": {"kind": "user", "names": ["a", "b", "c"], "jobs": 8}}`: "at a limit of 8 running jobs (3 users): review the limit of 8 running jobs for each user.",
		`{"limit": {"kind": "queue", "names": ["a"], "gpus": 8}}`:          "at a limit of 8 GPUs (queue a): let the queue have more GPUs, or borrow if all queues can use the same nodes.",
		`{"limit": {"kind": "account", "names": ["a", "b"], "gpus": 8}}`:   "at the GPU limits of accounts (a=8, b=8): let the accounts borrow.",
		`{"held": {"fragmented": true, "lacked": "cpu"}}`:                  "while CPUs seem to have run out: review the CPU requests of jobs.",
		`{"held": {"few_jobs": {"jobs": 2, "job": "x"}}}`:                  "unexplained: look up the 2 jobs that waited longest without a cause, first job x.",
	} {
		var c Cause
		if err := json.Unmarshal([]byte(`{"share": 0.31, "evidence": `+detail+`}`), &c); err != nil {
			t.Fatal(err)
		}
		if held := c.Evidence.Held; held != nil && held.Fragmented {
			c.Kind = CausePartOfNode
		}
		if got := c.Sentence(); got != "31% of the waiting was "+want {
			t.Error(got)
		}
	}
}
