package gate

import "testing"

func TestQueueThatGainsOnlyByGPUHoursSaysSo(t *testing.T) {
	o := Outcome{Queues: []Queue{{Name: "q", Trend: Improved, Delay: Measure{Trend: Steady}}}}
	if got := o.queueTable(false).Rows[0][1]; got != "better by GPU-hours" {
		t.Errorf("got %q", got)
	}
}
