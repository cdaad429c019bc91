package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestNoGainIsNamedWhereTheLogCannotTell(t *testing.T) {
	unexplained := &metrics.LogCheck{LacksWaiting: true, RecordedSeconds: 8 * 3600}
	if NamedGain(&metrics.MoreNodes{}, unexplained) != nil || NamedGain(&metrics.MoreNodes{CannotTell: "it is short"}, nil) != nil {
		t.Error("a gain is named")
	}
	if NamedGain(&metrics.MoreNodes{}, nil) == nil {
		t.Error("a log without a doubt has no gain")
	}
}

func TestNodesHelpOnlyIfTheRunShowsIt(t *testing.T) {
	today := metrics.Delays{WorkSeconds: 4000, JobSeconds: 4000}
	for _, c := range []struct {
		more metrics.MoreNodes
		want bool
	}{
		{metrics.MoreNodes{WorkDelaySeconds: 2000, JobDelaySeconds: 4000}, true},
		{metrics.MoreNodes{WorkDelaySeconds: 3500, JobDelaySeconds: 3500}, false},
		{metrics.MoreNodes{WorkDelaySeconds: 2000, JobDelaySeconds: 6000}, false},
		{metrics.MoreNodes{RealP95: &metrics.RealWait{RecordedSeconds: 4000, HighSeconds: 3900}}, false},
	} {
		if got := nodesHelp(&c.more, today); got != c.want {
			t.Errorf("%+v: got %v, want %v", c.more, got, c.want)
		}
	}
}

func TestNodesThatHelpAreNoRulingToKeepTheCluster(t *testing.T) {
	today := &metrics.Recommendation{Before: metrics.Delays{WorkSeconds: 4000, JobSeconds: 4000}}
	for delay, want := range map[float64]answer.Kind{600: answer.Options, 4000: answer.Keep} {
		more := &metrics.MoreNodes{Added: 3, WorkDelaySeconds: delay, JobDelaySeconds: delay}
		if got := (Decision{Recommendation: today, MoreNodes: more}).Statement().Ruling.Kind; got != want {
			t.Errorf("with a delay of %v s on more nodes, the kind is %q, want %q", delay, got, want)
		}
	}
}
