package scenario

import (
	"strings"
	"testing"
)

func TestTheNoteOnPrioritiesFitsTheScheduler(t *testing.T) {
	const log = "id,submit_seconds,duration_seconds,gpus,priority\n1,0,60,8,1\n2,9,60,8,5\n"
	for _, c := range []struct{ policy, within, remedy string }{
		{"per-pod", "Never", "preemption=on"},
		{"gang", "Never", "preemption=on"},
		{"gang", "LowerPriority", ""},
	} {
		queues := "queues: [{name: default, quota: {gpu: 8}, preemption: {withinClusterQueue: " + c.within + "}}]"
		s, err := resolveWithLog("workload: {trace: {file: log, priorities: order}}\n"+queues, log)
		if err == nil {
			err = s.Select([]string{c.policy})
		}
		if err != nil {
			t.Fatal(err)
		}

		note := strings.Join(s.Assumptions.Only("priorities-order").Strings(), "")
		if !strings.Contains(note, c.remedy) || c.remedy == "" && note != "" {
			t.Errorf("%+v: the note is %q", c, note)
		}
	}
}
