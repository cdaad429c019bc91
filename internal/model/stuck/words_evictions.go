package stuck

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/text"
)

// stateAfterEviction words a job that Kueue has requeued or deactivated, or whose quota it has not released.
func (g Gang) stateAfterEviction(subject, hours string) string {
	switch g.Cause {
	case quotaKept:
		return fmt.Sprintf("%s was evicted %s hours ago, but still books %s of quota.", subject, hours, g.devices(g.BookedGPUs))
	case deactivated:
		return fmt.Sprintf("%s was deactivated by Kueue %s hours ago%s.", subject, hours, g.whyDeactivated())
	}

	attempts := ""
	if !g.hasUnknownAge() {
		attempts = " after " + hours + " hours of attempts"
	}
	sentence := fmt.Sprintf("%s is not ready%s, and Kueue has requeued it %s.", subject, attempts, timesInWords(g.Requeues))
	if g.GPUs == 0 || g.Cause == stopping {
		return sentence
	}
	return fmt.Sprintf("%s It holds %s, with %s.", sentence, g.devices(g.GPUs), g.podCounts())
}

func timesInWords(n int) string {
	if n == 1 {
		return "once"
	}
	return text.Count(n, "time")
}

func (g Gang) whyDeactivated() string {
	switch {
	case g.Deactivation != RequeuingLimit:
		return " (" + g.Deactivation + ")"
	case g.Requeues == 0:
		return ", as its pods were not ready at its limit of requeues"
	}
	return ", as its pods were still not ready after " + text.Count(g.Requeues, "requeue")
}

// causeAfterEviction says what an evicted job waits for.
func (g Gang) causeAfterEviction() string {
	switch {
	case g.Cause == deactivated:
		return "It starts again only if you set spec.active of its Workload to true."
	case g.Cause == stopping:
		return "Kueue is stopping its last attempt."
	case g.Pod != "":
		return "Pod " + g.Pod + " is still on " + g.Node + ": see kubectl describe pod."
	}
	return "Kueue releases that once it has stopped the job and finds no active pod: see the job's status and Kueue's log."
}
