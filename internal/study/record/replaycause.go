package record

import (
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// addReplayCauses lets a replay that matches well say why jobs waited, if the audit cannot. The replay has rules of the site that no
// log shows, such as the limits of a QOS or a required topology. run may be nil.
func addReplayCauses(check *metrics.LogCheck, run *metrics.Run) {
	isUnexplained := check.Waiting.LeadingOrRest().Is(metrics.Unexplained)
	if run == nil || check.Match != string(Good) || check.LacksWaiting || !isUnexplained {
		return
	}
	check.ReplayCauses = (&ranking.Candidate{Runs: []*metrics.Run{run}}).MainWaitCauses()
}
