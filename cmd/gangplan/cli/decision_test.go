package cli

import (
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/answer"
)

// On the sample, 16 nodes wait between 2.4 and 5.6 hours.
func TestADecisionUnderATargetHasNodesThatMeetIt(t *testing.T) {
	site := sampleLog(t) + " --quotas llm=48,speech=16,vision=32"
	for _, c := range []struct {
		command  string
		target   time.Duration
		hasNodes bool
	}{
		{"sweep --steps=false --vary nodes=12,16", 30 * time.Minute, false},
		{"sweep --steps=false --vary nodes=12,16", 3 * time.Hour, false},
		{"sweep --steps=false --vary nodes=12,16", 6 * time.Hour, true},
		{"size", 6 * time.Hour, true},
		{"plan", 6 * time.Hour, true},
	} {
		got := answerOf[struct{ Answer answer.Result }](t, c.command+" "+site+" --target p95<="+c.target.String()).Answer
		nodes := got.Ruling.Nodes
		meetsOnThoseNodes := func(row answer.Row) bool {
			return row.Nodes == *nodes && row.ExpectedWait != nil && row.ExpectedWait.High <= c.target.Seconds()
		}
		if hasNodes := nodes != nil; hasNodes != c.hasNodes || hasNodes && !slices.ContainsFunc(got.Rows, meetsOnThoseNodes) {
			t.Errorf("%s for %s: decision = %+v with the rows %+v, want nodes that meet it: %t", c.command, c.target, got.Ruling, got.Rows, c.hasNodes)
		}
	}
}
