package gate

import (
	"strings"
	"testing"
)

func TestQueueThatGainsOnlyByGPUHoursSaysSo(t *testing.T) {
	o := Outcome{Queues: []Queue{{Name: "q", Trend: Improved, Delay: Measure{Trend: Steady}}}}
	if got := tableOf("queue", o.Queues, Options{}).Rows[0][1]; got != "better in work delay" {
		t.Errorf("got %q", got)
	}
}

// Shortest first does that: most jobs gain, and the large ones pay.
func TestQueueThatLosesOnlyByGPUHoursSaysSo(t *testing.T) {
	o := Outcome{Queues: []Queue{{Name: "q", Trend: Worsened,
		Delay:     Measure{Before: new(7200.0), After: new(3600.0), Trend: Improved},
		WorkDelay: Measure{Before: new(7200.0), After: new(9000.0), Trend: Worsened},
	}, {Name: "other", Trend: Steady}}}
	if got := tableOf("queue", o.Queues, Options{}).Rows[0][1]; got != "worse in work delay" {
		t.Errorf("the table has %q", got)
	}
	if got := o.worstGroup(); got != "queue q in work delay: +25.0%" {
		t.Errorf("the worst group is %q", got)
	}
}

func TestUnclearRiseIsNotCalledSmall(t *testing.T) {
	o := Outcome{JobDelay: Measure{Before: new(1800.0), After: new(2520.0), Trend: Steady, UnclearRise: true}}
	const want = "The mean job delay rises from 30m to 42m, but the replays vary too much to tell that from chance."
	if got := o.sentences(); !strings.HasPrefix(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestSlowerRunsInALoneQueue(t *testing.T) {
	worse := func(before, after float64) Measure { return Measure{Before: &before, After: &after, Trend: Worsened} }
	o := Outcome{
		JobDelay:  worse(1, 250),
		WorkDelay: worse(24, 19800),
		Slowdown:  worse(1, 1.52),
		Queues:    []Queue{{Name: "default", Jobs: 100, Trend: Worsened, Wait: worse(1, 2), Delay: worse(1, 250)}},
	}
	for _, figure := range []string{"4.2m", "5.5h", "1.52×"} {
		if got := o.sentences(); strings.Count(got, figure) != 1 {
			t.Errorf("sentences = %q, want %s once", got, figure)
		}
	}

	o.Queues[0].Wait = worse(1, 200)
	if o.losesInRuns() {
		t.Error("the slowdown is named, although the waits have most of the loss")
	}

	o.Queues[0].Violated = true
	if got := len(o.namedLosers()); got != 1 {
		t.Errorf("losers = %d, want the protected queue", got)
	}
}

func TestTheTableCountsTheQueuesThatItLeavesOut(t *testing.T) {
	steady := Queue{Name: "steady", Trend: Steady}
	for name, c := range map[string]struct {
		queues []Queue
		rows   int
	}{
		"one of three is affected": {[]Queue{{Name: "q", Trend: Worsened}, steady, steady}, 2},
		"all are affected":         {[]Queue{{Name: "q", Trend: Worsened}}, 1},
		"none is affected":         {[]Queue{steady, steady}, 0},
	} {
		if got := tableOf("queue", c.queues, Options{}).Rows; len(got) != c.rows {
			t.Errorf("%s: rows = %q, want %d", name, got, c.rows)
		}
	}
}
