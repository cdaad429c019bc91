package ranking

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// measuredAs returns a policy with a delay in seconds, and further metrics.
func measuredAs(policy string, delay float64, more map[string]float64) Candidate {
	c := seeds(policy, delays(delay)...)
	c.Runs[0].Policy = policy
	for name, v := range more {
		c = with(c, name, v)
	}
	return c
}

func TestIdleFiguresLeaveOutHoursWithoutDemand(t *testing.T) {
	c := measuredAs("a", 0, map[string]float64{"window.gpu_hours.held": 100, "window.gpu_hours.blocked_shape": 200,
		"window.gpu_hours.blocked_quota": 400, "window.gpu_hours.no_demand": 800})
	c.Runs[0] = Outline(c.Runs[0])
	if held, free := Held.Text(&c), Free.Text(&c); held != "100" || free != "600" {
		t.Errorf("held %s and free %s, want 100 and 600", held, free)
	}
}

func TestADashNeedsAnExclusionAndNoEffect(t *testing.T) {
	for _, c := range []struct {
		figure   *Figure
		excluded metrics.Exclusion
		value    float64
		dash     bool
	}{
		{Slowdown, metrics.OneRack, 1, true},
		{Slowdown, metrics.OneRack, 1.5, false},
		{Slowdown, metrics.InstantTiming, 1, false},
		{Requeues, metrics.NoEvictions, 0, true},
		{Requeues, metrics.NoEvictions, 1, false},
		{Requeues, metrics.OneRack, 0, false},
	} {
		a := with(seeds("a", delays(0)...), c.figure.metrics[0], c.value)
		a.Runs[0].Setup = &metrics.Setup{Excluded: []metrics.Exclusion{c.excluded}}
		if _, dash := c.figure.RuledOut([]*Candidate{&a}); dash != c.dash {
			t.Errorf("%s of %v with %s: dash is %v", c.figure.Title, c.value, c.excluded, dash)
		}
	}
}

func TestTheLossOfGangIsBlamedOnQuotaOnlyIfPodsFitNoNodes(t *testing.T) {
	for account, want := range map[string]string{"blocked_shape": "not free nodes", "stall_contention": "stalls from contention"} {
		gang := measuredAs("gang", 7200, map[string]float64{"window.gpu_hours." + account: 50, badputMetric: 50, "window.quota_reserved_unused": 50})
		if got := whyGangLoses(Rank([]Candidate{measuredAs("per-pod", 600, nil), gang})); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", account, got, want)
		}
		if got := whyGangLoses(Rank([]Candidate{measuredAs("per-pod", 7200, nil), gang, measuredAs("other", 0, nil)})); got != "" {
			t.Errorf("they tie, but: %s", got)
		}
	}
}

func TestATieNamesHeldGPUsAboveAHundredthOfTheCapacity(t *testing.T) {
	for held, want := range map[float64]bool{9: false, 11: true} {
		holder := measuredAs("a", 600, map[string]float64{"window.gpu_hours.held": held, "window.gpu_hours.capacity": 1000})
		if got := Rank([]Candidate{holder, measuredAs("b", 600, nil)}).heldInTie(); (got != "") != want {
			t.Errorf("%v GPU-hours: %q", held, got)
		}
	}
}

func TestATieJudgesHeldGPUsByTheMeanOfTheReplays(t *testing.T) {
	for later, want := range map[float64]bool{5: false, 15: true} {
		holder := measuredAs("a", 600, map[string]float64{metrics.HeldHours: 9, "window.gpu_hours.capacity": 1000})
		replay := metrics.Replay{Digest: "later", Metrics: delays(600)[0].values(), Figures: metrics.Values{{Name: metrics.HeldHours, Number: later}}}
		metrics.AddReplays(holder.Runs[0], []metrics.Replay{replay})

		if got := Rank([]Candidate{holder, measuredAs("b", 600, nil)}).heldInTie(); (got != "") != want {
			t.Errorf("9 and %v GPU-hours: sentence = %q, want one = %t", later, got, want)
		}
	}
}

func TestATieNamesTheQueueThatPays(t *testing.T) {
	withQueues := func(name string, llm, vision float64) Candidate {
		c := measuredAs(name, 3600, nil)
		c.Runs[0].Groups = []metrics.Group{
			{Kind: metrics.ByQueue, Name: "llm", Metrics: measures{job: llm}.values()},
			{Kind: metrics.ByQueue, Name: "vision", Metrics: measures{job: vision}.values()},
		}
		return c
	}
	notes, losses := Rank([]Candidate{withQueues("today", 600, 9000), withQueues("raised", 1200, 600)}).queueNotes()
	if !notes.Has(queuePays) || losses[0].Name != "llm" || losses[0].Under != "raised" || losses[1].Name != "vision" {
		t.Errorf("notes = %v, want llm to pay for vision", notes)
	}

	three := Rank([]Candidate{withQueues("today", 600, 9000), withQueues("raised", 1200, 600), withQueues("same", 600, 9000)})
	repeats := func(n notice.Note) bool {
		return n.Weight != notice.Background && strings.HasPrefix(n.Sentence(), "Under raised,")
	}
	if notes := three.lossNotes().Where(repeats); len(notes) != 1 {
		t.Errorf("notes on the loss of llm among three rows = %q, want one", notes.Sentences())
	}
}

func TestPackingDoesNotExplainALossToContention(t *testing.T) {
	for account, want := range map[string]bool{"blocked_shape": true, "stall_contention": false} {
		a, b := measuredAs("a", 0, nil), measuredAs("b", 7200, map[string]float64{"window.gpu_hours." + account: 50})
		a.Runs[0].Setup, b.Runs[0].Setup = &metrics.Setup{Placement: "packs"}, &metrics.Setup{Placement: "spreads"}
		if got := Rank([]Candidate{a, b}).packingMayDecide(); got != want {
			t.Errorf("%s: got %v", account, got)
		}
	}
}

func TestTheBriefHasTheChangesThatAllRowsShare(t *testing.T) {
	a, b := measuredAs("a", 0, nil), measuredAs("b", 9000, nil)
	a.Runs[0].Setup = &metrics.Setup{WhatIf: []string{"growth", "failures"}}
	b.Runs[0].Setup = &metrics.Setup{WhatIf: []string{"growth"}}
	if got := Brief(Rank([]Candidate{a, b})).WhatIf.Changes; len(got) != 1 || got[0] != "growth" {
		t.Errorf("changes = %q, want only the growth", got)
	}
}
