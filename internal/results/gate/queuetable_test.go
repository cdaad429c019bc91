package gate

import (
	"strings"
	"testing"
)

func TestQueueThatGainsOnlyByGPUHoursSaysSo(t *testing.T) {
	o := Outcome{Queues: []Queue{{Name: "q", Trend: Improved, Delay: Measure{Trend: Steady}}}}
	if got := o.queueTable(false).Rows[0][1]; got != "better by GPU-hours" {
		t.Errorf("got %q", got)
	}
}

// Shortest first does that: most jobs gain, and the large ones pay.
func TestQueueThatLosesOnlyByGPUHoursSaysSo(t *testing.T) {
	o := Outcome{Queues: []Queue{{Name: "q", Trend: Worsened,
		Delay:     Measure{Before: new(7200.0), After: new(3600.0), Trend: Improved},
		WorkDelay: Measure{Before: new(7200.0), After: new(9000.0), Trend: Worsened},
	}, {Name: "other", Trend: Steady}}}
	if got := o.queueTable(false).Rows[0][1]; got != "worse by GPU-hours" {
		t.Errorf("the table has %q", got)
	}
	if got := o.worstGroup(); got != "queue q by GPU-hours: +25.0%" {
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
