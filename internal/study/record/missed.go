package record

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
)

// MissedWaiting says why the jobs of a scenario's log waited, for a run that matches it poorly. The notes have the same in words.
// There is no summary if the cluster may be smaller, since the free GPUs may then not exist. Unless the run's mean wait is too
// short, it lacks no cause, and only a lack of nodes is worth a summary.
func MissedWaiting(s *scenario.Scenario, mean Pair) (*metrics.RecordedWaiting, notice.List) {
	a := Audit(s)
	if a == nil || !a.HasWaiting() {
		return nil, nil
	}
	if waiting := a.Recorded(); !mean.TooShort() {
		if !waiting.IsMostlyForNodes() || mean.Recorded < Slack {
			return nil, nil
		}
		waiting.InOrder = false
		return waiting, nil
	}

	shares := notice.Warning(notice.UnexplainedWaits, "%s", a.Explanation())
	if smaller, _ := SmallerCluster(s, a); smaller != nil {
		return nil, append(smaller, shares)
	}
	return a.Recorded(), notice.List{shares}
}
