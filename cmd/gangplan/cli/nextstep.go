package cli

import "github.com/gangplan/gangplan/internal/results/answer"

// A nextStep is the command that a brief offers at its end. The zero value offers none.
type nextStep struct {
	purpose string   // stands above the command, as in "to try other settings"
	words   []string // quoted for a shell; nil if the input cannot be read again
}

// The purposes that several commands give their next step.
const (
	toCheckReplay = "to check the replay against the waits in your log"
	toFindChanges = "to search for better settings of the scheduler"
	toSizeCluster = "to find out how many nodes you need"
	toSeeCharts   = "to see the charts on a page"
	toSeeReplay   = "to see what happens in the replay"
	toAssumeKube  = "to get the answer for kube-scheduler alone"
)

// offerIn ends a brief with the step, in place of any other.
func (n nextStep) offerIn(b *answer.Brief) { b.NextFor, b.Next = n.purpose, n.words }
